import { compareQuantities, isQuantity, parseQuantity, type Quantity } from '../../../kubernetes/api/index.ts';
import { compileJsonPath, fromJson, typeName } from '../../../formats/template/index.ts';
import { goText } from './go-text.ts';
import type { TableRow } from './table.ts';
import { relaxedJsonPath } from './relaxed-json-path.ts';

/** Go uses insertion sort for lists of up to this many items. */
const insertionSortMax = 12;

/** The error for values that can't be compared. */
export class UnsortableError extends Error {}

/**
 * Sorts items by a field of their objects, for --sort-by. Throws an Error with upstream's text.
 * Kubernetes: kubectl/pkg/cmd/get, SortObjects.
 */
export function sortObjects<T>(
  items: readonly T[],
  field: string,
  objectOf: (item: T) => unknown = (item) => item,
): readonly T[] {
  if (items.length === 0) return items;
  return sortByPath(items, relaxedJsonPath(field), objectOf, '*unstructured.Unstructured');
}

/**
 * Sorts the rows of a Table by a field of their objects. The rows must contain whole objects. Kubernetes: TableSorter.
 */
export function sortRows(rows: readonly TableRow[], field: string): readonly TableRow[] {
  if (rows.length <= 1) return rows;
  let path = field;
  try {
    path = relaxedJsonPath(field);
  } catch {
    // A text that is not a simple path may still be a template.
  }
  return sortByPath(rows, path, ({ object }) => object, '[][][]reflect.Value');
}

/** `container`: upstream's name for the type of the sorted items, for errors. */
function sortByPath<T>(
  items: readonly T[],
  path: string,
  objectOf: (item: T) => unknown,
  container: string,
): readonly T[] {
  const compiled = compileJsonPath(path, { allowMissingKeys: true });
  const keyed = items.map((item) => {
    const results = compiled.find(objectOf(item))[0] ?? [];
    return { item, key: results.length === 0 ? undefined : keyOf(results[0]) };
  });
  if (keyed.every(({ key }) => key === undefined))
    throw new Error(`couldn't find any field with path ${goText(path, '%q')} in the list of objects`);
  const subject = `Field ${path} in ${container}`;
  return sortLikeGo(keyed, ({ key: one }, { key: other }) => {
    if (one === undefined) return true;
    return other !== undefined && isLess(one, other, subject);
  }).map(({ item }) => item);
}

interface Key {
  readonly value: unknown;
  /** The quantity that a text such as 100m means. */
  readonly quantity: Quantity | undefined;
}

function keyOf(value: unknown): Key {
  const isNumeric = typeof value === 'string' && /^[-+.\d]/.test(value) && isQuantity(value);
  return { value, quantity: isNumeric ? parseQuantity(value) : undefined };
}

/**
 * Sorts short lists in exactly the same order as Go, even with objects that lack the field: Go treats each of them as
 * less than the other. In long lists equal objects keep their order; Go does not promise this.
 */
function sortLikeGo<T>(items: readonly T[], isBefore: (one: T, other: T) => boolean): readonly T[] {
  if (items.length > insertionSortMax)
    return items.toSorted((one, other) => {
      const isFirst = isBefore(one, other);
      return isFirst === isBefore(other, one) ? 0 : isFirst ? -1 : 1;
    });
  const sorted: T[] = [];
  for (const item of items) {
    let at = sorted.length;
    while (at > 0 && isBefore(item, sorted[at - 1] as T)) at--;
    sorted.splice(at, 0, item);
  }
  return sorted;
}

/** Compares two values: numbers and quantities by size, other texts by their characters. */
function isLess(one: Key, other: Key, subject: string): boolean {
  if (one.value === null || other.value === null) return one.value === null && other.value !== null;
  if (one.quantity !== undefined && other.quantity !== undefined)
    return compareQuantities(one.quantity, other.quantity) < 0;
  if (typeof one.value === 'number' && typeof other.value === 'number') return one.value < other.value;
  if (typeof one.value === 'string' && typeof other.value === 'string') return one.value < other.value;
  const isSortable = typeof one.value === 'number' || typeof one.value === 'string';
  const reason = isSortable ? 'unsortable interface: interface' : `unsortable type: ${typeName(fromJson(one.value))}`;
  throw new UnsortableError(`${subject} is an unsortable type: interface, err: ${reason}`);
}
