import { type Disposable, messageOf } from '../../../base/index.ts';
import { controllerOf, isPodTerminal, type Pod, pods } from '../../../kubernetes/api/index.ts';
import {
  byControllerUid,
  type EventHandler,
  type Informer,
  orphansIn,
  reconciled,
  type ReconcileResult,
  retryLater,
  unlessGone,
} from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { Expectations } from '../shared/expectations.ts';
import { claimObjects, controllerIn } from '../shared/owners.ts';
import { createPodControl } from '../shared/pod-control.ts';
import { podsToDelete } from '../shared/pods-to-delete.ts';
import { availableInMs, isPodActive, isStaying } from '../shared/pods.ts';
import type { ReplicaKind, ReplicaOwner } from './kind.ts';
import { calculateStatus, type ManageFailure } from './status.ts';

/** At most this many pods are created or deleted in one pass. Kubernetes: replicaset.BurstReplicas. */
const burstReplicas = 500;
const concurrency = 5;
/**
 * A pass looks at all pods. So a large set rests after a pass, for a time that grows with its size, and its passes take
 * the same small share of the time at any size.
 */
const restMsPerPod = 0.1;
const restMsMax = 3000;

/** The time after the pass of a large set. A change of its spec ends it. */
interface Rest {
  /** The set as the pass saw it. */
  readonly seen: ReplicaOwner['metadata'];
  readonly untilMs: number;
  /** How many pods are still to be created. Below 0: the next burst needs a pass. */
  missing: number;
}

/** Keeps the number of pods that each ReplicaSet or ReplicationController wants. Kubernetes: controller/replicaset. */
export function startReplicaController<T extends ReplicaOwner>(
  context: ControllerContext,
  kind: ReplicaKind<T>,
): Disposable {
  const { client, clock, informers, recorder } = context;
  const loop = new ControlLoop(context);
  const owners = informers.informer(kind.ref);
  const podInformer = informers.informer(pods);
  owners.addControllerIndex();
  podInformer.addControllerIndex();
  const expectations = new Expectations(clock);
  const rests = new Map<string, Rest>();
  const podControl = createPodControl(kind.ref, client.resource(pods), recorder);

  loop.onChange(owners, loop.enqueue);
  loop.on(owners, { onDelete: (owner) => expectations.forget(owner.metadata.uid) });
  loop.on(podInformer, expectations.podHandler);
  loop.on(podInformer, wakeOwners(owners, kind, loop.enqueue));
  return loop.run(reconcile, { concurrency });

  async function reconcile(key: string): Promise<ReconcileResult> {
    const owner = owners.lister.getByKey(key);
    if (owner === undefined) {
      rests.delete(key);
      return reconciled;
    }
    const needsSync = expectations.satisfied(owner.metadata.uid);
    const rest = rests.get(key);
    const isSame = rest?.seen.uid === owner.metadata.uid && rest.seen.generation === owner.metadata.generation;
    const restMs = isSame ? rest.untilMs - clock.elapsedMs() : 0;
    if (rest === undefined || restMs <= 0 || (needsSync && rest.missing < 0)) return pass(key, owner, needsSync);
    // Meanwhile it goes on creating the pods that the pass has found missing.
    const count = needsSync ? Math.min(rest.missing, burstReplicas) : 0;
    rest.missing -= count;
    if (count > 0 && (await changeReplicas(owner, count, [])) !== undefined) rests.delete(key);
    return { requeueAfterMs: restMs };
  }

  async function pass(key: string, owner: T, needsSync: boolean): Promise<ReconcileResult> {
    rests.delete(key);
    const selector = kind.selectorOf(owner);
    const candidates: Pod[] = [];
    let terminating = 0;
    for (const pod of podInformer.lister.byIndex(byControllerUid, owner.metadata.uid)) {
      if (isPodActive(pod)) candidates.push(pod);
      else if (!isPodTerminal(pod) && selector.matches(pod.metadata.labels)) terminating++;
    }
    for (const pod of podInformer.lister.byIndex(byControllerUid, orphansIn(owner.metadata.namespace))) {
      if (isPodActive(pod) && selector.matches(pod.metadata.labels)) candidates.push(pod);
    }
    const replicas = await claimObjects({
      owner,
      owners: client.resource(kind.ref),
      objects: client.resource(pods),
      candidates,
      matches: (pod) => selector.matches(pod.metadata.labels),
    });
    let error: unknown;
    if (needsSync && owner.metadata.deletionTimestamp === undefined) error = await manageReplicas(owner, replicas);
    const difference = replicas.length - (owner.spec.replicas ?? 1);
    const failure: ManageFailure | undefined =
      error === undefined || difference === 0
        ? undefined
        : { reason: difference < 0 ? 'FailedCreate' : 'FailedDelete', message: messageOf(error) };
    const nowMs = clock.nowMs();
    const status = calculateStatus(owner, replicas, kind.countsTerminating ? terminating : undefined, failure, nowMs);
    if (status !== owner.status) await unlessGone(client.resource(kind.ref).updateStatus({ ...owner, status }));
    if (error !== undefined) return retryLater(error);
    if (replicas.length >= burstReplicas && owner.metadata.deletionTimestamp === undefined)
      rests.set(key, {
        seen: owner.metadata,
        untilMs: clock.elapsedMs() + Math.min(restMsMax, replicas.length * restMsPerPod),
        missing: needsSync && difference <= 0 ? Math.max(0, -difference - burstReplicas) : -1,
      });
    const waitMs = availableInMs(replicas, owner.spec.minReadySeconds ?? 0, nowMs);
    return waitMs === undefined ? reconciled : { requeueAfterMs: waitMs };
  }

  /** Creates or deletes pods until there are spec.replicas. Returns the first error. Kubernetes: manageReplicas. */
  async function manageReplicas(owner: T, replicas: readonly Pod[]): Promise<unknown> {
    const missing = (owner.spec.replicas ?? 1) - replicas.length;
    const count = Math.min(Math.abs(missing), burstReplicas);
    if (missing === 0) return undefined;
    if (missing > 0) return changeReplicas(owner, count, []);
    return changeReplicas(owner, 0, podsToDelete(replicas, relatedPods(owner), count, clock.nowMs()));
  }

  function changeReplicas(owner: T, createCount: number, doomed: readonly Pod[]): Promise<unknown> {
    const creations = new Array(createCount).fill(() => podControl.create(owner, owner.spec.template ?? {}));
    return expectations
      .changePods(owner.metadata.uid, { creations, doomed, deletePod: (pod) => podControl.delete(owner, pod) })
      .catch((error: unknown) => error);
  }

  /** Active pods of a Deployment's old and new ReplicaSets together. Kubernetes: getIndirectlyRelatedPods. */
  function* relatedPods(owner: T): Iterable<Pod> {
    const parent = controllerOf(owner);
    const family = parent === undefined ? [owner] : owners.lister.byIndex(byControllerUid, parent.uid);
    for (const member of family) {
      for (const pod of podInformer.lister.byIndex(byControllerUid, member.metadata.uid))
        if (isPodActive(pod)) yield pod;
    }
  }
}

