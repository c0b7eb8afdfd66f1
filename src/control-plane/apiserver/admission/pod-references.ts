import type { Pod, Volume, VolumeProjection } from '../../../kubernetes/api/index.ts';
import {
  configMapsOf,
  configMapsOfVolume,
  containersOf,
  secretsOf,
  secretsOfVolume,
} from '../authorization/pod-references.ts';

/** An API object that a pod refers to, if any, or why this is unknown. Kubernetes: podutil.HasAPIObjectReference. */
export type ApiReference = { readonly resource: string } | { readonly error: string } | undefined;

/** Volumes that don't refer to API objects. */
const localVolumes = [
  'awsElasticBlockStore',
  'azureDisk',
  'cephfs',
  'cinder',
  'downwardAPI',
  'emptyDir',
  'fc',
  'flexVolume',
  'flocker',
  'gcePersistentDisk',
  'gitRepo',
  'hostPath',
  'image',
  'iscsi',
  'nfs',
  'photonPersistentDisk',
  'portworxVolume',
  'quobyte',
  'rbd',
  'scaleIO',
  'storageos',
  'vsphereVolume',
] as const satisfies readonly (keyof Volume)[];

const volumeResources = [
  ['configMap', 'configmaps (via configmap volumes)'],
  ['secret', 'secrets (via secret volumes)'],
  ['csi', 'csidrivers (via CSI volumes)'],
  ['glusterfs', 'endpoints (via glusterFS volumes)'],
  ['persistentVolumeClaim', 'persistentvolumeclaims'],
  ['ephemeral', 'persistentvolumeclaims (via ephemeral volumes)'],
  ['azureFile', 'secrets (via azureFile volumes)'],
] as const satisfies readonly (readonly [keyof Volume, string])[];

const projectedResources = [
  ['configMap', 'configmaps (via projected volumes)'],
  ['secret', 'secrets (via projected volumes)'],
  ['serviceAccountToken', 'serviceaccounts (via projected volumes)'],
  ['clusterTrustBundle', 'clustertrustbundles'],
  ['podCertificate', 'podcertificates'],
] as const satisfies readonly (readonly [keyof VolumeProjection, string])[];

/** True if a pod refers to a secret anywhere. Kubernetes: podutil.VisitPodSecretNames. */
export function hasSecretReference(pod: Pod): boolean {
  const { spec } = pod;
  const names = [
    ...(spec.imagePullSecrets ?? []).map(({ name }) => name),
    ...containersOf(pod).flatMap(secretsOf),
    ...(spec.volumes ?? []).flatMap(secretsOfVolume),
  ];
  return names.some((name) => name !== undefined && name !== '');
}

/** Finds an API object that the pod refers to. A mirror pod must not have one: it could give its node more access. */
export function apiReferenceOf(pod: Pod): ApiReference {
  const { spec } = pod;
  if (spec.serviceAccountName) return { resource: 'serviceaccounts' };
  if (hasSecretReference(pod)) return { resource: 'secrets' };
  const configMaps = [...containersOf(pod).flatMap(configMapsOf), ...(spec.volumes ?? []).flatMap(configMapsOfVolume)];
  if (configMaps.some((name) => name !== undefined && name !== '')) return { resource: 'configmaps' };
  if ((spec.resourceClaims ?? []).length > 0) return { resource: 'resourceclaims' };
  for (const volume of spec.volumes ?? []) {
    const found = referenceOfVolume(volume);
    if (found !== undefined) return found;
  }
  return undefined;
}

function referenceOfVolume(volume: Volume): ApiReference {
  if (localVolumes.some((type) => volume[type] !== undefined)) return undefined;
  for (const [type, resource] of volumeResources) if (volume[type] !== undefined) return { resource };
  if (volume.projected === undefined)
    return { error: `unknown volume type for volume  ${JSON.stringify(volume.name)}` };
  for (const source of volume.projected.sources ?? []) {
    for (const [type, resource] of projectedResources) if (source[type] !== undefined) return { resource };
    if (source.downwardAPI === undefined)
      return { error: `unknown source for projected volume ${JSON.stringify(volume.name)}` };
  }
  return undefined;
}
