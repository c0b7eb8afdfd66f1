import {
  allOf,
  atMostCharacters,
  between,
  byRule,
  fields,
  must,
  needed,
  oneOf,
  optional,
  present,
  unlessEmpty,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
} from '../field-checks.ts';
import { type FieldError, invalid, notSupported, required } from '../field-error.ts';
import { dns1123SubdomainErrors } from '../names.ts';
import type {
  ISCSIPersistentVolumeSource,
  PersistentVolumeSource,
  QuobyteVolumeSource,
  SecretReference,
} from '../types.ts';
import { validateAbsolutePath, validateNoBacksteps } from './pod-spec/file-path-validation.ts';
import { validateHostPath } from './pod-spec/volume-validation.ts';

type Errors = FieldError[];
export type SourceName = keyof PersistentVolumeSource;
export type SourceRule<T> = (source: T, path: string, errors: Errors, volumeName: string) => void;

/** Checks a driver's name. Upper case is allowed. Kubernetes: core validation, ValidateCSIDriverName. */
export const validateDriverName = needed(
  allOf<string>(
    atMostCharacters(63),
    byRule((name: string) => dns1123SubdomainErrors(name.toLowerCase()), ''),
  ),
);

const validatePartition = between(0, 255, 'must be between 1 and 255, inclusive');
const validateLun = between(0, 255);
const validateSecret = fields<SecretReference>({ name: needed(), namespace: needed() });
const validateCsiSecret = fields<SecretReference>({
  name: needed(validateDnsSubdomain),
  namespace: needed(validateDnsLabel),
});

const qualifiedNames: readonly (readonly [start: string, pattern: RegExp])[] = [
  ['iqn', /iqn\.\d{4}-\d{2}\.[A-Za-z0-9.-]+:[^,;*&$|\s]+$/],
  ['eui', /^eui.[A-Za-z0-9]{16}$/],
  ['naa', /^naa.[A-Za-z0-9]{32}$/],
];

const validateIscsiName = must(
  (name: string) => qualifiedNames.some(([start, pattern]) => name.startsWith(start) && pattern.test(name)),
  'must be valid format',
);

/** Kubernetes: core validation, validateISCSIPersistentVolumeSource. */
function validateIscsi(iscsi: ISCSIPersistentVolumeSource, path: string, errors: Errors, volumeName: string): void {
  const { targetPortal = '', initiatorName } = iscsi;
  if (targetPortal === '') errors.push(required(`${path}.targetPortal`));
  if (initiatorName !== undefined && `${volumeName}:${targetPortal}`.length > 64) {
    const text =
      'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.';
    errors.push(invalid(`${path}.targetportal`, targetPortal, text));
  }
  validateFields(iscsi, path, errors, { iqn: needed(validateIscsiName), lun: validateLun });
  const validateChapSecret = fields<SecretReference>({ name: needed() });
  const usesChap = iscsi.chapAuthDiscovery === true || iscsi.chapAuthSession === true;
  validateFields(iscsi, path, errors, { secretRef: usesChap ? needed(validateChapSecret) : validateChapSecret });
  validateIscsiName(initiatorName, `${path}.initiatorname`, errors);
}

const hostPortText = 'must be a host:port pair or multiple pairs separated by commas';

function validateQuobyte(quobyte: QuobyteVolumeSource, path: string, errors: Errors): void {
  const { registry, tenant = '' } = quobyte;
  if (!registry) errors.push(required(`${path}.registry`, hostPortText));
  else if (tenant.length >= 65)
    errors.push(required(`${path}.tenant`, 'must be a UUID and may not exceed a length of 64 characters'));
  else {
    for (const pair of registry.split(',')) {
      if (!/^([^:[\]]*|\[[^[\]]*\]):[^:[\]]*$/.test(pair))
        errors.push(invalid(`${path}.registry`, registry, hostPortText));
    }
  }
  if (!quobyte.volume) errors.push(required(`${path}.volume`));
}

const managedDiskText = [
  '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}',
];
const blobDiskText = ['https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd'];

/**
 * All kinds of volumes in upstream's order. If a volume has two sources, the error is about the later one in this list.
 * Kubernetes: core validation, ValidatePersistentVolumeSpec.
 */
