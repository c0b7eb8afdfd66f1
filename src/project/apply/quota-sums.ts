import { addTo, message } from '../../base/index.ts';
import {
  addAmounts,
  type Amounts,
  amountsOf,
  inScope,
  maskAmounts,
  newStatusError,
  quotaEvaluatorOf,
  type ResourceQuota,
  resourceRefs,
  subtractAmounts,
} from '../../kubernetes/api/index.ts';
import { isChange, type PlanItem, type Step } from './plan.ts';
import { type ApplyCluster, readUnseen } from './send/apply-cluster.ts';

/** Refuses the objects that fit into a quota alone, but not after the earlier ones of the set. */
export async function withQuotaSums<Item extends PlanItem>(
  cluster: ApplyCluster,
  steps: readonly Step<Item>[],
): Promise<readonly Step<Item>[]> {
  const byNamespace = new Map<string, Step<Item>[]>();
  for (const step of steps)
    if (step.type === 'accepted' && isChange(step) && step.ref.namespace) addTo(byNamespace, step.ref.namespace, step);

  const refusals = new Map<Step<Item>, Step<Item>>();
  for (const [namespace, changes] of byNamespace) {
    // A quota that the set changes may have room afterwards.
    const changed = changes.flatMap(({ ref }) => (ref.kind === 'ResourceQuota' ? ref.name : []));
    const quotas = changes.length > 1 ? await listQuotas(cluster, namespace) : [];
    for (const quota of quotas.filter(({ metadata }) => !changed.includes(metadata.name))) {
      const left = changes.filter((step) => !refusals.has(step));
      for (const [step, name] of findExcess(quota, left, cluster.clock.nowMs())) {
        const error = newStatusError(403, 'Forbidden', `exceeded quota: ${quota.metadata.name}, requested: ${name}`);
        const clash = message(
          'The objects before it leave too little {0} in the quota {1}.',
          name,
          quota.metadata.name,
        );
        refusals.set(step, { item: step.item, ref: step.ref, type: 'refused', error, clash });
      }
    }
  }
  return steps.map((step) => refusals.get(step) ?? step);
}

/** The user may not be allowed to see them. */
const listQuotas = (cluster: ApplyCluster, namespace: string): Promise<readonly ResourceQuota[]> =>
  readUnseen<{ readonly items: readonly ResourceQuota[] }>(cluster, resourceRefs.ResourceQuota, { namespace }).then(
    ({ items }) => items,
    () => [],
  );

/** The steps that exceed the quota, each with the name of the amount. */
function findExcess<Own extends Step>(quota: ResourceQuota, steps: readonly Own[], nowMs: number): Map<Own, string> {
  const hard = amountsOf(quota.status?.hard);
  const excess = new Map<Own, string>();
  let used = amountsOf(quota.status?.used);
  for (const step of steps) {
    const cost = maskAmounts(costOf(step, quota, nowMs), hard.keys());
    const sum = addAmounts(used, cost);
    const isOver = (name: string): boolean => (sum.get(name)?.nanos ?? 0n) > (hard.get(name)?.nanos ?? 0n);
    const [name] = [...cost].find(([each, { nanos }]) => nanos > 0n && isOver(each)) ?? [];
    if (name === undefined) used = sum;
    else excess.set(step, name);
  }
  return excess;
}

function costOf(step: Step, quota: ResourceQuota, nowMs: number): Amounts {
  if (step.type !== 'accepted') return new Map();
  const { before, object } = step.sent;
  const evaluator = quotaEvaluatorOf(step.target.resource.group, step.target.resource.resource);
  if (evaluator === undefined || !inScope(evaluator, quota, object)) return new Map();
  const usage = evaluator.usage(object, nowMs);
  return before === undefined ? usage : subtractAmounts(usage, evaluator.usage(before, nowMs));
}
