import {
  type DaemonPlacement,
  daemonPlacement,
  type DaemonSet,
  type DaemonSetStatus,
  isPodReady,
  isPodTerminal,
  type Node,
  oldestFirst,
  type Pod,
} from '../../../kubernetes/api/index.ts';
import { isPodAvailable } from '../shared/pods.ts';
import { withoutEmpty } from '../shared/patch-options.ts';
import { hasRevision, targetNodeOf } from './daemon-pod.ts';

/** A node that has or should have a pod of the DaemonSet. */
export interface DaemonNode {
  readonly name: string;
  readonly placement: DaemonPlacement;
  /** Those that are bound come first, and of these the oldest. */
  readonly pods: readonly Pod[];
}

/** A DaemonSet and its pods, node by node. */
export interface Survey {
  readonly set: DaemonSet;
  readonly nodes: readonly DaemonNode[];
  /** Pods that wait for a node that no longer exists. */
  readonly stranded: readonly Pod[];
  isUpdated(pod: Pod): boolean;
  isAvailable(pod: Pod): boolean;
}

/** Sorts the pods to their nodes. hash is that of the newest revision. */
export function survey(
  set: DaemonSet,
  hash: string,
  allNodes: Iterable<Node>,
  pods: readonly Pod[],
  nowMs: number,
): Survey {
  const podsByNode = new Map<string, Pod[]>();
  for (const pod of pods) {
    const name = targetNodeOf(pod);
    if (name === undefined || (isPodTerminal(pod) && pod.metadata.deletionTimestamp !== undefined)) continue;
    podsByNode.set(name, [...(podsByNode.get(name) ?? []), pod]);
  }
  const placementOf = daemonPlacement(set);
  const nodes: DaemonNode[] = [];
  for (const node of allNodes) {
    const { name } = node.metadata;
    const placement = placementOf(node);
    const there = podsByNode.get(name) ?? [];
    podsByNode.delete(name);
    if (placement.shouldRun || there.length > 0) nodes.push({ name, placement, pods: there.sort(boundAndOldFirst) });
  }
  return {
    set,
    nodes,
    stranded: [...podsByNode.values()].flat().filter(({ spec }) => !spec.nodeName),
    isUpdated: (pod) => hasRevision(pod, hash),
    isAvailable: (pod) => isPodAvailable(pod, set.spec.minReadySeconds ?? 0, nowMs),
  };
}

/** Counts nodes, not pods. On each node the oldest pod counts. Kubernetes: updateDaemonSetStatus. */
export function daemonSetStatus(
  { set, nodes, isUpdated, isAvailable }: Survey,
  collisionCount: number,
): DaemonSetStatus {
  const desired = nodes.filter(({ placement }) => placement.shouldRun);
  const pods = desired.flatMap((node) => node.pods[0] ?? []);
  const numberAvailable = pods.filter(isAvailable).length;
  return {
    currentNumberScheduled: pods.length,
    numberMisscheduled: nodes.length - desired.length,
    desiredNumberScheduled: desired.length,
    numberReady: pods.filter(isPodReady).length,
    observedGeneration: set.metadata.generation ?? 0,
    ...withoutEmpty({
      updatedNumberScheduled: pods.filter(isUpdated).length,
      numberAvailable,
      numberUnavailable: desired.length - numberAvailable,
      collisionCount,
    }),
  };
}

function boundAndOldFirst(a: Pod, b: Pod): number {
  return Number(!a.spec.nodeName) - Number(!b.spec.nodeName) || oldestFirst(a, b);
}
