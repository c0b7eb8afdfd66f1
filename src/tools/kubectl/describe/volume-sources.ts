import { canonicalQuantity, compareQuantities, parseQuantity } from '../../../kubernetes/api/index.ts';
import { goValue } from './go-values.ts';

/** A field of a volume's source: its title, where it is, and what its value looks like. */
type Field = readonly [title: string, path: string, format?: (value: unknown) => string];

interface SourceForm {
  readonly type: string;
  readonly fields: readonly Field[];
}

const text = (value: unknown): string => String(value ?? '');
const flag = (value: unknown): string => String(value ?? false);
const count = (value: unknown): string => String(value ?? 0);
const list = (value: unknown): string => goValue(value ?? []);
const map = (value: unknown): string => goValue(value ?? {});
const joined = (value: unknown): string => ((value ?? []) as readonly string[]).join(', ');
const orWord = (word: string) => (value: unknown) => String(value ?? word);

/** Kubernetes: the String methods of LocalObjectReference and SecretReference. */
function localReference(value: unknown): string {
  return value ? `&LocalObjectReference{Name:${text((value as { readonly name?: string }).name)},}` : 'nil';
}

function secretReference(value: unknown): string {
  if (!value) return 'nil';
  const { name, namespace } = value as { readonly name?: string; readonly namespace?: string };
  return `&SecretReference{Name:${text(name)},Namespace:${text(namespace)},}`;
}

function sizeLimit(value: unknown): string {
  const quantity = text(value);
  if (quantity === '' || compareQuantities(parseQuantity(quantity), parseQuantity('0')) <= 0) return '<unset>';
  return canonicalQuantity(quantity);
}

const readOnly: Field = ['ReadOnly', 'readOnly', flag];
const fsType: Field = ['FSType', 'fsType'];

/** The sources that pods and persistent volumes share. They only differ in how they name a secret. */
const sharedForms = (secret: (value: unknown) => string) =>
  ({
    hostPath: {
      type: 'HostPath (bare host directory volume)',
      fields: [
        ['Path', 'path'],
        ['HostPathType', 'type', orWord('<none>')],
      ],
    },
    gcePersistentDisk: {
      type: 'GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)',
      fields: [['PDName', 'pdName'], fsType, ['Partition', 'partition', count], readOnly],
    },
    awsElasticBlockStore: {
      type: 'AWSElasticBlockStore (a Persistent Disk resource in AWS)',
      fields: [['VolumeID', 'volumeID'], fsType, ['Partition', 'partition', count], readOnly],
    },
    nfs: {
      type: 'NFS (an NFS mount that lasts the lifetime of a pod)',
      fields: [['Server', 'server'], ['Path', 'path'], readOnly],
    },
    iscsi: {
      type: "ISCSI (an ISCSI Disk resource that is attached to a kubelet's host machine and then exposed to the pod)",
      fields: [
        ['TargetPortal', 'targetPortal'],
        ['IQN', 'iqn'],
        ['Lun', 'lun', count],
        ['ISCSIInterface', 'iscsiInterface'],
        fsType,
        readOnly,
        ['Portals', 'portals', list],
        ['DiscoveryCHAPAuth', 'chapAuthDiscovery', flag],
        ['SessionCHAPAuth', 'chapAuthSession', flag],
        ['SecretRef', 'secretRef', secret],
        ['InitiatorName', 'initiatorName', orWord('<none>')],
      ],
    },
    rbd: {
      type: "RBD (a Rados Block Device mount on the host that shares a pod's lifetime)",
      fields: [
        ['CephMonitors', 'monitors', list],
        ['RBDImage', 'image'],
        fsType,
        ['RBDPool', 'pool'],
        ['RadosUser', 'user'],
        ['Keyring', 'keyring'],
        ['SecretRef', 'secretRef', secret],
        readOnly,
      ],
    },
    quobyte: {
      type: "Quobyte (a Quobyte mount on the host that shares a pod's lifetime)",
      fields: [['Registry', 'registry'], ['Volume', 'volume'], readOnly],
    },
    azureDisk: {
      type: 'AzureDisk (an Azure Data Disk mount on the host and bind mount to the pod)',
      fields: [
        ['DiskName', 'diskName'],
        ['DiskURI', 'diskURI'],
        ['Kind', 'kind'],
        fsType,
        ['CachingMode', 'cachingMode'],
        readOnly,
      ],
    },
    vsphereVolume: {
      type: 'vSphereVolume (a Persistent Disk resource in vSphere)',
      fields: [['VolumePath', 'volumePath'], fsType, ['StoragePolicyName', 'storagePolicyName']],
    },
    cinder: {
      type: 'Cinder (a Persistent Disk resource in OpenStack)',
      fields: [['VolumeID', 'volumeID'], fsType, readOnly, ['SecretRef', 'secretRef', secret]],
    },
    photonPersistentDisk: {
      type: 'PhotonPersistentDisk (a Persistent Disk resource in photon platform)',
      fields: [['PdID', 'pdID'], fsType],
    },
    portworxVolume: {
      type: 'PortworxVolume (a Portworx Volume resource)',
      fields: [['VolumeID', 'volumeID']],
    },
    cephfs: {
      type: "CephFS (a CephFS mount on the host that shares a pod's lifetime)",
      fields: [
        ['Monitors', 'monitors', list],
        ['Path', 'path'],
        ['User', 'user'],
        ['SecretFile', 'secretFile'],
        ['SecretRef', 'secretRef', secret],
        readOnly,
      ],
    },
    storageos: {
      type: 'StorageOS (a StorageOS Persistent Disk resource)',
      fields: [['VolumeName', 'volumeName'], ['VolumeNamespace', 'volumeNamespace'], fsType, readOnly],
    },
    fc: {
      type: 'FC (a Fibre Channel disk)',
      fields: [['TargetWWNs', 'targetWWNs', joined], ['LUN', 'lun', orWord('<none>')], fsType, readOnly],
    },
    flexVolume: {
      type: 'FlexVolume (a generic volume resource that is provisioned/attached using an exec based plugin)',
      fields: [['Driver', 'driver'], fsType, ['SecretRef', 'secretRef', secret], readOnly, ['Options', 'options', map]],
    },
    flocker: {
      type: 'Flocker (a Flocker volume mounted by the Flocker agent)',
      fields: [
        ['DatasetName', 'datasetName'],
        ['DatasetUUID', 'datasetUUID'],
      ],
    },
  }) satisfies Readonly<Record<string, SourceForm>>;

