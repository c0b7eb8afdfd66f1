import { type Disposable, DisposableStore, jsonEqual } from '../../base/index.ts';
import { isPodTerminal, namespaces, type Node, nodes, type Pod, pods } from '../../kubernetes/api/index.ts';
import { type InformerFactory, objectKey } from '../../kubernetes/client/index.ts';
import type { NodeTable } from './cache/node-table.ts';
import { podInfoOf } from './cache/pod-info.ts';
import type { NominatedPod } from './framework/filters.ts';
import type { ClusterEvent } from './framework/interface.ts';
import type { SchedulingQueue } from './queue/scheduling-queue.ts';

/** What the scheduler knows of the cluster. The main loop and the watches share it. */
export interface SchedulerState {
  readonly table: NodeTable;
  readonly queue: SchedulingQueue;
  /** Pods that wait for their victims to leave, by key. */
  readonly nominated: Map<string, NominatedPod>;
}

/** Keeps the table and the queue up to date. isOurs: the pod names one of our profiles. Kubernetes: eventhandlers.go. */
export function watchCluster(
  informers: InformerFactory,
  state: SchedulerState,
  isOurs: (pod: Pod) => boolean,
): Disposable {
  const { table, queue } = state;
  const disposables = new DisposableStore();
  disposables.add(
    informers.informer(nodes).addEventHandler({
      onAdd(node) {
        table.setNode(node);
        queue.move('NodeAdd', { node });
      },
      onUpdate(old, node) {
        table.setNode(node);
        for (const event of nodeChanges(old, node)) queue.move(event, { node });
      },
      onDelete(node) {
        table.removeNode(node.metadata.name);
        queue.move('NodeDelete', { node });
      },
    }),
  );
  const podChanged = (old: Pod | undefined, pod: Pod) => {
    if (isPodTerminal(pod)) return podGone(state, pod);
    if ((pod.spec.nodeName ?? '') !== '') podOnNode(state, pod);
    else if (isOurs(pod)) podWaits(state, old, pod);
  };
  disposables.add(
    informers.informer(pods).addEventHandler({
      onAdd: (pod) => podChanged(undefined, pod),
      onUpdate: podChanged,
      onDelete: (pod) => podGone(state, pod),
    }),
  );
  disposables.add(
    informers.informer(namespaces).addEventHandler({
      // Affinity terms can select pods by the labels of their namespaces.
      onAdd: () => table.counters.clear(),
      onUpdate: () => table.counters.clear(),
    }),
  );
  return disposables;
}

function podWaits({ queue, nominated }: SchedulerState, old: Pod | undefined, pod: Pod): void {
  const info = podInfoOf(pod);
  if (queue.get(info.key)?.state === 'assumed') return;
  const nodeName = pod.status?.nominatedNodeName ?? '';
  if (nodeName !== '') nominated.set(info.key, { info, nodeName });
  if (old === undefined) queue.add(info);
  else queue.update(info, !sameForScheduling(old, pod));
}

function podOnNode({ table, queue, nominated }: SchedulerState, pod: Pod): void {
  const key = objectKey(pod);
  const { nodeName = '' } = pod.spec;
  const wasAssumed = queue.delete(key)?.state === 'assumed';
  nominated.delete(key);
  const placed = table.placeOf(key);
  const hasSameRoom =
    placed !== undefined && table.names[placed.row] === nodeName && needsSameRoom(placed.info.pod, pod);
  const isSame = hasSameRoom && isSameToSelectors(placed.info.pod, pod);
  if (hasSameRoom) table.replacePod(placed, pod, !isSame);
  else table.addPod(podInfoOf(pod), nodeName);
  if (wasAssumed || placed === undefined) queue.move('AssignedPodAdd', { pod });
  // Its old labels matter too, so the hints get only its node.
  else if (!isSame) queue.move('AssignedPodUpdate', { node: table.node(placed.row) });
}

function podGone({ table, queue, nominated }: SchedulerState, pod: Pod): void {
  const key = objectKey(pod);
  const hadRoom = nominated.delete(key) || table.placeOf(key) !== undefined;
  queue.delete(key);
  table.removePod(key);
  if (hadRoom) queue.move('AssignedPodDelete', { pod });
}

/** The changes of a node that can help a waiting pod. Heartbeats are ignored. */
function nodeChanges(old: Node, node: Node): readonly ClusterEvent[] {
  const events: ClusterEvent[] = [];
  if (!jsonEqual(old.status?.allocatable, node.status?.allocatable)) events.push('NodeAllocatable');
  if (!jsonEqual(old.metadata.labels, node.metadata.labels)) events.push('NodeLabel');
  if (!jsonEqual(old.spec.taints, node.spec.taints) || old.spec.unschedulable !== node.spec.unschedulable)
    events.push('NodeTaint');
  return events;
}

function sameForScheduling(old: Pod, pod: Pod): boolean {
  return (
    jsonEqual(old.spec, pod.spec) &&
    jsonEqual(old.metadata.labels, pod.metadata.labels) &&
    old.metadata.deletionTimestamp === pod.metadata.deletionTimestamp
  );
}

/** True unless the pod was resized. Most updates change only the status. */
function needsSameRoom({ spec: old }: Pod, { spec }: Pod): boolean {
  return (
    old === spec ||
    (jsonEqual(old.containers, spec.containers) &&
      jsonEqual(old.initContainers, spec.initContainers) &&
      jsonEqual(old.resources, spec.resources))
  );
}

/** True if the same selectors count the pod. Its labels change with its binding; spreading leaves out terminating pods. */
const isSameToSelectors = ({ metadata: old }: Pod, { metadata }: Pod) =>
  (old.deletionTimestamp === undefined) === (metadata.deletionTimestamp === undefined) &&
  jsonEqual(old.labels, metadata.labels);
