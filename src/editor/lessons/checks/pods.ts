import { isPodReady, type Pod, podStatusText } from '../../../kubernetes/api/index.ts';
import { numberAt, selectorAt, workloadAt } from './shared/check-fields.ts';
import type { CheckKind, Goal, StepContext } from './shared/check-kind.ts';
import { missing, notThere, passed } from './shared/check-result.ts';
import { type ClusterView, objectsOf, podKind, podsOf, podsWith } from './shared/cluster-view.ts';
import type { BaseCheck, CheckResult, LessonNumber, LessonResource } from '../lesson-check.ts';
import { slot } from '../match-command.ts';
import type { Place } from '../place.ts';
import { belongsTo, evaluateReplicas, evaluateRollout, updatedAt, workloadKinds } from './shared/workload-pods.ts';

/**
 * Exactly this many pods with the label are ready. replaced: also, all pods from the start of the step must be gone;
 * ready is then optional. none: there must be no pod with the label.
 */
export interface PodsCheck extends BaseCheck {
  readonly labelSelector: string;
  readonly ready: LessonNumber | undefined;
  readonly replaced: boolean;
  readonly none: boolean;
  /** Only the pods that it controls count. */
  readonly workload?: LessonResource;
  /** The workload has no pod of an earlier template. */
  readonly isUpdated?: true;
  /** Only the pods on this node count. */
  readonly node: string | undefined;
}

export const podsCheck: CheckKind<PodsCheck> = {
  fields: ['ready', 'replaced', 'none', 'node'],
  parse: (place) => podsGoal(place, selectorAt(place.at('pods'))),
  shorthands: {
    podsOf: {
      fields: ['ready', 'replaced', 'node', 'updated'],
      parse: (place) => ({ ...podsGoal(place, ''), workload: workloadAt(place.at('podsOf')), ...updatedAt(place) }),
    },
  },
  watch: ({ workload }) => [...workloadKinds(workload), podKind],
  target: ({ workload }) => workload,
  work: podsOnAnyNode,
  slotReader: (check) =>
    check.ready === slot && !check.labelSelector.includes(slot)
      ? (view) => [String(podsOnAnyNode(check, view).filter(({ metadata }) => !metadata.deletionTimestamp).length)]
      : undefined,
  baseline: (check, view) => (check.replaced ? countedPods(check, view).map(({ metadata }) => metadata.uid) : []),
  needs: ({ labelSelector, none }) => (none ? [] : [podsWith(labelSelector)]),
  removes: ({ labelSelector, none, replaced, workload }) =>
    (none || replaced) && !workload ? [podsWith(labelSelector)] : [],
  evaluate(check, view, context) {
    const result = evaluatePods(check, view, context);
    return result.passed ? evaluateRollout(check, view) : result;
  },
};

function podsGoal(place: Place, labelSelector: string): Goal<PodsCheck> {
  return {
    labelSelector,
    ready: place.has('ready') ? numberAt(place.at('ready')) : undefined,
    replaced: place.at('replaced').flag(),
    none: place.at('none').flag(),
    node: place.at('node').optionalText(),
  };
}

function evaluatePods(check: PodsCheck, view: ClusterView, { seen }: StepContext): CheckResult {
  const { workload, namespace } = check;
  if (workload && objectsOf(view, workload, namespace).length === 0) return notThere(workload, namespace);
  const pods = countedPods(check, view);
  if (check.none) return pods.length === 0 ? passed : stillThere(pods);
  const alive = pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const remaining = alive.filter(({ metadata }) => seen.includes(metadata.uid));
  if (check.replaced && remaining.length > 0) return stillThere(remaining);
  if (check.replaced && seen.length === 0) return missing('No pod has been replaced yet.');
  if (check.ready === undefined) return passed;
  const ready = alive.filter(isPodReady).length;
  if (ready === Number(check.ready)) return check.node === undefined ? evaluateReplicas(check, view, ready) : passed;
  const waiting = alive.find((pod) => !isPodReady(pod));
  if (waiting === undefined)
    return missing('The number of ready pods is {0}, but the goal is {1}.', ready, check.ready);
  const { name } = waiting.metadata;
  return missing(
    'The number of ready pods is {0}, not {1}. The pod {2} has the status {3}.',
    ready,
    check.ready,
    name,
    podStatusText(waiting),
  );
}

function stillThere(pods: readonly Pod[]): CheckResult {
  const names = pods.map(({ metadata }) => metadata.name).join(', ');
  return pods.length === 1
    ? missing('The pod {0} is still there.', names)
    : missing('The pods {0} are still there.', names);
}

function countedPods(check: PodsCheck, view: ClusterView): readonly Pod[] {
  return podsOnAnyNode(check, view).filter(({ spec }) => check.node === undefined || spec.nodeName === check.node);
}

function podsOnAnyNode({ namespace, labelSelector, workload }: PodsCheck, view: ClusterView): readonly Pod[] {
  return podsOf(view, namespace, labelSelector).filter((pod) => !workload || belongsTo(pod, workload, view));
}
