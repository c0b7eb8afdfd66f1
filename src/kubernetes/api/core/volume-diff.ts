import { unifiedDiff } from '../../../base/index.ts';
import { sortedMap } from '../field-error.ts';
import type { JsonObject } from '../json-object.ts';
import type { PersistentVolumeClaimSpec, SecretReference } from '../types.ts';
import { difflibSteps } from './difflib.ts';
import type { SourceName } from './persistent-volume-source-validation.ts';

/** The sources in the spec of a volume. */
export type SourceFields = Readonly<Partial<Record<SourceName, unknown>>>;

/** Shows how the spec of a claim has changed, for an error message. Like upstream's, it has Go's field names. */
export function claimSpecDiff(old: PersistentVolumeClaimSpec, next: PersistentVolumeClaimSpec): string {
  return unifiedDiff(goClaimSpec(old), goClaimSpec(next), difflibSteps);
}

/** Shows how the source of a volume has changed, in the same way. */
export function volumeSourceDiff(old: SourceFields, next: SourceFields): string {
  return unifiedDiff(goSource(old), goSource(next), difflibSteps);
}

/** Formats the spec like Go: with all fields, in Go's order. */
function goClaimSpec(spec: PersistentVolumeClaimSpec): string {
  const source = spec.dataSource && {
    APIGroup: spec.dataSource.apiGroup ?? null,
    Kind: spec.dataSource.kind,
    Name: spec.dataSource.name,
  };
  const reference = spec.dataSourceRef && {
    APIGroup: spec.dataSourceRef.apiGroup ?? null,
    Kind: spec.dataSourceRef.kind,
    Name: spec.dataSourceRef.name,
    Namespace: spec.dataSourceRef.namespace ?? null,
  };
  return JSON.stringify(
    {
      AccessModes: spec.accessModes ?? null,
      Selector: spec.selector ?? null,
      Resources: { Limits: sortedMap(spec.resources?.limits), Requests: sortedMap(spec.resources?.requests) },
      VolumeName: spec.volumeName ?? '',
      StorageClassName: spec.storageClassName ?? null,
      VolumeMode: spec.volumeMode ?? null,
      DataSource: source ?? null,
      DataSourceRef: reference ?? null,
      VolumeAttributesClassName: spec.volumeAttributesClassName ?? null,
    },
    undefined,
    1,
  );
}

/** Go's field names, in Go's order. */
const goSources = [
  ['gcePersistentDisk', 'GCEPersistentDisk'],
  ['awsElasticBlockStore', 'AWSElasticBlockStore'],
  ['hostPath', 'HostPath'],
  ['glusterfs', 'Glusterfs'],
  ['nfs', 'NFS'],
  ['rbd', 'RBD'],
  ['quobyte', 'Quobyte'],
  ['iscsi', 'ISCSI'],
  ['flexVolume', 'FlexVolume'],
  ['cinder', 'Cinder'],
  ['cephfs', 'CephFS'],
  ['fc', 'FC'],
  ['flocker', 'Flocker'],
  ['azureFile', 'AzureFile'],
  ['vsphereVolume', 'VsphereVolume'],
  ['azureDisk', 'AzureDisk'],
  ['photonPersistentDisk', 'PhotonPersistentDisk'],
  ['portworxVolume', 'PortworxVolume'],
  ['scaleIO', 'ScaleIO'],
  ['local', 'Local'],
  ['storageos', 'StorageOS'],
  ['csi', 'CSI'],
] as const;

type GoField = readonly [name: string, goName: string, unset: unknown];

/** All Go fields of some sources that Drydock supports. */
const goFieldsOf: Readonly<Record<string, readonly GoField[]>> = {
  hostPath: [
    ['path', 'Path', ''],
    ['type', 'Type', null],
  ],
  nfs: [
    ['server', 'Server', ''],
    ['path', 'Path', ''],
    ['readOnly', 'ReadOnly', false],
  ],
  local: [
    ['path', 'Path', ''],
    ['fsType', 'FSType', null],
  ],
  csi: [
    ['driver', 'Driver', ''],
    ['volumeHandle', 'VolumeHandle', ''],
    ['readOnly', 'ReadOnly', false],
    ['fsType', 'FSType', ''],
    ['volumeAttributes', 'VolumeAttributes', null],
    ['controllerPublishSecretRef', 'ControllerPublishSecretRef', null],
    ['nodeStageSecretRef', 'NodeStageSecretRef', null],
    ['nodePublishSecretRef', 'NodePublishSecretRef', null],
    ['controllerExpandSecretRef', 'ControllerExpandSecretRef', null],
    ['nodeExpandSecretRef', 'NodeExpandSecretRef', null],
  ],
};

function goSource(source: SourceFields): string {
  const entries = goSources.map(([name, goName]) => [goName, source[name] ? goFields(source[name], name) : null]);
  return JSON.stringify(Object.fromEntries(entries), undefined, 1);
}

function goFields(source: object, name: string): object {
  const known =
    goFieldsOf[name] ??
    Object.keys(source).map((key): GoField => [key, key.charAt(0).toUpperCase() + key.slice(1), null]);
  return Object.fromEntries(
    known.map(([key, goName, unset]) => {
      const value = (source as JsonObject)[key];
      return [goName, goName.endsWith('SecretRef') ? goSecret(value as SecretReference | undefined) : (value ?? unset)];
    }),
  );
}

function goSecret(secret: SecretReference | undefined): object | null {
  return secret ? { Name: secret.name ?? '', Namespace: secret.namespace ?? '' } : null;
}
