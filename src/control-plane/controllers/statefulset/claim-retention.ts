import {
  ordinalRange,
  type OwnerReference,
  type PersistentVolumeClaim,
  type Pod,
  pods,
  type StatefulSet,
  statefulSets,
} from '../../../kubernetes/api/index.ts';
import { newControllerReference } from '../shared/owners.ts';
import { ordinalOf } from './pod-and-claim-identity.ts';

/**
 * The owners that a pod's claim should have. The garbage collector deletes the claim with its owner: with the pod if the
 * set is scaled down, or with the set. Kubernetes: updateClaimOwnerRefForSetAndPod.
 */
export function claimOwners(
  set: StatefulSet,
  pod: Pod,
  claim: PersistentVolumeClaim,
): { readonly owners: readonly OwnerReference[]; readonly hasConflict?: true } {
  const all = claim.metadata.ownerReferences ?? [];
  const ofSet = newControllerReference(statefulSets, set);
  const ofPod = newControllerReference(pods, pod);
  const others = all.filter(({ uid }) => uid !== ofSet.uid && uid !== ofPod.uid);
  // An earlier set or pod of the same name owns it, so it is about to be deleted.
  if (others.some((other) => [ofSet, ofPod].some(({ kind, name }) => other.kind === kind && other.name === name)))
    return { owners: all };
  const { whenDeleted, whenScaled } = set.spec.persistentVolumeClaimRetentionPolicy ?? {};
  const { start, end } = ordinalRange(set);
  const isCondemned = ordinalOf(pod) < start || ordinalOf(pod) >= end;
  const owner = whenScaled === 'Delete' && isCondemned ? ofPod : whenDeleted === 'Delete' ? ofSet : undefined;
  if (owner === undefined) return { owners: others };
  if (others.some(({ controller }) => controller === true)) return { owners: others, hasConflict: true };
  return { owners: [...others, owner] };
}

/** True if the claim will be deleted because of an earlier pod with this name. Kubernetes: PodClaimIsStale. */
export function isClaimStale(set: StatefulSet, podName: string, claim: PersistentVolumeClaim | undefined): boolean {
  return (
    set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete' &&
    claim?.metadata.ownerReferences?.some(({ kind, name }) => kind === pods.kind && name === podName) === true
  );
}
