import {
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  pods,
  splitOrdinal,
  type StatefulSet,
  statefulSets,
} from '../../../kubernetes/api/index.ts';
import type { Disposable } from '../../../base/index.ts';
import { keyOf, objectKey } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { Wiring } from '../shared/control-loop.ts';
import { deleteRevisions } from '../shared/controller-revisions.ts';
import { type SetKind, type SetPass, startSetController } from '../shared/set-controller.ts';
import { warnOfMissingServices } from './missing-service.ts';
import { claimName, revisionOf } from './pod-and-claim-identity.ts';
import { keepsCurrentRevision, planStatefulSet, statefulSetStatus } from './plan.ts';
import { createStatefulPodControl } from './pod-control.ts';

const kind: SetKind<StatefulSet> = {
  ref: statefulSets,
  hashLabel: 'controller.kubernetes.io/hash',
  alsoReads: persistentVolumeClaims,
  mayOwnPod: (setName, podName) => splitOrdinal(podName)?.set === setName,
};

/** Keeps one pod for each ordinal of each StatefulSet, with its own claims. Kubernetes: controller/statefulset. */
export function startStatefulSetController(context: ControllerContext): Disposable {
  const { client, clock, informers } = context;
  const wiring = new Wiring(context);

  const controller = wiring.add(startSetController(context, kind, pass));
  wiring.on(informers.informer(persistentVolumeClaims), { onAdd: claimChanged, onDelete: claimChanged });
  wiring.on(informers.informer(pods), {
    // Somebody else's pod may have had the name that the set needs.
    onDelete: ({ metadata }) => controller.enqueue(keyOf(metadata.namespace, splitOrdinal(metadata.name)?.set ?? '')),
  });
  wiring.add(warnOfMissingServices(context));
  return wiring;

  function claimChanged({ metadata }: PersistentVolumeClaim): void {
    const prefix = splitOrdinal(metadata.name)?.set;
    for (const set of controller.sets.listNamespace(metadata.namespace ?? ''))
      if (set.spec.volumeClaimTemplates?.some((template) => claimName(template, set.metadata.name) === prefix))
        controller.enqueue(objectKey(set));
  }

  async function pass({ set, pods: ownPods, history, changePods, writeStatus }: SetPass<StatefulSet>): Promise<void> {
    const { newest, older } = history;
    const current = older.find(({ metadata }) => metadata.name === set.status?.currentRevision) ?? newest;
    const state = {
      set,
      pods: ownPods,
      currentRevision: current.metadata.name,
      updateRevision: newest.metadata.name,
      nowMs: clock.nowMs(),
    };
    const plan = planStatefulSet(state);
    const podControl = createStatefulPodControl(context, set);
    try {
      for (const pod of ownPods) await podControl.mend(pod); // a claim must have its owner before its pod is deleted
      await changePods(
        plan.create
          .filter(podControl.mayCreate)
          .map((ordinal) => () => podControl.create(keepsCurrentRevision(set, ordinal) ? current : newest, ordinal)),
        plan.delete,
        podControl.delete,
      );
    } finally {
      await writeStatus(statefulSetStatus(state, history.collisionCount));
    }
    const used = new Set([state.currentRevision, ...ownPods.map(revisionOf)]);
    const unused = older.filter(({ metadata }) => !used.has(metadata.name));
    const limit = set.spec.revisionHistoryLimit ?? 10;
    if (limit >= 0 && unused.length > limit) await deleteRevisions(client, unused.slice(0, unused.length - limit));
  }
}
