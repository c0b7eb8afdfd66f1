import {
  claimNamesOf,
  type Container,
  type PersistentVolume,
  type Pod,
  type Volume,
} from '../../../kubernetes/api/index.ts';
import { mirrorPod } from '../well-known-users.ts';

/** The kinds of objects in its namespace that a pod can refer to. */
export type ReferredResource =
  'secrets' | 'configmaps' | 'persistentvolumeclaims' | 'serviceaccounts' | 'resourceclaims';

/** True if the pod needs that object to run. Kubernetes: the node authorizer's Graph.AddPod. */
export function podRefersTo(pod: Pod, resource: ReferredResource, name: string): boolean {
  const { metadata, spec, status } = pod;
  // A mirror pod comes from the kubelet itself, so it must not give the kubelet access to anything.
  if (metadata.annotations?.[mirrorPod] !== undefined) return false;
  switch (resource) {
    case 'serviceaccounts':
      return spec.serviceAccountName === name;
    case 'persistentvolumeclaims':
      return claimNamesOf(pod).includes(name);
    case 'configmaps':
      return (
        containersOf(pod).some((container) => configMapsOf(container).includes(name)) ||
        (spec.volumes ?? []).some((volume) => configMapsOfVolume(volume).includes(name))
      );
    case 'secrets':
      return (
        (spec.imagePullSecrets ?? []).some((secret) => secret.name === name) ||
        containersOf(pod).some((container) => secretsOf(container).includes(name)) ||
        (spec.volumes ?? []).some((volume) => secretsOfVolume(volume).includes(name))
      );
    case 'resourceclaims':
      return (
        status?.extendedResourceClaimStatus?.resourceClaimName === name ||
        (spec.resourceClaims ?? []).some(
          (claim) =>
            claim.resourceClaimName === name ||
            (claim.resourceClaimName === undefined &&
              status?.resourceClaimStatuses?.some(
                (each) => each.name === claim.name && each.resourceClaimName === name,
              ) === true),
        )
      );
  }
}

/** True if a kubelet needs that Secret to mount the volume. Kubernetes: pvutil.VisitPVSecretNames. */
export function volumeRefersTo({ spec }: PersistentVolume, namespace: string, name: string): boolean {
  const { azureFile, cephfs, cinder, csi, flexVolume, iscsi, rbd, scaleIO, storageos } = spec;
  const isIt = (reference: { readonly name?: string; readonly namespace?: string } | undefined, otherwise = '') =>
    reference?.name === name && (reference.namespace || otherwise) === namespace;
  const own = spec.claimRef?.namespace ?? '';
  if (azureFile !== undefined) return azureFile.secretName === name && (azureFile.secretNamespace || own) === namespace;
  return (
    [cephfs, flexVolume, rbd, scaleIO, iscsi].some((source) => isIt(source?.secretRef, own)) ||
    [cinder, storageos].some((source) => isIt(source?.secretRef)) ||
    [csi?.nodePublishSecretRef, csi?.nodeStageSecretRef, csi?.nodeExpandSecretRef].some((reference) => isIt(reference))
  );
}

/** All containers of a pod, as far as they can refer to other objects. */
export function containersOf({ spec }: Pod): readonly Pick<Container, 'env' | 'envFrom'>[] {
  return [...spec.containers, ...(spec.initContainers ?? []), ...(spec.ephemeralContainers ?? [])];
}

/** The secrets that a container gets its environment from. */
export function secretsOf({
  env = [],
  envFrom = [],
}: Pick<Container, 'env' | 'envFrom'>): readonly (string | undefined)[] {
  return [
    ...envFrom.map(({ secretRef }) => secretRef?.name),
    ...env.map(({ valueFrom }) => valueFrom?.secretKeyRef?.name),
  ];
}

/** The config maps that a container gets its environment from. */
export function configMapsOf({
  env = [],
  envFrom = [],
}: Pick<Container, 'env' | 'envFrom'>): readonly (string | undefined)[] {
  return [
    ...envFrom.map(({ configMapRef }) => configMapRef?.name),
    ...env.map(({ valueFrom }) => valueFrom?.configMapKeyRef?.name),
  ];
}

/** The config maps whose keys are the files of a volume. */
export function configMapsOfVolume({ configMap, projected }: Volume): readonly (string | undefined)[] {
  return [configMap?.name, ...(projected?.sources ?? []).map((source) => source.configMap?.name)];
}

/** The secrets that a volume has as files, or that are needed to mount it. */
export function secretsOfVolume({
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
