import { jsonEqual } from '../../base/index.ts';
import { refKey } from '../../kubernetes/api/index.ts';
import { dryRunAll } from './dry-run-all.ts';
import { findOutages } from './outages.ts';
import type { ApplyPlan, PlanItem, PlanOptions, Step } from './plan.ts';
import { findRemedy } from './remedies.ts';
import type { ApplyCluster } from './send/apply-cluster.ts';

/** Finds out what an apply of the manifests would do. It changes nothing, and a mistake in a manifest is a step. */
export async function planApply<Item extends PlanItem>(
  cluster: ApplyCluster,
  items: readonly Item[],
  options: PlanOptions = {},
): Promise<ApplyPlan<Item>> {
  const { steps: tried, newNamespaces, addOns } = await dryRunAll(cluster, items, options);

  const wantsRemedy = ({ item }: Step): boolean => !options.keepsRefusals && item.serverSideManager === undefined;
  const steps: Step<Item>[] = [];
  for (const step of tried)
    steps.push(
      step.type === 'refused' && wantsRemedy(step)
        ? { ...step, remedy: await findRemedy(cluster, step, options) }
        : step,
    );

  const refused = steps.filter((step) => step.type === 'refused');
  const admitted = steps.filter(({ type }) => type === 'accepted' || type === 'dependent');
  // With another refusal left, a remedy would end in a partial apply too.
  const isCurable = refused.length > 0 && refused.every(({ remedy }) => remedy && remedy.type !== 'blocked');
  return {
    steps,
    newNamespaces,
    addOns,
    duplicates: duplicatesAmong(admitted),
    outages: await findOutages(cluster, admitted, options),
    afterRemedies: isCurable ? { outages: await findOutages(cluster, [...admitted, ...refused], options) } : undefined,
  };
}

/** Equal copies do no harm. Files of one folder often repeat their Namespace. */
function duplicatesAmong<Item extends PlanItem>(steps: readonly Step<Item>[]): readonly Step<Item>[] {
  const first = new Map<string, Step<Item>>();
  const last = new Map<string, Step<Item>>();
  for (const step of steps.filter(({ ref }) => ref.name !== '')) {
    const key = refKey(step.ref);
    const earlier = first.get(key);
    if (earlier === undefined) first.set(key, step);
    else if (last.has(key) || !jsonEqual(earlier.item.body, step.item.body)) last.set(key, step);
  }
  return [...last.values()];
}