export const volumeSources: { readonly [K in SourceName]-?: SourceRule<NonNullable<PersistentVolumeSource[K]>> } = {
  hostPath: validateHostPath,
  gcePersistentDisk: fields({ pdName: needed(), partition: validatePartition }),
  awsElasticBlockStore: fields({ volumeID: needed(), partition: validatePartition }),
  glusterfs: fields({ endpoints: needed(), path: needed(), endpointsNamespace: optional(validateEndpointsNamespace) }),
  flocker({ datasetName = '', datasetUUID = '' }, path, errors) {
    if (datasetName === '' && datasetUUID === '')
      errors.push(required(path, 'one of datasetName and datasetUUID is required'));
    if (datasetName !== '' && datasetUUID !== '')
      errors.push(invalid(path, 'resource', 'datasetName and datasetUUID can not be specified simultaneously'));
    if (datasetName.includes('/')) errors.push(invalid(`${path}.datasetName`, datasetName, "must not contain '/'"));
  },
  nfs(nfs, path, errors) {
    validateFields(nfs, path, errors, { server: needed(), path: needed() });
    validateAbsolutePath(nfs.path ?? '', `${path}.path`, errors);
  },
  rbd: fields({ monitors: needed(), image: needed() }),
  quobyte: validateQuobyte,
  cephfs: fields({ monitors: needed() }),
  iscsi: validateIscsi,
  cinder: fields({ volumeID: needed(), secretRef: validateSecret }),
  fc({ targetWWNs = [], wwids = [], lun }, path, errors) {
    if (targetWWNs.length === 0 && wwids.length === 0)
      errors.push(required(`${path}.targetWWNs`, 'must specify either targetWWNs or wwids, but not both'));
    if (targetWWNs.length === 0) return;
    if (wwids.length > 0)
      errors.push(
        invalid(`${path}.targetWWNs`, targetWWNs, 'targetWWNs and wwids can not be specified simultaneously'),
      );
    present(validateLun, 'lun is required if targetWWNs is specified')(lun, `${path}.lun`, errors);
  },
  flexVolume({ driver, options }, path, errors) {
    if (!driver) errors.push(required(`${path}.driver`));
    for (const key in options) {
      const domain = `.${(key.split('/')[0] ?? '').toLowerCase()}`;
      if (!domain.endsWith('.kubernetes.io') && !domain.endsWith('.k8s.io')) continue;
      errors.push(invalid(`${path}.options[${key}]`, key, 'kubernetes.io and k8s.io namespaces are reserved'));
    }
  },
  azureFile: fields({ secretName: needed(), shareName: needed(), secretNamespace: optional(needed()) }),
  vsphereVolume: fields({ volumePath: needed() }),
  photonPersistentDisk: fields({ pdID: needed() }),
  portworxVolume: fields({ volumeID: needed() }),
  azureDisk(disk, path, errors) {
    validateFields(disk, path, errors, {
      diskName: needed(),
      diskURI: needed(),
      cachingMode: optional(oneOf(['None', 'ReadOnly', 'ReadWrite'])),
      kind: optional(oneOf(['Dedicated', 'Managed', 'Shared'])),
    });
    const { kind, diskURI = '' } = disk;
    if (kind === 'Managed' && !diskURI.startsWith('/subscriptions/'))
      errors.push(notSupported(`${path}.diskURI`, diskURI, managedDiskText));
    if (kind !== undefined && kind !== 'Managed' && !diskURI.startsWith('https://'))
      errors.push(notSupported(`${path}.diskURI`, diskURI, blobDiskText));
  },
  scaleIO: fields({ gateway: needed(), system: needed(), volumeName: needed() }),
  local: fields({ path: needed(validateNoBacksteps) }),
  storageos: fields({
    volumeName: needed(validateDnsLabel),
    volumeNamespace: unlessEmpty(validateDnsLabel),
    secretRef: validateSecret,
  }),
  csi: fields({
    driver: validateDriverName,
    volumeHandle: needed(),
    controllerPublishSecretRef: validateCsiSecret,
    controllerExpandSecretRef: validateCsiSecret,
    nodePublishSecretRef: validateCsiSecret,
    nodeExpandSecretRef: validateCsiSecret,
  }),
};

/** The names of all kinds of volumes, in upstream's order. */
export const sourceNames = Object.keys(volumeSources) as readonly SourceName[];

function validateEndpointsNamespace(name: string, path: string, errors: Errors): void {
  if (name !== '') validateDnsLabel(name, path, errors);
  else errors.push(invalid(path, name, 'if the endpointnamespace is set, it must be a valid namespace name'));
}
