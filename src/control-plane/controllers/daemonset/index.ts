import {
  type DaemonSet,
  daemonSets,
  labelControllerRevisionHash,
  nodes,
  type Pod,
  pods,
  sameValue,
} from '../../../kubernetes/api/index.ts';
import type { Disposable } from '../../../base/index.ts';
import { objectKey, objectReference } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { Wiring } from '../shared/control-loop.ts';
import { deleteRevisions } from '../shared/controller-revisions.ts';
import { createPodControl } from '../shared/pod-control.ts';
import { type SetKind, type SetPass, startSetController } from '../shared/set-controller.ts';
import { daemonPodTemplate, targetNodeOf } from './daemon-pod.ts';
import { FailureBackoff } from './failure-backoff.ts';
import { planDaemonSet } from './plan.ts';
import { daemonSetStatus, survey } from './nodes-and-status.ts';

const kind: SetKind<DaemonSet> = { ref: daemonSets, hashLabel: labelControllerRevisionHash, alsoReads: nodes };
/** At most this many pods are created, and as many deleted, in one pass. Kubernetes: daemon.BurstReplicas. */
const burstReplicas = 250;

/** Keeps one pod of each DaemonSet on each node that should have one. Kubernetes: controller/daemon. */
export function startDaemonSetController(context: ControllerContext): Disposable {
  const { client, clock, recorder } = context;
  const wiring = new Wiring(context);
  const nodeInformer = context.informers.informer(nodes);
  const podControl = createPodControl(daemonSets, client.resource(pods), recorder);
  const backoff = new FailureBackoff();

  const controller = wiring.add(startSetController(context, kind, pass));
  wiring.on(nodeInformer, {
    onAdd: enqueueAll,
    onUpdate(old, node) {
      if (!sameValue(old.metadata.labels, node.metadata.labels) || !sameValue(old.spec.taints, node.spec.taints))
        enqueueAll();
    },
    onDelete: enqueueAll,
  });
  return wiring;

  function enqueueAll(): void {
    for (const set of controller.sets.list()) controller.enqueue(objectKey(set));
  }

  async function pass({ set, pods: ownPods, history, changePods, writeStatus }: SetPass<DaemonSet>): Promise<void> {
    const hash = history.newest.metadata.labels?.[labelControllerRevisionHash] ?? '';
    const seen = survey(set, hash, nodeInformer.lister.list(), ownPods, clock.nowMs());
    const plan = planDaemonSet(seen);
    const ended = plan.ended.filter((pod) => mayDeleteEnded(set, pod));
    try {
      await changePods(
        plan.create
          .slice(0, burstReplicas)
          .map((node) => () => podControl.create(set, daemonPodTemplate(set, hash, node))),
        [...ended, ...plan.delete.slice(0, burstReplicas)],
        (pod) => podControl.delete(set, pod),
      );
    } finally {
      await writeStatus(daemonSetStatus(seen, history.collisionCount));
    }
    const surplus = history.older.length - (set.spec.revisionHistoryLimit ?? 10);
    if (surplus <= 0) return;
    const used = new Set(ownPods.map(({ metadata }) => metadata.labels?.[labelControllerRevisionHash]));
    const unused = history.older.filter(({ metadata }) => !used.has(metadata.labels?.[labelControllerRevisionHash]));
    await deleteRevisions(client, unused.slice(0, surplus));
  }

  /** Records the event for a pod that has ended, or plans a pass for the end of its back-off. */
  function mayDeleteEnded(set: DaemonSet, pod: Pod): boolean {
    const node = targetNodeOf(pod);
    const which = `daemon pod ${objectKey(pod)} on node ${node}`;
    const owner = objectReference(daemonSets, set);
    if (pod.status?.phase === 'Succeeded') {
      recorder.event(owner, 'Normal', 'SucceededDaemonPod', `Found succeeded ${which}, will try to delete it`);
      return true;
    }
    const waitMs = backoff.take(`${set.metadata.uid}/${set.metadata.generation}/${node}`, clock.elapsedMs());
    if (waitMs > 0) controller.enqueue(objectKey(set), waitMs);
    else recorder.event(owner, 'Warning', 'FailedDaemonPod', `Found failed ${which}, will try to kill it`);
    return waitMs === 0;
  }
}
