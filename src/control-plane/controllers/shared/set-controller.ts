import {
  type ControllerRevision,
  controllerOf,
  controllerRevisions,
  type KubernetesObject,
  type Pod,
  pods,
  type ResourceRef,
  sameValue,
  selectorOf,
} from '../../../kubernetes/api/index.ts';
import type { Disposable } from '../../../base/index.ts';
import {
  byControllerUid,
  type EventHandler,
  keyOf,
  type Lister,
  objectKey,
  reconciled,
  type ReconcileResult,
  unlessGone,
} from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from './context.ts';
import { ControlLoop } from './control-loop.ts';
import { type History, type HistoryKind, recordTemplate, type SetWithHistory } from './controller-revisions.ts';
import { isNamespaceTerminating } from './errors.ts';
import { Expectations, expectationsTimeoutMs } from './expectations.ts';
import { claimObjects, ownedOrOrphaned } from './owners.ts';
import { availableInMs } from './pods.ts';

/** What differs between DaemonSets and StatefulSets. */
export interface SetKind<T extends SetWithHistory> extends HistoryKind<T> {
  /** No pass starts before the cache of this resource is filled. */
  readonly alsoReads: ResourceRef<KubernetesObject>;
  /** Default: a set owns every pod that its selector matches. */
  readonly mayOwnPod?: (setName: string, podName: string) => boolean;
}

/** What one pass over a set knows. The pods show all that the passes before have done. */
export interface SetPass<T extends SetWithHistory> {
  readonly set: T;
  readonly pods: readonly Pod[];
  readonly history: History;
  /** Runs the creations in growing batches, and deletes the pods. Call it at most once. Rejects with the first error. */
  changePods(
    creations: readonly (() => Promise<unknown>)[],
    doomed: readonly Pod[],
    deletePod: (pod: Pod) => Promise<unknown>,
  ): Promise<void>;
  /** Writes the status if it has changed. The set's conditions stay. */
  writeStatus(status: NonNullable<T['status']>): Promise<void>;
}

export interface SetController<T extends SetWithHistory> extends Disposable {
  readonly sets: Lister<T>;
  /** Plans a pass over the set with this key, if it exists. */
  enqueue(key: string, delayMs?: number): void;
}

/** A pass reads all pods of its set. So the news of a large set is collected first, for 1 ms per so many pods. */
const podsPerMs = 50;
const concurrency = 5;

/**
 * What the controllers of DaemonSets and StatefulSets share: it follows the sets, their pods and their revisions, adopts
 * and releases, keeps the newest revision, and calls `pass`.
 */
export function startSetController<T extends SetWithHistory>(
  context: ControllerContext,
  kind: SetKind<T>,
  pass: (pass: SetPass<T>) => Promise<void>,
): SetController<T> {
  const { client, clock, informers } = context;
  const loop = new ControlLoop(context);
  const sets = informers.informer(kind.ref);
  const podInformer = informers.informer(pods);
  const revisionInformer = informers.informer(controllerRevisions);
  const caches = [podInformer, revisionInformer, informers.informer(kind.alsoReads)];
  podInformer.addControllerIndex();
  revisionInformer.addControllerIndex();
  const expectations = new Expectations(clock);

  loop.on(sets, {
    onAdd: loop.enqueue,
    onUpdate: (_old, set) => enqueue(objectKey(set)),
    onDelete: (set) => expectations.forget(set.metadata.uid),
  });
  const wakeOwners: EventHandler<KubernetesObject> = {
    onAdd: enqueueOwner,
    onUpdate(old, object) {
      if (controllerOf(old)?.uid !== controllerOf(object)?.uid) enqueueOwner(old);
      enqueueOwner(object);
    },
    onDelete: enqueueOwner,
  };
  loop.on(revisionInformer, wakeOwners);
  loop.on(podInformer, expectations.podHandler);
  loop.on(podInformer, wakeOwners);
  loop.run(reconcile, { concurrency });
  return { sets: sets.lister, enqueue, dispose: () => loop.dispose() };

  function enqueue(key: string, delayMs = 0): void {
    const set = sets.lister.getByKey(key);
    if (set === undefined) return;
    const count = podInformer.lister.countByIndex(byControllerUid, set.metadata.uid);
    loop.queue.addAfter(key, Math.max(delayMs, Math.floor(count / podsPerMs)));
  }

  /** Wakes the object's controller, or all sets that could adopt it. */
  function enqueueOwner(object: KubernetesObject): void {
    const { namespace = '', labels } = object.metadata;
    const controller = controllerOf(object);
    if (controller?.kind === kind.ref.kind) enqueue(keyOf(namespace, controller.name));
    if (controller !== undefined) return;
    for (const set of sets.lister.listNamespace(namespace))
      if (selectorOf(set.spec.selector).matches(labels)) enqueue(objectKey(set));
  }

  async function reconcile(key: string): Promise<ReconcileResult> {
    for (const cache of caches) if (!cache.hasSynced) await cache.waitForSync();
    const set = sets.lister.getByKey(key);
    if (set === undefined || set.metadata.deletionTimestamp !== undefined) return reconciled;
    if (!expectations.satisfied(set.metadata.uid)) return { requeueAfterMs: expectationsTimeoutMs };
    const ownPods = await claim(set, pods);
    try {
      await pass({
        set,
        pods: ownPods,
        history: await recordTemplate(client, kind, set, await claim(set, controllerRevisions)),
        changePods: (creations, doomed, deletePod) =>
          expectations.changePods(set.metadata.uid, { creations, doomed, deletePod }),
        writeStatus: (status) => writeStatus(set, status),
      });
    } catch (error) {
      if (!isNamespaceTerminating(error)) throw error;
    }
    const waitMs = availableInMs(ownPods, set.spec.minReadySeconds ?? 0, clock.nowMs());
    return waitMs === undefined ? reconciled : { requeueAfterMs: waitMs };
  }

  function claim<Owned extends Pod | ControllerRevision>(set: T, ref: ResourceRef<Owned>): Promise<Owned[]> {
    const { lister } = informers.informer(ref);
    const selector = selectorOf(set.spec.selector);
    const mayOwn = (ref.kind === pods.kind && kind.mayOwnPod) || (() => true);
    return claimObjects({
      owner: set,
      owners: client.resource(kind.ref),
      objects: client.resource(ref),
      candidates: ownedOrOrphaned(lister, set),
      matches: ({ metadata }) => selector.matches(metadata.labels) && mayOwn(set.metadata.name, metadata.name),
    });
  }

  async function writeStatus(set: T, numbers: NonNullable<T['status']>): Promise<void> {
    const conditions = set.status?.conditions;
    const status = { ...numbers, ...(conditions === undefined ? {} : { conditions }) };
    if (!sameValue(status, set.status)) await unlessGone(client.resource(kind.ref).updateStatus({ ...set, status }));
  }
}
