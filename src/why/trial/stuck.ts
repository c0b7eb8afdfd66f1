// Rollouts and drains that can't end. The pods that block them are still there, so the usual rules see them too.
import { message } from '../../base/index.ts';
import { isSameObject } from '../../formats/messages/index.ts';
import { type Pod, resolveIntOrPercent } from '../../kubernetes/api/index.ts';
import { withBlamedField } from '../blamed-field.ts';
import { blamedFieldOf, shortFieldName } from '../manifest-field.ts';
import { firstReason } from '../pod-reason.ts';
import type { Reason } from '../reason.ts';
import { budgetRule } from '../rules/disruption-budget.ts';
import { pendingRule } from '../rules/pending.ts';
import { refusedReason } from '../rules/pods-refused.ts';
import { type HealthView, refOf } from '../viewed-objects.ts';
import type { TrialEvidence } from './evidence.ts';
import { allowOne, explainPinning, readBudget, secondReplica } from './no-pod.ts';
import { type Remedy, remedy } from './remedies.ts';
import type { TrialCause } from './trial-cause.ts';
import { strategyOf, type Workload } from './workload.ts';

/** Why a workload has kept a rollout or a drain from ending. */
export function explainStuck(workload: Workload, evidence: TrialEvidence): TrialCause | undefined {
  const { view, record } = evidence;
  const isDrain = record.key.kind === 'drain';
  const blocked = isDrain ? (explainBudgets(workload, evidence) ?? explainPinning(workload, view)) : undefined;
  if (blocked !== undefined) return blocked;

  const staying = workload.pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const reason = firstReason(staying.toSorted(newestFirst), view) ?? refusalOf(workload, view);
  if (reason === undefined) return undefined;
  const pod = staying.find(({ metadata }) => metadata.uid === reason.object.uid);
  // That the rollout has no room is said below, together with what takes the room.
  const obstacle = reason.id === 'rollout-no-room' && pod ? (pendingRule.find(pod, view, 'Pod') ?? reason) : reason;
  const cause = fromReason(obstacle, workload, view);
  if (obstacle.id === 'volume-taken') return explainTakenVolume(cause, workload, evidence);

  const needsPlace = reason.id === 'rollout-no-room' || (reason.id === 'refused-quota' && !isDrain);
  const waiting = needsPlace ? explainWaitingRollout(cause, workload) : undefined;
  return waiting ?? { ...cause, remedy: remedyOf(obstacle, workload) };
}

const newestFirst = (a: Pod, b: Pod): number =>
  (b.metadata.creationTimestamp ?? '').localeCompare(a.metadata.creationTimestamp ?? '');

function explainBudgets(workload: Workload, { view, targets }: TrialEvidence): TrialCause | undefined {
  const [budget, second] = workload.budgets;
  if (budget === undefined) return undefined;
  if (second !== undefined)
    return {
      id: 'budgets-overlap',
      sentence: message('Kubernetes evicts no pod that has more than one PodDisruptionBudget.'),
      more: message(
        'These all select the pods of {0}: {1}.',
        workload.ref.name,
        workload.budgets.map(({ metadata }) => metadata.name).join(', '),
      ),
      blamed: { object: refOf(second, 'PodDisruptionBudget'), field: ['spec', 'selector'] },
      remedy: remedy('keep-one-budget'),
    };

  const reason = budgetRule.find(budget, view, 'PodDisruptionBudget');
  if (reason === undefined) return undefined;
  const pods = budget.status?.expectedPods ?? 0;
  const { field, setting } = readBudget(budget, pods);
  // To let the only pod go would lose its requests.
  const isServer = targets.some(({ workloads }) => workloads.some((each) => isSameObject(each, workload.ref)));
  const needsReplica = pods === 1 && isServer && !workload.ownsData;
  return {
    id: reason.id,
    sentence: message('The PodDisruptionBudget {0} allowed no eviction.', budget.metadata.name),
    more:
      pods === 1
        ? message('With {0} and {1}, the only pod must stay ready.', setting, 'replicas: 1')
        : message('With {0}, each of the {1} pods must stay ready.', setting, pods),
    blamed: { object: reason.object, field: ['spec', field] },
    remedy: needsReplica ? secondReplica(workload, view, true) : remedy('set-budget', allowOne(budget, pods)),
  };
}

