import type { Message } from '../../base/index.ts';
import { type ApplyPlan, isChange, type PlanItem, type Step } from './plan.ts';
import {
  concernOfAddOn,
  concernOfConflicts,
  concernOfDuplicates,
  concernOfNamespaces,
  concernOfOutages,
  type PlanConcern,
} from './plan-wording.ts';

/** A concern of a plan, with what the editor and the command line need to ask about it. */
export interface ListedConcern<Item extends PlanItem> extends PlanConcern {
  /** The flag of `drydock run` that agrees to it. */
  readonly flag: string;
  /** The manifest to look at. */
  readonly step?: Step<Item> | undefined;
  /** It only creates something more. */
  readonly isHarmless?: true;
}

/** How a caller names the manifests of its plan. */
export interface StepNames<Item extends PlanItem> {
  nameOf(step: Step<Item>): string;
  /** Such as: web.yaml, line 3 */
  placeOf(step: Step<Item>): Promise<Message>;
}

/** All that the user has to agree to, apart from refusals. The gravest comes first. */
export async function listConcerns<Item extends PlanItem>(
  plan: ApplyPlan<Item>,
  { nameOf, placeOf }: StepNames<Item>,
): Promise<readonly ListedConcern<Item>[]> {
  const duplicates = plan.duplicates.map(async (step) => ({ name: nameOf(step), place: await placeOf(step) }));
  // With a refusal, the outages depend on the answer, so its question names them.
  const outages = plan.steps.some(({ type }) => type === 'refused') ? [] : plan.outages;
  const listed = (concern: PlanConcern | undefined, more: Omit<ListedConcern<Item>, keyof PlanConcern>) =>
    concern === undefined ? [] : [{ ...concern, ...more }];
  return [
    ...listed(concernOfDuplicates(await Promise.all(duplicates)), { flag: '--yes', step: plan.duplicates[0] }),
    ...listed(concernOfOutages(outages), { flag: '--yes', step: stepBehindOutage(plan) }),
    ...listed(concernOfConflicts(plan, nameOf), { flag: '--force-conflicts' }),
    ...plan.addOns.flatMap((addOn) => listed(concernOfAddOn(addOn), { flag: '--yes', isHarmless: true })),
    ...listed(concernOfNamespaces(plan.newNamespaces), { flag: '--create-namespace', isHarmless: true }),
  ];
}

/** The Service of the first outage if it changes, or else a workload that does. */
function stepBehindOutage<Item extends PlanItem>({ outages, steps }: ApplyPlan<Item>): Step<Item> | undefined {
  const changed = steps.filter(isChange);
  return (
    changed.find(({ ref }) => ref.kind === 'Service' && ref.name === outages[0]?.service.name) ??
    changed.find(({ ref }) => ref.apiVersion === 'apps/v1') ??
    changed[0] ??
    steps[0]
  );
}
