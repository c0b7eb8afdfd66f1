import { parseLabelSelector } from '../../../kubernetes/api/index.ts';
import type { LessonResource } from '../lesson-check.ts';
import { type InventoryItem, podMakers } from './inventory.ts';

/** A kind, with the names by which checks and commands call it. */
export interface NamedKind {
  readonly kind: string;
  readonly resource: string;
  readonly namespaced: boolean;
  readonly shortNames?: readonly string[] | undefined;
}

/** The objects that a check or a command is about. A field that is left out allows everything. */
export interface Selection {
  readonly kinds?: readonly string[] | undefined;
  readonly exceptKind?: string;
  readonly namespace?: string | undefined;
  readonly names?: readonly string[] | undefined;
  readonly labelSelector?: string | undefined;
}

/** True if an object belongs to a selection. */
export function selects(
  { kinds, exceptKind, namespace, names, labelSelector }: Selection,
  item: InventoryItem,
): boolean {
  if (kinds?.includes(item.kind) === false || item.kind === exceptKind) return false;
  if (namespace !== undefined && (item.namespace ?? namespace) !== namespace) return false;
  if (names?.some((name) => isCalled(item, name)) === false) return false;
  try {
    return labelSelector === undefined || parseLabelSelector(labelSelector).matches(item.labels);
  } catch {
    return false; // it has a value that the learner has not chosen yet
  }
}

const isCalled = ({ name, image }: InventoryItem, word: string): boolean =>
  word === name || word === image || `${word}:latest` === image;

/** Converts a resource of lesson.yaml. Nothing in a second cluster is selected. */
export function toSelection(wanted: LessonResource, namespace: string, all: readonly NamedKind[]): Selection {
  const { name, labelSelector, inSecondCluster } = wanted;
  const kinds = all.filter(({ resource }) => resource === wanted.resource && !inSecondCluster).map(({ kind }) => kind);
  return { kinds, namespace, names: name === undefined ? undefined : [name], labelSelector };
}

/** Who needs pods or ReplicaSets also needs what makes them. */
export function withMakers(selection: Selection): readonly Selection[] {
  const { kinds = [], names } = selection;
  if (!kinds.includes('Pod') && !kinds.includes('ReplicaSet')) return [selection];
  if (names === undefined) return [{ ...selection, kinds: podMakers }];
  const sets = names.flatMap((name) => /^(.+)-\d+$/.exec(name)?.[1] ?? []);
  return [selection, { ...selection, kinds: ['StatefulSet'], names: sets }];
}
