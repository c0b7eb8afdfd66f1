import {
  hasReason,
  machines,
  type Node,
  nodes,
  type ObjectReference,
  pods,
  type Taint,
} from '../../../kubernetes/api/index.ts';
import { type Client, type EventRecorder, objectKey, objectReference } from '../../../kubernetes/client/index.ts';
import { swapTaints } from '../../../control-plane/controllers/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { podsToMove, type UsedNode, utilizationOf } from './scale-down.ts';

/** How long evictions are tried. Kubernetes: --max-pod-eviction-time. */
const evictionMsMax = 120_000;
/** How long evicted pods may take to end. Kubernetes: --max-graceful-termination-sec. */
const terminationMsMax = 600_000;
const mark = { key: 'ToBeDeletedByClusterAutoscaler', effect: 'NoSchedule' } as const;

export interface DrainContext {
  readonly client: Client;
  readonly clock: Clock;
  readonly recorder: EventRecorder;
  /** Events about the whole cluster go to the status ConfigMap. */
  readonly status: ObjectReference;
}

/** The taint of a node that is being drained. Its value is the time of the start, so a drain survives a restart. */
export function drainTaintOf(node: Node): Taint | undefined {
  return node.spec.taints?.find(({ key }) => key === mark.key);
}

/** Keeps new pods away from the node. The next scans go on with `continueDrain`. */
export async function startDrain({ client, clock, recorder, status }: DrainContext, used: UsedNode): Promise<void> {
  const { node } = used;
  const { name } = node.metadata;
  const taint = { ...mark, value: String(Math.floor(clock.nowMs() / 1000)) };
  await swapTaints(client.resource(nodes), node, [taint], [], clock.nowMs());
  recorder.event(objectReference(nodes, node), 'Normal', 'ScaleDown', 'marked the node as toBeDeleted/unschedulable');
  const moved = podsToMove(used.pods).map(objectKey).join(',');
  if (moved === '')
    return recorder.event(status, 'Normal', 'ScaleDownEmpty', `Scale-down: removing empty node "${name}"`);
  const utilization = Number(utilizationOf(used).toFixed(3));
  const text = `Scale-down: removing node ${name}, utilization: ${utilization}, pods to reschedule: ${moved}`;
  recorder.event(status, 'Normal', 'ScaleDown', text);
}

/** Evicts the node's pods as their budgets allow, and deletes its Machine when they are gone. */
export async function continueDrain(context: DrainContext, { node, pods: all }: UsedNode): Promise<void> {
  const { client, clock, recorder, status } = context;
  const { name } = node.metadata;
  const left = podsToMove(all);
  if (left.length === 0) {
    await client.resource(machines).delete({ name });
    return recorder.event(status, 'Normal', 'ScaleDown', `Scale-down: node ${name} removed with drain`);
  }
  const running = left.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const ageMs = clock.nowMs() - Number(drainTaintOf(node)?.value) * 1000;
  if (!(ageMs <= evictionMsMax + (running.length > 0 ? 0 : terminationMsMax))) {
    const text = 'failed to drain the node, aborting ScaleDown';
    recorder.event(objectReference(nodes, node), 'Warning', 'ScaleDownFailed', text);
    await swapTaints(client.resource(nodes), node, [], [mark], clock.nowMs());
    return;
  }
  for (const pod of running) {
    const { namespace = '', name } = pod.metadata;
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { namespace, name } };
    try {
      await client.resource(pods).createSubresource({ namespace, name }, 'eviction', eviction);
      recorder.event(objectReference(pods, pod), 'Normal', 'ScaleDown', 'deleting pod for node scale down');
    } catch (error) {
      if (!hasReason(error, 'TooManyRequests') && !hasReason(error, 'NotFound')) throw error;
    }
  }
}
