import type { Container, Pod, Volume, VolumeProjection } from '../types.ts';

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

/** The Secrets that a pod refers to anywhere. Kubernetes: podutil.VisitPodSecretNames. */
export function secretNamesOf(pod: Pod): readonly (string | undefined)[] {
  return [
    ...(pod.spec.imagePullSecrets ?? []).map(({ name }) => name),
    ...containersOf(pod).flatMap(secretsOf),
    ...(pod.spec.volumes ?? []).flatMap(secretsOfVolume),
  ];
}

/** The ConfigMaps that a pod refers to anywhere. Kubernetes: podutil.VisitPodConfigmapNames. */
export function configMapNamesOf(pod: Pod): readonly (string | undefined)[] {
  return [...containersOf(pod).flatMap(configMapsOf), ...(pod.spec.volumes ?? []).flatMap(configMapsOfVolume)];
}

/** Finds an API object that the pod refers to. A mirror pod must not have one: it could give its node more access. */
export function apiReferenceOf(pod: Pod): ApiReference {
  const { spec } = pod;
  if (spec.serviceAccountName) return { resource: 'serviceaccounts' };
  if (secretNamesOf(pod).some(Boolean)) return { resource: 'secrets' };
  if (configMapNamesOf(pod).some(Boolean)) return { resource: 'configmaps' };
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

/** All containers of a pod, as far as they can refer to other objects. */
function containersOf({ spec }: Pod): readonly Pick<Container, 'env' | 'envFrom'>[] {
  return [...spec.containers, ...(spec.initContainers ?? []), ...(spec.ephemeralContainers ?? [])];
}

/** The secrets that a container gets its environment from. */
function secretsOf({ env = [], envFrom = [] }: Pick<Container, 'env' | 'envFrom'>): readonly (string | undefined)[] {
  return [
    ...envFrom.map(({ secretRef }) => secretRef?.name),
    ...env.map(({ valueFrom }) => valueFrom?.secretKeyRef?.name),
  ];
}

/** The config maps that a container gets its environment from. */
function configMapsOf({ env = [], envFrom = [] }: Pick<Container, 'env' | 'envFrom'>): readonly (string | undefined)[] {
  return [
    ...envFrom.map(({ configMapRef }) => configMapRef?.name),
    ...env.map(({ valueFrom }) => valueFrom?.configMapKeyRef?.name),
  ];
}

/** The config maps whose keys are the files of a volume. */
function configMapsOfVolume({ configMap, projected }: Volume): readonly (string | undefined)[] {
  return [configMap?.name, ...(projected?.sources ?? []).map((source) => source.configMap?.name)];
}

/** The secrets that a volume has as files, or that are needed to mount it. */
function secretsOfVolume({
  azureFile,
  cephfs,
  cinder,
  csi,
  flexVolume,
  iscsi,
  projected,
  rbd,
  scaleIO,
  secret,
  storageos,
}: Volume): readonly (string | undefined)[] {
  return [
    secret?.secretName,
    ...(projected?.sources ?? []).map((source) => source.secret?.name),
    azureFile?.secretName,
    csi?.nodePublishSecretRef?.name,
    ...[cephfs, cinder, flexVolume, iscsi, rbd, scaleIO, storageos].map((source) => source?.secretRef?.name),
  ];
}
