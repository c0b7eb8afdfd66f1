import {
  addAmounts,
  type Amounts,
  amountsOf,
  controllerOf,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  podRequests,
  selectorOf,
} from '../../../kubernetes/api/index.ts';
import type { Simulation } from '../../../control-plane/scheduler/index.ts';

/** A node whose pods request this share of its CPU or memory is needed. Kubernetes: --scale-down-utilization-threshold. */
const utilizationMax = 0.5;
const annotationPrefix = 'cluster-autoscaler.kubernetes.io';

/** A node with its pods that have not ended. */
export interface UsedNode {
  readonly node: Node;
  readonly pods: readonly Pod[];
}

/** The pods that need another node. Pods of DaemonSets and static pods end with their node. */
export function podsToMove(pods: readonly Pod[]): readonly Pod[] {
  return pods.filter(
    (pod) =>
      controllerOf(pod)?.kind !== 'DaemonSet' &&
      pod.metadata.annotations?.['kubernetes.io/config.mirror'] === undefined,
  );
}

/** The share of the node's CPU or memory that its pods request, whichever is higher. */
export function utilizationOf({ node, pods }: UsedNode): number {
  const requested = pods.map(podRequests).reduce<Amounts>((sum, each) => addAmounts(sum, each), new Map());
  const allocatable = amountsOf(node.status?.allocatable);
  const shareOf = (name: string) => Number(requested.get(name)?.nanos ?? 0) / Number(allocatable.get(name)?.nanos ?? 1);
  return Math.max(shareOf('cpu'), shareOf('memory'));
}

/** True if the node is used little, and all its pods may be evicted now. Kubernetes: simulator/drainability. */
export function mayBeDrained(used: UsedNode, budgets: readonly PodDisruptionBudget[]): boolean {
  if (used.node.metadata.annotations?.[`${annotationPrefix}/scale-down-disabled`] === 'true') return false;
  return utilizationOf(used) < utilizationMax && podsToMove(used.pods).every((pod) => mayBeEvicted(pod, budgets));
}

function mayBeEvicted(pod: Pod, budgets: readonly PodDisruptionBudget[]): boolean {
  const { namespace, labels, annotations, deletionTimestamp } = pod.metadata;
  if (deletionTimestamp !== undefined) return true;
  const own = budgets.filter(
    ({ metadata, spec }) => metadata.namespace === namespace && selectorOf(spec.selector).matches(labels),
  );
  if (own.some(({ status }) => (status?.disruptionsAllowed ?? 0) < 1)) return false;
  const isSafe = annotations?.[`${annotationPrefix}/safe-to-evict`];
  if (isSafe === 'true' || isSafe === 'false') return isSafe === 'true';
  const hasLocalFiles = pod.spec.volumes?.some(
    ({ hostPath, emptyDir }) => hostPath !== undefined || (emptyDir !== undefined && emptyDir.medium !== 'Memory'),
  );
  return controllerOf(pod) !== undefined && hasLocalFiles !== true && (namespace !== 'kube-system' || own.length > 0);
}

/**
 * The candidates that can all go together, because their pods fit on the nodes that stay. `otherNames`: the nodes that
 * are no candidates. Changes the simulation.
 */
export function findUnneeded(
  simulation: Simulation,
  candidates: readonly UsedNode[],
  otherNames: readonly string[],
): readonly UsedNode[] {
  const staying = [...otherNames];
  return candidates.filter(({ node, pods }) => {
    const { name } = node.metadata;
    const moved = podsToMove(pods).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    for (const pod of moved) simulation.take(pod);
    if (moved.every((pod) => simulation.place(pod, staying) === undefined)) return true;
    for (const pod of moved) simulation.put(pod, name);
    staying.push(name);
    return false;
  });
}
