// Workloads that had no pod left.
import { message } from '../../base/index.ts';
import { isSameObject } from '../../formats/messages/index.ts';
import {
  type PodAffinityTerm,
  selectorOf,
  type PodDisruptionBudget,
  requiredNodeAffinity,
  resolveIntOrPercent,
} from '../../kubernetes/api/index.ts';
import type { ManifestField } from '../reason.ts';
import { type HealthView, refOf } from '../viewed-objects.ts';
import { disturbedIn, holdsAt, type TrialEvidence } from './evidence.ts';
import { type AddedObject, type BudgetChange, type Remedy, remedy } from './remedies.ts';
import type { TrialCause } from './trial-cause.ts';
import { strategyOf, type Workload } from './workload.ts';

/** All pods were stopping or gone before a new one was ready. */
export function explainLackOfPods(workload: Workload, evidence: TrialEvidence): TrialCause | undefined {
  const { record, view } = evidence;
  const own = record.pods.filter((pod) => isSameObject(pod.workload, workload.ref));
  const count = workload.spec.replicas ?? own.filter((pod) => holdsAt(pod, 'created', [], 0)).length;
  const disturbed = disturbedIn(record);
  if (disturbed !== undefined)
    return record.key.kind === 'rollout' && isSameObject(disturbed, workload.ref)
      ? explainRollout(workload, count, view)
      : undefined;

  const pinned = explainPinning(workload, view);
  if (pinned !== undefined) return pinned;
  if (count === 1) return explainOneReplica(workload, view, true);
  const sentence = message('All pods were evicted before a new one was ready.');
  const [budget] = workload.budgets;
  if (budget === undefined)
    return {
      id: 'no-budget',
      sentence,
      more: message(
        'No PodDisruptionBudget selects the pods of {0}, so a drain takes all that share a node at once.',
        workload.ref.name,
      ),
      blamed: { object: workload.ref, field: [] },
      remedy: remedy('add-budget', newBudget(workload, view)),
    };
  const { field, setting, allowed } = readBudget(budget, count);
  if (allowed < count) return undefined;
  return {
    id: 'budget-allows-all',
    sentence,
    more: message('The PodDisruptionBudget {0} allows that, with {1}.', budget.metadata.name, setting),
    blamed: { object: refOf(budget, 'PodDisruptionBudget'), field: ['spec', field] },
    remedy: remedy('set-budget', allowOne(budget, count)),
  };
}

/** A budget's field, and how many of so many ready pods it lets a drain evict. */
export function readBudget({ spec }: PodDisruptionBudget, pods: number): BudgetReading {
  const field = spec?.maxUnavailable === undefined ? 'minAvailable' : 'maxUnavailable';
  const value = spec?.[field] ?? 0;
  const count = resolveIntOrPercent(value, pods, 'up');
  return { field, setting: `${field}: ${value}`, allowed: field === 'minAvailable' ? pods - count : count };
}

interface BudgetReading extends Pick<BudgetChange, 'field'> {
  readonly setting: string;
  readonly allowed: number;
}

/** Lets a budget allow one eviction, in the field that it has. */
export function allowOne(budget: PodDisruptionBudget, pods: number): BudgetChange {
  const { field } = readBudget(budget, pods);
  return { budget, field, value: field === 'minAvailable' ? pods - 1 : 1 };
}

/** Undefined for a database, and for what has no replicas. */
export function secondReplica(workload: Workload, view: HealthView, isDrain: boolean): Remedy | undefined {
  if (workload.isDatabase || workload.spec.replicas === undefined) return undefined;
  if (workload.ownsData) return remedy('share-data');
  const [budget] = workload.budgets;
  if (!isDrain) return remedy('add-replica', workload);
  if (budget === undefined) return remedy('add-replica', workload, newBudget(workload, view));
  return remedy('add-replica', workload, readBudget(budget, 2).allowed === 1 ? undefined : allowOne(budget, 2));
}