function refusalOf({ ref }: Workload, view: HealthView): Reason | undefined {
  if (ref.kind === 'StatefulSet' || ref.kind === 'DaemonSet') {
    const set = view.get(ref.kind, ref.namespace, ref.name);
    return set && refusedReason(set, ref.kind, view);
  }
  const deployment = ref.kind === 'Deployment' ? view.get(ref.kind, ref.namespace, ref.name) : undefined;
  const sets = deployment ? view.replicaSetsOf(deployment) : [];
  return sets.flatMap((set) => refusedReason(set, 'ReplicaSet', view) ?? [])[0];
}

/** Takes the words and the field of a reason. Its advice is left out, because no trial has tested it. */
function fromReason(reason: Reason, { ref }: Workload, view: HealthView): TrialCause {
  const { id, sentence, more, proof, object, fixes } = reason;
  const quota = fixes.flatMap((fix) => ('object' in fix && fix.object.kind === 'ResourceQuota' ? fix.object : []))[0];
  const opened = withBlamedField(
    { ...reason, writtenAs: ref, fixes: fixes.filter(({ kind }) => kind !== 'change') },
    view,
  );
  const blamed = quota ? { object: quota, field: ['spec', 'hard'] } : blamedFieldOf(opened);
  const field = blamed?.field.length
    ? message('See {0}.', quota ? 'spec.hard' : shortFieldName(blamed.field))
    : undefined;
  return {
    id,
    sentence:
      object.kind === 'Pod'
        ? message('A new pod could not start: {0}', sentence)
        : message('The API server refused a new pod.'),
    more: more && field ? message('{0} {1}', more, field) : (more ?? field),
    ...(proof && more === undefined && { proof }),
    blamed: blamed ?? { object: ref, field: [] },
    quoted: object.kind === 'Pod' ? object : undefined,
  };
}

/** A Deployment that stops no old pod before a new one is ready. With one replica, it must not. */
function explainWaitingRollout(obstacle: TrialCause, workload: Workload): TrialCause | undefined {
  const {
    ref,
    spec: { replicas = 1 },
  } = workload;
  const { rollingUpdate: { maxUnavailable = 0 } = {}, path } = strategyOf(workload);
  if (ref.kind !== 'Deployment' || replicas === 1 || resolveIntOrPercent(maxUnavailable, replicas, 'down') > 0)
    return undefined;
  const limit =
    typeof maxUnavailable === 'number'
      ? message('With {0}, no old pod stops before a new one is ready.', 'maxUnavailable: 0')
      : message(
          '{0} is {1} of {2} replicas, which is rounded down to 0. So no old pod stops before a new one is ready.',
          'maxUnavailable',
          maxUnavailable,
          replicas,
        );
  const obstacleName =
    obstacle.blamed.object.kind === 'ResourceQuota' ? 'ResourceQuota' : shortFieldName(obstacle.blamed.field);
  return {
    id: 'rollout-no-room',
    sentence: message('The new pod needed the place of an old pod, because of {0}.', obstacleName),
    more: limit,
    blamed: { object: ref, field: [...path, 'rollingUpdate', 'maxUnavailable'] },
    remedy: remedy('stop-one-first', workload),
  };
}

function explainTakenVolume(cause: TrialCause, workload: Workload, { targets }: TrialEvidence): TrialCause {
  const { type, path } = strategyOf(workload);
  const isServer = targets.some(({ workloads }) => workloads.some((each) => isSameObject(each, workload.ref)));
  const mayRecreate = workload.ref.kind === 'Deployment' && type !== 'Recreate' && workload.spec.replicas === 1;
  const more = message(
    'The old pod keeps the claim until the new one is ready, because the strategy is {0}.',
    type ?? '',
  );
  if (!mayRecreate)
    return {
      ...cause,
      more: message('Its claim allows only one node or pod at a time.'),
      remedy: workload.isDatabase ? undefined : remedy('share-data'),
    };
  return {
    ...cause,
    more,
    blamed: { object: workload.ref, field: [...path, 'type'] },
    // Recreate would lose a server's requests.
    remedy: isServer && !workload.isDatabase ? remedy('share-data') : remedy('recreate', workload),
  };
}

function remedyOf({ id, fixes }: Reason, workload: Workload): Remedy | undefined {
  const [changes = []] = fixes.flatMap((fix) => (fix.kind === 'change' ? [fix.changes] : []));
  switch (id) {
    case 'pending-anti-affinity':
    case 'pending-spread':
      return remedy('prefer-apart', workload, changes);
    case 'pending-port':
      return workload.pod.hostNetwork ? undefined : remedy('remove-host-port');
    case 'pending-cpu':
    case 'pending-memory':
      return remedy('request-less');
    case 'refused-quota':
      return remedy('raise-quota');
    default:
      return undefined;
  }
}
