import {
  claimNamesOf,
  configMapNamesOf,
  type PersistentVolume,
  type Pod,
  secretNamesOf,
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
      return configMapNamesOf(pod).includes(name);
    case 'secrets':
      return secretNamesOf(pod).includes(name);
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
