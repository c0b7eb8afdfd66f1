import { addTo, jsonEqual, ownValue } from '../../../base/index.ts';
import { childSchema, type ListSchema, type ObjectSchema, type Schema } from '../schema/schema.ts';
import { isJsonObject, type JsonObject, setOwn } from '../json-object.ts';
import type { ThreeWays } from './merge-diff.ts';
import { createThreeWayStrategicMergePatch } from './strategic-merge-diff.ts';
import { applyStrategicMergePatch, patchDirective } from './strategic-merge-patch.ts';

/** An item of a stored list that neither the manifest nor the last applied one has. An apply keeps it. */
export interface ForeignItem {
  /** The path of its list, with the indexes of the manifest: spec.template.spec.containers[0].ports. */
  readonly field: string;
  /** The fields that name it: {name: http, port: 83}. */
  readonly label: string;
}

type Keeps = (item: ForeignItem) => boolean;

/** Three versions of a list. Undefined: that version lacks the field. */
type Lists = Readonly<Record<keyof ThreeWays, readonly JsonObject[] | undefined>>;

/** By merge key: the other field that identifies an item, and its default. */
const secondKeys: ReadonlyMap<string, readonly [key: string, fallback: string]> = new Map([
  ['port', ['protocol', 'TCP']],
  ['containerPort', ['protocol', 'TCP']],
  ['topologyKey', ['whenUnsatisfiable', '']],
]);

const versions = ['original', 'modified', 'current'] as const;

/**
 * Rewrites the input of a three-way strategic merge patch, so that the patch replaces each list that it would merge
 * wrongly. Those are the lists in which items share a merge key, as 53/TCP and 53/UDP do, and the lists with a foreign
 * item for which `keeps` returns false.
 */
export function withExactLists(ways: ThreeWays, schema: ObjectSchema, keeps: Keeps = () => true): ThreeWays {
  return rewriteObject(ways, schema, '', keeps);
}

function rewriteObject(ways: ThreeWays, schema: Schema, path: string, keeps: Keeps): ThreeWays {
  const result = { original: { ...ways.original }, modified: { ...ways.modified }, current: { ...ways.current } };
  for (const key of Object.keys({ ...ways.current, ...ways.modified })) {
    const field = childSchema(schema, key);
    const next = field && rewriteField(ways, key, field, path === '' ? key : `${path}.${key}`, keeps);
    if (next === undefined) continue;
    for (const version of versions)
      if (next[version] === undefined) delete result[version][key];
      else setOwn(result[version], key, next[version]);
  }
  return result;
}

/** Undefined: the field stays as it is. */
function rewriteField(ways: ThreeWays, key: string, schema: Schema, path: string, keeps: Keeps) {
  const [original, modified, current] = versions.map((version) => ownValue(ways[version], key));
  if (isJsonObject(modified) && isJsonObject(current)) {
    const inner = { original: isJsonObject(original) ? original : {}, modified, current };
    const next = rewriteObject(inner, schema, path, keeps);
    return isJsonObject(original) ? next : { ...next, original };
  }
  if (schema.type !== 'list' || schema.patchMergeKey === undefined) return undefined;
  const { patchMergeKey } = schema;
  const isList = (value: unknown): value is readonly JsonObject[] | undefined =>
    value === undefined ||
    (Array.isArray(value) && value.every((item) => isJsonObject(item) && isKey(item[patchMergeKey])));
  if (!isList(original) || !isList(modified) || !isList(current)) return undefined;
  const isDeleted = modified === undefined && original !== undefined;
  return isDeleted ? undefined : rewriteList({ original, modified, current }, schema, patchMergeKey, path, keeps);
}

const isKey = (value: unknown): boolean => typeof value === 'string' || typeof value === 'number';

function rewriteList(lists: Lists, schema: ListSchema, mergeKey: string, path: string, keeps: Keeps): Lists {
  const isAmbiguous = Object.values(lists).some(
    (list = []) => new Set(list.map((item) => item[mergeKey])).size < list.length,
  );
  const secondKey = isAmbiguous ? secondKeys.get(mergeKey) : undefined;
  const [original, modified, current] = [lists.original, lists.modified, lists.current].map((list = []) =>
    indexItems(list, mergeKey, secondKey),
  ) as [Items, Items, Items];
  const foreign = [...current].filter(([id]) => !modified.has(id) && !original.has(id)).map(([, item]) => item);
  const kept = foreign.filter((item) => keeps({ field: path, label: labelOf(item, mergeKey) }));
  const isReplaced = isAmbiguous || kept.length < foreign.length;

  for (const [index, [id, item]] of [...modified].entries()) {
    const stored = current.get(id);
    if (stored === undefined && !isReplaced) continue;
    const ways = { original: original.get(id) ?? {}, modified: item, current: stored ?? {} };
    const next = rewriteObject(ways, schema.items, `${path}[${index}]`, keeps);
    modified.set(id, isReplaced ? mergeItem(next, schema) : next.modified);
    current.set(id, next.current);
    if (original.has(id)) original.set(id, next.original);
  }

  if (!isReplaced)
    return {
      original: lists.original && [...original.values()],
      modified: lists.modified && [...modified.values()],
      current: lists.current && [...current.values()],
    };
  // A list that only the modified version has goes into the patch as it is.
  const merged = [...modified.values(), ...kept];
  const sent = lists.current === undefined ? merged : [...merged, { [patchDirective]: 'replace' }];
  return { original: undefined, modified: jsonEqual(merged, lists.current) ? undefined : sent, current: undefined };
}

type Items = Map<string, JsonObject>;

/** Gives each item an id. Items with equal keys, such as a variable that is set twice, are told apart by their order. */
function indexItems(list: readonly JsonObject[], mergeKey: string, secondKey?: readonly [string, string]): Items {
  const byKeys = new Map<string, JsonObject[]>();
  const items: Items = new Map();
  for (const item of list) {
    const keys = JSON.stringify([item[mergeKey], secondKey && (item[secondKey[0]] || secondKey[1])]);
    addTo(byKeys, keys, item);
    items.set(`${keys} ${byKeys.get(keys)?.length}`, item);
  }
  return items;
}

function mergeItem(ways: ThreeWays, { items }: ListSchema): JsonObject {
  const schema = items as ObjectSchema;
  return applyStrategicMergePatch(ways.current, createThreeWayStrategicMergePatch(ways, schema), schema);
}

function labelOf(item: JsonObject, mergeKey: string): string {
  const keys = new Set(['name', mergeKey, secondKeys.get(mergeKey)?.[0] ?? mergeKey]);
  return `{${[...keys].flatMap((key) => (isKey(item[key]) ? `${key}: ${item[key]}` : [])).join(', ')}}`;
}