/** Pods that may run on only one node, so that they can't be replaced while it is drained. */
export function explainPinning(workload: Workload, view: HealthView): TrialCause | undefined {
  const { ref, podPath, budgets, spec } = workload;
  const field = findPin(workload, view);
  if (field === undefined) return undefined;
  const pin = message('The {0} of {1} keeps its pods on one node.', field.at(-1) ?? '', ref.name);
  const lacksBudget = budgets.length === 0 && (spec.replicas ?? 1) > 1;
  return {
    id: 'one-node',
    sentence: message('While their node was drained, no other node could take the pods.'),
    more: lacksBudget ? message('{0} {1}', message('No PodDisruptionBudget holds them back.'), pin) : pin,
    blamed: { object: ref, field: [...podPath, ...field] },
    remedy: remedy('allow-other-nodes'),
  };
}

function findPin({ pod, pods }: Workload, view: HealthView): readonly string[] | undefined {
  if (pod.nodeName) return ['nodeName'];
  const matches = requiredNodeAffinity({ spec: pod });
  if (matches !== undefined && [...(view.list('Node') ?? [])].filter((node) => matches(node)).length === 1)
    return pod.nodeSelector ? ['nodeSelector'] : ['affinity', 'nodeAffinity'];
  const isOwn = ({ labelSelector, topologyKey }: PodAffinityTerm): boolean =>
    topologyKey === 'kubernetes.io/hostname' && selectorOf(labelSelector).matches(pods[0]?.metadata.labels);
  const terms = pod.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return terms?.some(isOwn) ? ['affinity', 'podAffinity'] : undefined;
}

function explainRollout(workload: Workload, count: number, view: HealthView): TrialCause | undefined {
  const { ref, ownsData, isDatabase } = workload;
  const { type, rollingUpdate, path } = strategyOf(workload);
  if (ref.kind === 'StatefulSet' && count === 1) return explainOneReplica(workload, view, false);
  const sentence =
    count === 1
      ? message('The only pod stopped before a new one was ready.')
      : message('All pods stopped before a new one was ready.');
  // An old and a new pod can't share the data.
  const instead = isDatabase ? undefined : remedy('share-data');
  if (type === 'Recreate')
    return {
      id: 'recreate',
      sentence,
      more: message('The strategy Recreate of {0} starts new pods only when all old ones are gone.', ref.name),
      blamed: { object: ref, field: [...path, 'type'] },
      remedy: ownsData ? instead : remedy('roll-gradually', workload),
    };

  const limit = rollingUpdate?.maxUnavailable ?? 0;
  const unavailable = resolveIntOrPercent(limit, count, ref.kind === 'DaemonSet' ? 'up' : 'down');
  // If both limits come to 0, one pod may be missing.
  const hasSurge = resolveIntOrPercent(rollingUpdate?.maxSurge ?? 0, count, 'up') > 0;
  if (Math.max(unavailable, hasSurge ? 0 : 1) < count) return undefined;
  const field = unavailable < count ? 'maxSurge' : 'maxUnavailable';
  return {
    id: 'all-unavailable',
    sentence,
    more: message(
      'With {0}, a rollout of {1} may stop all pods at once.',
      `${field}: ${rollingUpdate?.[field] ?? 0}`,
      ref.name,
    ),
    blamed: { object: ref, field: [...path, 'rollingUpdate', field] },
    remedy: ownsData && count === 1 ? instead : remedy('limit-unavailable', workload, count),
  };
}

function explainOneReplica(workload: Workload, view: HealthView, isDrain: boolean): TrialCause | undefined {
  const { ref, autoscaler, spec } = workload;
  if (spec.replicas === undefined) return undefined;
  const blamed: ManifestField = autoscaler
    ? { object: refOf(autoscaler, 'HorizontalPodAutoscaler'), field: ['spec', 'minReplicas'] }
    : { object: ref, field: ['spec', 'replicas'] };
  return {
    id: 'one-replica',
    sentence: isDrain
      ? message('The only pod was evicted before a new one was ready.')
      : message('The only pod stopped before a new one was ready.'),
    more: message('With {0}, {1} has no other pod that could answer.', `${blamed.field[1]}: 1`, ref.name),
    blamed,
    remedy: secondReplica(workload, view, isDrain),
  };
}

function newBudget({ ref }: Workload, view: HealthView): AddedObject {
  const nameSuffix = view.get('PodDisruptionBudget', ref.namespace, ref.name) ? '-pods' : '';
  const spec = { maxUnavailable: 1 };
  return { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', beside: ref, nameSuffix, spec, hasSelector: true };
}
