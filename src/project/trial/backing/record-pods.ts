import { createDeferred, type Disposable, Emitter, type Listen } from '../../../base/index.ts';
import type { AppliedObject, PodEvent, PodEventType, PodRecord } from '../../../formats/messages/index.ts';
import { type PodChange, resourceRefs } from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';

/** The lives of a project's pods, with the times at which things have happened in the lab. */
export interface PodRecorder extends Disposable {
  /** The pods from this time of the lab's clock on, as far as their changes have arrived. */
  read(sinceEpochMs: number): readonly PodRecord[];
  /** Resolves when `read` has all that happened before this call. Call it before a verdict. */
  sync(): Promise<void>;
  /** Fires when `read` has something new. */
  readonly onChange: Listen<void>;
}

type Change = PodChange['spec'];

/** For each event that ends a state, the events that stop to hold with it. */
const ends: Partial<Record<PodEventType, readonly PodEventType[]>> = {
  closed: ['listening'],
  unready: ['ready'],
  unrouted: ['routed'],
  exited: ['started', 'signalled'],
  killed: ['started', 'signalled'],
  'probe-restart': ['started'],
};

/** Starts to record the pods of these workloads. Resolves when no change can be missed any more. */
export async function recordPods(client: Client, workloads: readonly AppliedObject[]): Promise<PodRecorder> {
  const resource = client.resource(resourceRefs.PodChange);
  const changes = new Map<number, Change>();
  const changed = new Emitter<void>();
  const add = (objects: readonly PodChange[]): void => {
    const { size } = changes;
    for (const { metadata, spec } of objects) changes.set(Number(metadata.resourceVersion), spec);
    if (changes.size > size) changed.fire();
  };

  const begun = createDeferred<void>();
  let failure: Error | undefined;
  const watch = resource.watch(
    { sendInitialEvents: true, allowWatchBookmarks: true, resourceVersionMatch: 'NotOlderThan' },
    {
      onEvents(events) {
        add(events.flatMap(({ type, object }) => (type === 'ADDED' ? object : [])));
        begun.resolve();
      },
      onClose(error) {
        failure = error ?? new Error('the watch of podchanges has ended');
        begun.resolve();
      },
    },
  );
  const sync = async (): Promise<void> => {
    add((await resource.list()).items);
    if (failure !== undefined) throw failure;
  };
  await begun.promise;
  await sync().catch((error: unknown) => {
    watch.dispose();
    throw error;
  });

  const inOrder = (): Change[] => [...changes].sort(([a], [b]) => a - b).map(([, change]) => change);
  return {
    read: (sinceEpochMs) => toRecords(inOrder(), workloads, sinceEpochMs),
    sync,
    onChange: changed.event,
    dispose: () => watch.dispose(),
  };
}

function toRecords(changes: readonly Change[], workloads: readonly AppliedObject[], sinceMs: number): PodRecord[] {
  const records = new Map<string, PodRecord>();
  for (const { pod, workload: owner, node, atMs, ...rest } of changes) {
    const workload = workloads.find(
      ({ kind, name, namespace }) => kind === owner.kind && name === owner.name && namespace === pod.namespace,
    );
    const known = records.get(pod.uid);
    if (workload === undefined || (known === undefined && rest.type !== 'created')) continue;
    const event: PodEvent = { ...rest, atMs: Math.max(0, atMs - sinceMs) };
    const events = atMs < sinceMs ? stillHolding(known?.events ?? [], event) : [...(known?.events ?? []), event];
    records.set(pod.uid, { uid: pod.uid, name: pod.name, workload, node: node ?? known?.node, events });
    if (atMs < sinceMs && event.type === 'gone') records.delete(pod.uid);
  }
  return [...records.values()];
}

/** Adds an event from before the scenario. One that ends a state only takes that state away. */
function stillHolding(events: readonly PodEvent[], event: PodEvent): readonly PodEvent[] {
  const ended = event.type === 'started' ? ['signalled'] : ends[event.type];
  const kept = events.filter(
    ({ type, container, port }) => !ended?.includes(type) || container !== event.container || port !== event.port,
  );
  return event.type in ends ? kept : [...kept, event];
}
