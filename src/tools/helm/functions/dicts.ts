import { ownValue } from '../../../base/index.ts';
import {
  type GoMap,
  type GoValue,
  goFunction,
  isTrue,
  sortedKeys,
  typeName,
  typeOf,
  withType,
} from '../../../formats/template/index.ts';
import type { Values } from '../chart/chart.ts';
import { isTable, put } from '../chart/tables.ts';
import { toText } from './convert.ts';
import { type Functions, textList } from './go-types.ts';
import { type Spend, spendOnAll } from '../chart/work-limit.ts';
import { plainTable, valuesObject } from './values-object.ts';

/** The functions of maps. `set`, `unset` and the merges change their first argument. */
export function dictFunctions(spend: Spend): Functions {
  const keysOf = (map: GoMap) => {
    const keys = sortedKeys(map);
    spend(keys.length * 8);
    return keys;
  };
  const only = (map: GoMap, keys: readonly string[]) =>
    Object.fromEntries(keys.filter((key) => Object.hasOwn(map, key)).map((key) => [key, map[key]]));
  const merge = (overwrites: boolean) =>
    goFunction(['map', '...map'], (target, ...sources) => {
      for (const source of sources) mergeInto(target, source, overwrites, spend);
      return plainTable(target);
    });
  return {
    dict: goFunction(['...any'], (...items) => {
      const table: Values = {};
      for (let at = 0; at < items.length; at += 2)
        put(table, toText(items[at]), at + 1 < items.length ? items[at + 1] : '');
      return table;
    }),
    get: goFunction(['map', 'string'], (map, key) => (Object.hasOwn(map, key) ? map[key] : '')),
    set: goFunction(['map', 'string', 'any'], (map, key, value) => {
      put(map, key, value);
      return plainTable(map);
    }),
    unset: goFunction(['map', 'string'], (map, key) => {
      delete (map as Values)[key];
      return plainTable(map);
    }),
    hasKey: goFunction(['map', 'string'], Object.hasOwn),
    pluck: goFunction(['string', '...map'], (key, ...maps) =>
      maps.filter((map) => Object.hasOwn(map, key)).map((map) => map[key]),
    ),
    keys: goFunction(['...map'], (...maps) => textList(maps.flatMap(keysOf))),
    values: goFunction(['map'], (map) => keysOf(map).map((key) => map[key])),
    pick: goFunction(['map', '...string'], (map, ...keys) => only(map, keys)),
    omit: goFunction(['map', '...string'], (map, ...keys) =>
      only(
        map,
        keysOf(map).filter((key) => !keys.includes(key)),
      ),
    ),
    merge: merge(false),
    mergeOverwrite: merge(true),
    deepCopy: goFunction(['any'], (value) => {
      if (value === null) throw new Error('reflect: call of reflect.Value.Type on zero Value');
      spendOnAll(value, spend);
      return deepCopy(value);
    }),
    dig: goFunction(['...any'], (...args) => {
      if (args.length < 3) throw new Error('dig needs at least three arguments');
      let at: GoValue = asType(args.at(-1), 'map[string]interface {}');
      for (const key of args.slice(0, -2).map((arg) => asType(arg, 'string') as string)) {
        at = ownValue(asType(at, 'map[string]interface {}') as GoMap, key);
        if (at === undefined) return args.at(-2);
      }
      return at;
    }),
  };
}

function asType(value: GoValue, type: string): GoValue {
  if (typeName(value) === type) return value;
  throw new Error(`interface conversion: interface {} is ${value === null ? 'nil' : typeName(value)}, not ${type}`);
}

/** Without `overwrites`, only what is missing or empty is set: also a false, a 0 and a "". Go: mergo. */
function mergeInto(target: Values, source: GoMap, overwrites: boolean, spend: Spend): void {
  for (const [key, value] of Object.entries(source)) {
    spend(4);
    const old = ownValue(target, key);
    if (isTable(old) && isTable(value) && !typeOf(old)?.isNil) mergeInto(old, value, overwrites, spend);
    else if (overwrites || (value !== null && !isTrue(old))) put(target, key, value);
  }
}

function deepCopy(value: GoValue): GoValue {
  if (!Array.isArray(value) && !isTable(value)) return value;
  const type = typeOf(value);
  const copy = isTable(value)
    ? Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, deepCopy(inner)]))
    : value.map(deepCopy);
  if (type?.methods?.AsMap !== undefined) return valuesObject(copy as Values);
  return type === undefined ? copy : withType(copy, type);
}
