import {
  taintDiskPressure,
  taintMemoryPressure,
  taintNetworkUnavailable,
  taintNotReady,
  taintPidPressure,
  taintUnreachable,
  taintUnschedulable,
} from '../well-known-labels.ts';
import { requiredNodeAffinity, tolerates } from '../selectors/index.ts';
import type { DaemonSet, Node, PodSpec, Taint, Toleration } from '../types.ts';

/** Whether a node gets a pod of a DaemonSet. */
export interface DaemonPlacement {
  readonly shouldRun: boolean;
  /** A pod that is already there may stay. */
  readonly mayStay: boolean;
  /** The taint that keeps the pod away from a node that it would otherwise choose. */
  readonly taint?: Taint;
}

const wanted: DaemonPlacement = { shouldRun: true, mayStay: true };
const notChosen: DaemonPlacement = { shouldRun: false, mayStay: false };

/** Tests nodes by name, labels and taints. Room on the node does not count. Kubernetes: NodeShouldRunDaemonPod. */
export function daemonPlacement(set: DaemonSet): (node: Node) => DaemonPlacement {
  const spec = set.spec.template.spec ?? { containers: [] };
  const matches = requiredNodeAffinity({ spec });
  const tolerations = daemonTolerations(spec);
  return (node) => {
    if ((spec.nodeName && spec.nodeName !== node.metadata.name) || matches?.(node) === false) return notChosen;
    const taints = node.spec.taints?.filter(
      (taint) => taint.effect !== 'PreferNoSchedule' && !tolerates(tolerations, taint),
    );
    if (taints?.[0] === undefined) return wanted;
    return { shouldRun: false, mayStay: taints.every(({ effect }) => effect !== 'NoExecute'), taint: taints[0] };
  };
}

/** The pod's own tolerations, and those that keep it on a node in trouble. Kubernetes: AddOrUpdateDaemonPodTolerations. */
export function daemonTolerations(spec: PodSpec): readonly Toleration[] {
  const noSchedule = [taintDiskPressure, taintMemoryPressure, taintPidPressure, taintUnschedulable];
  if (spec.hostNetwork === true) noSchedule.push(taintNetworkUnavailable);
  const added = [
    ...[taintNotReady, taintUnreachable].map((key) => ({ key, operator: 'Exists', effect: 'NoExecute' })),
    ...noSchedule.map((key) => ({ key, operator: 'Exists', effect: 'NoSchedule' })),
  ];
  const tolerations = [...(spec.tolerations ?? [])];
  for (const toleration of added) {
    const index = tolerations.findIndex(
      ({ key, operator, effect }) => key === toleration.key && operator === 'Exists' && effect === toleration.effect,
    );
    tolerations[index < 0 ? tolerations.length : index] = toleration;
  }
  return tolerations;
}
