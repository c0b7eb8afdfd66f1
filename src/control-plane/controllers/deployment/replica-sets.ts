import type { ReplicaSet, ReplicaSetFamily } from '../../../kubernetes/api/index.ts';

export const replicasOf = (replicaSet: ReplicaSet) => replicaSet.spec.replicas ?? 1;
export const isActive = (replicaSet: ReplicaSet) => replicasOf(replicaSet) > 0;

type Count = 'replicas' | 'readyReplicas' | 'availableReplicas' | 'terminatingReplicas';

/** The sum of the replicas that the ReplicaSets want. */
export function sumDesired(replicaSets: readonly ReplicaSet[]): number {
  let sum = 0;
  for (const replicaSet of replicaSets) sum += replicasOf(replicaSet);
  return sum;
}

/** The sum of one of the counts in the ReplicaSets' status. */
export function sumStatus(replicaSets: readonly ReplicaSet[], count: Count): number {
  let sum = 0;
  for (const replicaSet of replicaSets) sum += replicaSet.status?.[count] ?? 0;
  return sum;
}

/** The current ReplicaSet, if there is one, and the old ones. */
export function allOf(family: ReplicaSetFamily): readonly ReplicaSet[] {
  return family.current === undefined ? family.old : [...family.old, family.current];
}
