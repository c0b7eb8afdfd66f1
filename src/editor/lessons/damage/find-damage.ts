import type { LessonCheck } from '../check-table.ts';
import { allChecksOf, type LessonStep } from '../lesson.ts';
import { type InventoryItem, itemKey } from './inventory.ts';
import { type Selection, selects, withMakers } from './selection.ts';
import { type LessonContext, needsOfCheck, readStepEffects } from './step-effects.ts';

/** What a step needs, and somebody has deleted. */
export interface Damage {
  /** A namespace stands for all that was in it. */
  readonly deleted: readonly InventoryItem[];
  /** The ids of the checks, invariants and mistakes that look at these objects. Their advice would mislead. */
  readonly affectedChecks: readonly string[];
}

/** The objects that exist now, and those of the inventory that don't. */
export interface LabContents {
  readonly live: readonly InventoryItem[];
  readonly gone: readonly InventoryItem[];
}

/** Finds the deleted objects that an open step needs. Those that it removes or makes itself are no damage. */
export function findDamage(step: LessonStep, context: LessonContext, { live, gone }: LabContents): Damage | undefined {
  const { needs, makes, removes, manifests } = readStepEffects(step, context);
  const isOwnNamespace = (item: InventoryItem): boolean => isNamespaceOf(item, context.lesson);
  const expected = withContents(
    [...selectAll(makes, gone, context), ...selectAll(removes, [...live, ...gone], context)],
    gone,
  );
  const lab = { live: [...live, ...manifests], gone: gone.filter((item) => !expected.includes(item)) };
  const findLost = (wanted: readonly Selection[]): readonly InventoryItem[] => {
    const needed = followNeeds(wanted, lab);
    return lab.gone.filter((item) => needed.has(item) || isOwnNamespace(item));
  };

  const lost = findLost(needs);
  if (lost.length === 0) return undefined;
  const affected = allChecksOf(step).filter(
    (check) => findLost(forbidsDeletion(check, step) ? [] : needsOfCheck(check, context)).length > 0,
  );
  return {
    deleted: lost.filter((item) => !lost.some((other) => isNamespaceOf(other, item))),
    affectedChecks: affected.map(({ id }) => id),
  };
}

/** The text of such an invariant was written for the deletion, and may know a shorter way back. */
const forbidsDeletion = (check: LessonCheck, { invariants }: LessonStep): boolean =>
  invariants.includes(check) &&
  check.kind === 'object' &&
  check.equals.size + check.has.length + check.atMost.size === 0;

/** The inventory after a finished step: with what it has used or made, and without what it has removed. */
export function itemsAfterStep(
  items: readonly InventoryItem[],
  step: LessonStep,
  context: LessonContext,
  { live, gone }: LabContents,
): readonly InventoryItem[] {
  const { needs, makes, removes } = readStepEffects(step, context);
  const isMade = (item: InventoryItem): boolean => makes.some((made) => made.names && selects(made, item));
  const removed = withContents(selectAll(removes, gone, context), gone).filter((item) => !isMade(item));
  // Docker pulls any other image again.
  const used = [...followNeeds([...needs, ...makes], { live, gone: [] })].filter((item) => !item.image || isMade(item));
  const all = [...items.filter((item) => !removed.includes(item)), ...used];
  return [...new Map(all.map((item) => [itemKey(item), item])).values()];
}

/** The selected objects, and all that these need in turn. */
function followNeeds(wanted: readonly Selection[], { live, gone }: LabContents): ReadonlySet<InventoryItem> {
  const all = [...live, ...gone];
  const needed = new Set<InventoryItem>();
  const add = (selection: Selection): void => {
    if (selection.names === undefined && !selection.labelSelector) return;
    for (const one of withMakers(selection)) {
      // While another object has the labels, the deleted one may have been an earlier try.
      const isServed = one.names === undefined && live.some((item) => selects(one, item));
      for (const item of isServed ? live : all) if (selects(one, item)) needed.add(item);
    }
  };

  for (const selection of wanted) add(selection);
  for (const item of needed) {
    add({ kinds: ['Pod'], namespace: item.namespace, labelSelector: item.podSelector });
    const key = itemKey(item);
    for (const other of all)
      if (item.uses.includes(itemKey(other)) || other.usedBy.includes(key) || isNamespaceOf(other, item))
        needed.add(other);
  }
  return needed;
}

/** A selection of everything spares the lesson's own namespace. */
const selectAll = (
  selections: readonly Selection[],
  items: readonly InventoryItem[],
  { lesson }: LessonContext,
): readonly InventoryItem[] =>
  items.filter((item) => selections.some((one) => selects(one, item) && (one.kinds || !isNamespaceOf(item, lesson))));

const withContents = (some: readonly InventoryItem[], all: readonly InventoryItem[]): readonly InventoryItem[] =>
  all.filter((item) => some.some((one) => one === item || isNamespaceOf(one, item)));

/** True if the first object is the namespace of the second. */
export const isNamespaceOf = ({ kind, name }: InventoryItem, inner: Pick<InventoryItem, 'namespace'>): boolean =>
  kind === 'Namespace' && name === inner.namespace;
