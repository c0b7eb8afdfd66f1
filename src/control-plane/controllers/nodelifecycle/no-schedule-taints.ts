import {
  type Node,
  type Taint,
  taintDiskPressure,
  taintMemoryPressure,
  taintNetworkUnavailable,
  taintNotReady,
  taintPidPressure,
  taintUnreachable,
  taintUnschedulable,
} from '../../../kubernetes/api/index.ts';
import { isSameTaint } from '../shared/taints.ts';
import { readyCondition } from './node-health.ts';

/** Condition, status, and the NoSchedule taint that they cause. Kubernetes: nodeConditionToTaintKeyStatusMap. */
const conditionTaints: readonly (readonly [condition: string, status: string, taint: string])[] = [
  ['Ready', 'False', taintNotReady],
  ['Ready', 'Unknown', taintUnreachable],
  ['MemoryPressure', 'True', taintMemoryPressure],
  ['DiskPressure', 'True', taintDiskPressure],
  ['NetworkUnavailable', 'True', taintNetworkUnavailable],
  ['PIDPressure', 'True', taintPidPressure],
];
const managedKeys: ReadonlySet<string> = new Set([...conditionTaints.map(([, , key]) => key), taintUnschedulable]);

/** The NoSchedule taints that a node's state calls for, and those that it must lose. Kubernetes: doNoScheduleTaintingPass. */
export function noScheduleTaints(node: Node): {
  readonly wanted: readonly Taint[];
  readonly surplus: readonly Taint[];
} {
  const wanted = conditionTaints
    .filter(
      ([type, status]) =>
        node.status?.conditions?.some((condition) => condition.type === type && condition.status === status) === true,
    )
    .map(([, , key]): Taint => ({ key, effect: 'NoSchedule' }));
  if (node.spec.unschedulable === true) wanted.push({ key: taintUnschedulable, effect: 'NoSchedule' });
  // A node that has never reported keeps the not-ready taint from admission.
  const mayRemove = (taint: Taint) => taint.key !== taintNotReady || readyCondition(node) !== undefined;
  const surplus = (node.spec.taints ?? []).filter(
    (taint) =>
      taint.effect === 'NoSchedule' &&
      managedKeys.has(taint.key) &&
      !wanted.some((other) => isSameTaint(other, taint)) &&
      mayRemove(taint),
  );
  return { wanted, surplus };
}
