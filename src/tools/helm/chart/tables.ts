import { ownValue } from '../../../base/index.ts';
import { GoInteger, type GoValue, mapOf } from '../../../formats/template/index.ts';
import type { Values } from './chart.ts';

/** True for a map of values, which Helm calls a table. */
export function isTable(value: GoValue): value is Values {
  return value !== undefined && mapOf(value) === value;
}

/** Sets a key that a user chose. `__proto__` is a key like any other. */
export function put(table: Values, key: string, value: GoValue): void {
  if (key !== '__proto__') table[key] = value;
  else Object.defineProperty(table, key, { value, enumerable: true, writable: true, configurable: true });
}

/** A copy with the same tables and lists, in which `change` has replaced all other values. */
function mapLeaves(value: GoValue, change: (leaf: GoValue) => GoValue): GoValue {
  if (Array.isArray(value)) return value.map((item) => mapLeaves(item, change));
  if (!isTable(value)) return change(value);
  const copy: Values = {};
  for (const key of Object.keys(value)) put(copy, key, mapLeaves(value[key], change));
  return copy;
}

/** A copy that shares no table or list with the original. */
export function copyValues(values: Values): Values {
  return mapLeaves(values, (leaf) => leaf) as Values;
}

/** A copy in which all numbers are JavaScript's, as after a trip through JSON. */
export function toPlain<T extends GoValue>(value: T): T {
  return mapLeaves(value, (leaf) =>
    typeof leaf === 'bigint' ? Number(leaf) : leaf instanceof GoInteger ? Number(leaf.value) : leaf,
  ) as T;
}

/** The value at a path such as `image.tag`. */
export function valueAt(values: Values, path: string): GoValue {
  return path.split('.').reduce<GoValue>((at, key) => (isTable(at) ? ownValue(at, key) : undefined), values);
}

/** Lays one table over another, as `-f` does. Changes neither. Helm: loader, MergeMaps. */
export function mergeValues(below: Values, above: Values): Values {
  const merged = { ...below };
  for (const [key, value] of Object.entries(above)) {
    const old = ownValue(merged, key);
    put(merged, key, isTable(value) && isTable(old) ? mergeValues(old, value) : value);
  }
  return merged;
}