/** Enqueues the owner of each pod that changes, or all sets that could adopt it. */
function wakeOwners<T extends ReplicaOwner>(
  owners: Informer<T>,
  kind: ReplicaKind<T>,
  enqueue: (owner: T) => void,
): EventHandler<Pod> {
  const enqueueOwner = (pod: Pod) => {
    const owner = controllerIn(owners, pod);
    if (owner !== undefined) enqueue(owner);
  };
  const isAdoptable = (pod: Pod) => controllerOf(pod) === undefined && isStaying(pod);
  const enqueueMatching = ({ metadata }: Pod) => {
    for (const owner of owners.lister.listNamespace(metadata.namespace ?? '')) {
      const selector = kind.selectorOf(owner);
      if (!selector.empty && selector.matches(metadata.labels)) enqueue(owner);
    }
  };
  return {
    onAdd: (pod) => (isAdoptable(pod) ? enqueueMatching(pod) : enqueueOwner(pod)),
    onUpdate(old, pod) {
      const labelsChanged = old.metadata.labels !== pod.metadata.labels;
      if (!isStaying(pod)) {
        enqueueOwner(pod);
        if (labelsChanged) enqueueOwner(old);
        return;
      }
      const ownerChanged = controllerOf(old)?.uid !== controllerOf(pod)?.uid;
      if (ownerChanged) enqueueOwner(old);
      if (!isAdoptable(pod)) enqueueOwner(pod);
      else if (labelsChanged || ownerChanged) enqueueMatching(pod);
    },
    onDelete: enqueueOwner,
  };
}
