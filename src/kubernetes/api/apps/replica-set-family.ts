import { labelPodTemplateHash } from '../well-known-labels.ts';
import { sameValue } from '../same-value.ts';
import type { Deployment, PodTemplateSpec, ReplicaSet } from '../types.ts';

/** The ReplicaSets of a Deployment. */
export interface ReplicaSetFamily {
  /** The ReplicaSet with the Deployment's current template, if it exists. */
  readonly current: ReplicaSet | undefined;
  /** All others, oldest first. */
  readonly old: readonly ReplicaSet[];
}

/** Separates the current ReplicaSet from the old ones. Kubernetes: FindNewReplicaSet, FindOldReplicaSets. */
export function sortFamily(deployment: Deployment, replicaSets: readonly ReplicaSet[]): ReplicaSetFamily {
  const sorted = [...replicaSets].sort(byCreation);
  // Several can have this template (after a hash collision). As upstream, the oldest one counts.
  const current = sorted.find((replicaSet) => sameTemplate(replicaSet.spec.template, deployment.spec.template));
  return { current, old: sorted.filter((replicaSet) => replicaSet !== current) };
}

/** True if two templates are equal, except for their pod-template-hash. Kubernetes: EqualIgnoreHash. */
export function sameTemplate(a: PodTemplateSpec | undefined, b: PodTemplateSpec | undefined): boolean {
  return sameValue(a?.spec, b?.spec) && sameValue(withoutHash(a), withoutHash(b));
}

function withoutHash(template: PodTemplateSpec | undefined): unknown {
  const { [labelPodTemplateHash]: _hash, ...labels } = template?.metadata?.labels ?? {};
  const { name, annotations, finalizers } = template?.metadata ?? {};
  return { name, annotations, finalizers, labels };
}

/** Sorts by creation time, oldest first, then by name. */
export function byCreation(a: ReplicaSet, b: ReplicaSet): number {
  const [left, right] = [a.metadata, b.metadata];
  if (left.creationTimestamp !== right.creationTimestamp)
    return left.creationTimestamp < right.creationTimestamp ? -1 : 1;
  return left.name < right.name ? -1 : 1;
}