const scaleIoFields: readonly Field[] = [
  ['Gateway', 'gateway'],
  ['System', 'system'],
  ['Protection Domain', 'protectionDomain'],
  ['Storage Pool', 'storagePool'],
  ['Storage Mode', 'storageMode'],
  ['VolumeName', 'volumeName'],
];
const scaleIoType = 'ScaleIO (a persistent volume backed by a block device in ScaleIO)';
const glusterfsType = "Glusterfs (a Glusterfs mount on the host that shares a pod's lifetime)";
const azureFileType = 'AzureFile (an Azure File Service mount on the host and bind mount to the pod)';
const csiType = 'CSI (a Container Storage Interface (CSI) volume source)';

/** How to show the sources of a pod's volumes, by field name. Kubernetes: kubectl/pkg/describe, describeVolumes. */
export const podSources: Readonly<Record<string, SourceForm>> = {
  ...sharedForms(localReference),
  emptyDir: {
    type: "EmptyDir (a temporary directory that shares a pod's lifetime)",
    fields: [
      ['Medium', 'medium'],
      ['SizeLimit', 'sizeLimit', sizeLimit],
    ],
  },
  gitRepo: {
    type: 'GitRepo (a volume that is pulled from git when the pod is created)',
    fields: [
      ['Repository', 'repository'],
      ['Revision', 'revision'],
    ],
  },
  secret: {
    type: 'Secret (a volume populated by a Secret)',
    fields: [
      ['SecretName', 'secretName'],
      ['Optional', 'optional', flag],
    ],
  },
  configMap: {
    type: 'ConfigMap (a volume populated by a ConfigMap)',
    fields: [
      ['Name', 'name'],
      ['Optional', 'optional', flag],
    ],
  },
  glusterfs: { type: glusterfsType, fields: [['EndpointsName', 'endpoints'], ['Path', 'path'], readOnly] },
  persistentVolumeClaim: {
    type: 'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
    fields: [['ClaimName', 'claimName'], readOnly],
  },
  ephemeral: {
    type: 'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
    fields: [],
  },
  downwardAPI: { type: 'DownwardAPI (a volume populated by information about the pod)', fields: [] },
  projected: { type: 'Projected (a volume that contains injected data from multiple sources)', fields: [] },
  scaleIO: { type: scaleIoType, fields: [...scaleIoFields, fsType, readOnly] },
  azureFile: { type: azureFileType, fields: [['SecretName', 'secretName'], ['ShareName', 'shareName'], readOnly] },
  csi: { type: csiType, fields: [['Driver', 'driver'], fsType, readOnly] },
  image: {
    type: 'Image (a container image or OCI artifact)',
    fields: [
      ['Reference', 'reference'],
      ['PullPolicy', 'pullPolicy'],
    ],
  },
};

/** How to show the sources of persistent volumes. Kubernetes: describePersistentVolume. */
export const persistentSources: Readonly<Record<string, SourceForm>> = {
  ...sharedForms(secretReference),
  glusterfs: {
    type: glusterfsType,
    fields: [
      ['EndpointsName', 'endpoints'],
      ['EndpointsNamespace', 'endpointsNamespace', orWord('<unset>')],
      ['Path', 'path'],
      readOnly,
    ],
  },
  scaleIO: {
    type: scaleIoType,
    fields: [
      ...scaleIoFields,
      ['SecretName', 'secretRef.name'],
      ['SecretNamespace', 'secretRef.namespace'],
      fsType,
      readOnly,
    ],
  },
  local: { type: 'LocalVolume (a persistent volume backed by local storage on a node)', fields: [['Path', 'path']] },
  azureFile: {
    type: azureFileType,
    fields: [
      ['SecretName', 'secretName'],
      ['SecretNamespace', 'secretNamespace'],
      ['ShareName', 'shareName'],
      readOnly,
    ],
  },
  csi: { type: csiType, fields: [['Driver', 'driver'], fsType, ['VolumeHandle', 'volumeHandle'], readOnly] },
};

/** Titles that upstream prints without a colon, or with a space after it. */
const oddTitles: Readonly<Record<string, string>> = { ISCSIInterface: 'ISCSIInterface', Kind: 'Kind: ' };

/** The fields of a source as pairs of title and text. */
export function sourceFields({ fields }: SourceForm, source: object): readonly (readonly [string, string])[] {
  return fields.map(([title, path, format = text]) => {
    const value = path
      .split('.')
      .reduce<unknown>((part, name) => (part as Readonly<Record<string, unknown>> | undefined)?.[name], source);
    return [oddTitles[title] ?? `${title}:`, format(value)];
  });
}
