import {
  annotationDeploymentRevision,
  annotationLastApplied,
  type Deployment,
  type ReplicaSet,
} from '../../../kubernetes/api/index.ts';
import { jsonEqual } from '../../../base/index.ts';
import { desiredReplicas, maxSurgeOf } from './rollout-limits.ts';

type Annotations = Readonly<Record<string, string>>;

export const annotationDesiredReplicas = 'deployment.kubernetes.io/desired-replicas';
export const annotationMaxReplicas = 'deployment.kubernetes.io/max-replicas';
const annotationRevisionHistory = 'deployment.kubernetes.io/revision-history';
const revisionHistoryLengthMax = 2000;

/** These annotations are not copied from a Deployment to its ReplicaSets. */
const ownAnnotations: ReadonlySet<string> = new Set([
  annotationLastApplied,
  annotationDeploymentRevision,
  annotationRevisionHistory,
  annotationDesiredReplicas,
  annotationMaxReplicas,
  'deprecated.deployment.rollback.to',
]);

/** The revision of a ReplicaSet or Deployment (64 bits, as in Go), or 0 if it has none. */
export function revisionOf(object: { readonly metadata: { readonly annotations?: Annotations } }): bigint {
  const text = object.metadata.annotations?.[annotationDeploymentRevision] ?? '';
  if (!/^[+-]?[0-9]{1,32}$/.test(text)) return 0n;
  const revision = BigInt(text.replace('+', ''));
  return BigInt.asIntN(64, revision) === revision ? revision : 0n;
}

/** The highest revision of the ReplicaSets, or 0 if there are none. */
export function maxRevision(replicaSets: readonly ReplicaSet[]): bigint {
  return replicaSets.map(revisionOf).reduce((max, revision) => (revision > max ? revision : max), 0n);
}

/** Annotations for a new ReplicaSet. Kubernetes: SetNewReplicaSetAnnotations with exists false. */
export function newReplicaSetAnnotations(deployment: Deployment, revision: bigint): Annotations {
  return {
    ...copiedAnnotations(deployment),
    [annotationDeploymentRevision]: String(revision),
    ...replicaAnnotations(deployment),
  };
}

/**
 * The annotations that the current ReplicaSet should have. Returns the same object if nothing changes. Kubernetes:
 * SetNewReplicaSetAnnotations with exists true.
 */
export function updatedAnnotations(deployment: Deployment, replicaSet: ReplicaSet, revision: bigint): Annotations {
  const old = replicaSet.metadata.annotations ?? {};
  let next: Record<string, string> = { ...old, ...copiedAnnotations(deployment) };
  const oldText = old[annotationDeploymentRevision];
  if (revisionOf(replicaSet) < revision) {
    next = { ...next, [annotationDeploymentRevision]: String(revision) };
    // This is a rollback: the ReplicaSet's old revision goes to its history.
    if (oldText !== undefined)
      next = { ...next, [annotationRevisionHistory]: appendHistory(old[annotationRevisionHistory], oldText) };
  }
  return jsonEqual(old, next) ? old : next;
}

/** desired-replicas and max-replicas. A later scaling reads them to learn the Deployment's size of this time. */
export function replicaAnnotations(deployment: Deployment): Annotations {
  const desired = desiredReplicas(deployment);
  return {
    [annotationDesiredReplicas]: String(desired),
    [annotationMaxReplicas]: String(desired + maxSurgeOf(deployment)),
  };
}

function copiedAnnotations(deployment: Deployment): Annotations {
  return Object.fromEntries(
    Object.entries(deployment.metadata.annotations ?? {}).filter(([key]) => !ownAnnotations.has(key)),
  );
}

function appendHistory(history: string | undefined, revision: string): string {
  if (history === undefined || history === '') return revision;
  const revisions = [...history.split(','), revision];
  while (revisions.length > 1 && revisions.join(',').length > revisionHistoryLengthMax) revisions.shift();
  return revisions.join(',');
}
