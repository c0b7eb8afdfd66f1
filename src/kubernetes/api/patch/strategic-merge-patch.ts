import { jsonEqual, ownValue } from '../../../base/index.ts';
import { newStatusError } from '../meta.ts';
import { childSchema, type ListSchema, type ObjectSchema, type Schema } from '../schema/schema.ts';
import { badRequest, checkMergePatch, unprocessable } from './refusals.ts';
import { isJsonObject, type JsonObject, setOwn } from '../json-object.ts';
import { orderByPatch } from './list-order.ts';

/** This directive deletes or replaces the object that contains it. */
export const patchDirective = '$patch';
/** This directive lists the keys that an object may keep. All others are removed. */
export const retainKeys = '$retainKeys';
/** With this prefix before a list's name, the patch lists scalars to remove. */
export const deletePrefix = '$deleteFromPrimitiveList/';
/** With this prefix before a list's name, the patch gives the new order of the list. */
export const orderPrefix = '$setElementOrder/';

/**
 * Applies a strategic merge patch. It merges lists by the schema's merge keys, and supports the directives $patch,
 * $retainKeys, $setElementOrder and $deleteFromPrimitiveList. The result shares unchanged parts with the object. Throws
 * 400 or 422. Kubernetes: apimachinery/pkg/util/strategicpatch, StrategicMergeMapPatch.
 */
export function applyStrategicMergePatch<T extends object>(object: T, patch: unknown, schema: ObjectSchema): T {
  checkMergePatch(patch);
  return mergeObject(object as unknown as JsonObject, patch, schema) as T;
}

function mergeObject(original: JsonObject, patch: JsonObject, schema: Schema | undefined): JsonObject {
  const directive = ownValue(patch, patchDirective);
  if (directive !== undefined) {
    if (directive === 'delete') return {};
    if (directive !== 'replace') badRequest(`unknown patch type: ${formatMap(directive)} in map: ${formatMap(patch)}`);
    return withoutDirectives(patch, schema);
  }

  let result: Record<string, unknown> | undefined;
  const set = (key: string, value: unknown): void => {
    if (ownValue(result ?? original, key) === value) return;
    result ??= { ...original };
    if (value === undefined) delete result[key];
    else setOwn(result, key, value);
  };
  const before = (key: string): unknown => ownValue(result ?? original, key);

  const retained = ownValue(patch, retainKeys);
  if (retained !== undefined) for (const key of keysToDrop(original, patch, retained)) set(key, undefined);

  const done = new Set<string>();
  for (const key in patch) {
    if (!key.startsWith(orderPrefix)) continue;
    const name = key.slice(orderPrefix.length);
    done.add(name);
    set(name, mergeInOrder(before(name), ownValue(patch, name), patch[key], fieldSchema(schema, name)));
  }
  for (const key in patch) {
    if (key === retainKeys || key.startsWith(orderPrefix) || done.has(key)) continue;
    const change = patch[key];
    if (key.startsWith(deletePrefix)) {
      const name = key.slice(deletePrefix.length);
      set(name, deleteFromPrimitives(before(name), change));
      continue;
    }
    set(key, change === null || change === undefined ? undefined : mergeValue(before(key), change, schema, key));
  }
  return result ?? original;
}

function fieldSchema(schema: Schema | undefined, key: string): Schema | undefined {
  return schema === undefined ? undefined : childSchema(schema, key);
}

function mergeValue(original: unknown, change: unknown, schema: Schema | undefined, key: string): unknown {
  const own = fieldSchema(schema, key);
  if (isJsonObject(change)) {
    const replaced = schema?.type === 'object' && schema.fields.get(key)?.replacedByPatch === true;
    return isJsonObject(original) && !replaced ? mergeObject(original, change, own) : withoutDirectives(change, own);
  }
  if (!Array.isArray(change)) return change;
  if (Array.isArray(original) && own?.type === 'list' && own.mergesPatch) return mergeList(original, change, own);
  return withoutDirectivesInList(change, own);
}

/** Removes directives and nulls from a new value, because there is nothing that they could change or delete. */
function withoutDirectives(patch: JsonObject, schema: Schema | undefined): JsonObject {
  const { [patchDirective]: _, ...rest } = patch;
  return mergeObject({}, rest, schema);
}

function withoutDirectivesInList(items: readonly unknown[], schema: Schema | undefined): readonly unknown[] {
  const itemSchema = schema?.type === 'list' ? schema.items : undefined;
  if (!items.some((item) => isJsonObject(item))) return items;
  return items
    .filter((item) => !isOnlyDirective(item))
    .map((item) => (isJsonObject(item) ? withoutDirectives(item, itemSchema) : item));
}

/** True for an item of a list that deletes another one, or only says that the list is replaced. */
function isOnlyDirective(item: unknown): boolean {
  if (!isJsonObject(item)) return false;
  return item[patchDirective] === 'delete' || (item[patchDirective] === 'replace' && Object.keys(item).length === 1);
}

function keysToDrop(original: JsonObject, patch: JsonObject, retained: unknown): readonly string[] {
  if (!Array.isArray(retained)) badRequest('invalid patch format of retainKeys');
  const keep = new Set<unknown>(retained);
  for (const key in patch) {
    if (key === retainKeys || patch[key] === null || key.startsWith(deletePrefix) || key.startsWith(orderPrefix))
      continue;
    if (!keep.has(key)) badRequest('invalid patch format of retainKeys');
  }
  return Object.keys(original).filter((key) => !keep.has(key));
}

function deleteFromPrimitives(original: unknown, change: unknown): unknown {
  if (!Array.isArray(change)) badRequest('invalid patch format of primitive list');
  if (!Array.isArray(original)) return original;
  const kept = original.filter((item) => !change.includes(item));
  return kept.length === original.length ? original : kept;
}

function mergeInOrder(original: unknown, change: unknown, order: unknown, schema: Schema | undefined): unknown {
  if (!Array.isArray(order)) badRequest('invalid patch format of setElementOrder list');
  if (change === null) return undefined;
  const mergeKey = schema?.type === 'list' ? schema.patchMergeKey : undefined;
  const before = Array.isArray(original) ? (original as readonly unknown[]) : undefined;
  let merged = before;
  if (Array.isArray(change)) {
    checkOrder(change, order, mergeKey);
    if (before === undefined) merged = withoutDirectivesInList(change, schema);
    else if (schema?.type === 'list' && schema.mergesPatch) merged = mergeList(before, change, schema);
    else merged = change as readonly unknown[];
  }
  if (merged === undefined) return original;
  return orderByPatch(merged, order, before ?? [], mergeKey);
}

/** Checks that all items that the patch adds or changes are in its order list, in the same order. */
function checkOrder(change: readonly unknown[], order: readonly unknown[], mergeKey: string | undefined): void {
  let at = 0;
  for (const item of change) {
    if (isJsonObject(item) && item[patchDirective] !== undefined) continue;
    while (at < order.length && !sameItem(order[at], item, mergeKey)) at++;
    if (at === order.length) {
      badRequest(
        `The order in patch list:\n${JSON.stringify(change)}\n doesn't match $setElementOrder list:\n${JSON.stringify(order)}\n`,
      );
    }
  }
}

function mergeList(original: readonly unknown[], change: readonly unknown[], schema: ListSchema): readonly unknown[] {
  if (change.length === 0) return original;
  for (const item of [...original, ...change]) if (Array.isArray(item)) unprocessable();
  const mergeKey = schema.patchMergeKey;
  const ofObjects = isJsonObject(original[0] ?? change[0]);
  if (!ofObjects) {
    const merged = [...new Set([...original, ...change])];
    return orderByPatch(merged, change, original, undefined);
  }
  if (mergeKey === undefined)
    throw newStatusError(500, 'InternalError', `cannot merge lists without merge key for ${schema.items.goType}`);

  let base = original;
  let replace = false;
  const changes: JsonObject[] = [];
  for (const item of change) {
    if (!isJsonObject(item)) unprocessable();
    const directive = ownValue(item, patchDirective);
    if (directive === undefined) changes.push(item);
    else if (directive === 'delete') {
      const value = requireMergeKey(item, mergeKey);
      base = base.filter((candidate) => !(isJsonObject(candidate) && jsonEqual(candidate[mergeKey], value)));
    } else if (directive === 'replace') replace = true;
    else if (directive === 'merge') badRequest('merging lists cannot yet be specified in the patch');
    else badRequest(`unknown patch type: ${formatMap(directive)} in map: ${formatMap(item)}`);
  }
  if (replace) return withoutDirectivesInList(changes, schema);

  let merged = base;
  for (const item of changes) {
    const value = requireMergeKey(item, mergeKey);
    const index = merged.findIndex((candidate) => isJsonObject(candidate) && jsonEqual(candidate[mergeKey], value));
    const found = merged[index];
    if (isJsonObject(found)) {
      const next = mergeObject(found, item, schema.items);
      if (next !== found) merged = merged.with(index, next);
    } else {
      merged = [...merged, withoutDirectives(item, schema.items)];
    }
  }
  return orderByPatch(merged, changes, base, mergeKey);
}

function requireMergeKey(item: JsonObject, mergeKey: string): unknown {
  const value = ownValue(item, mergeKey);
  if (value === undefined)
    throw newStatusError(500, '', `map: ${formatMap(item)} does not contain declared merge key: ${mergeKey}`);
  return value;
}

function sameItem(a: unknown, b: unknown, mergeKey: string | undefined): boolean {
  if (mergeKey === undefined || !isJsonObject(a) || !isJsonObject(b)) return jsonEqual(a, b);
  return jsonEqual(a[mergeKey], b[mergeKey]);
}

/** Formats a map like Go, sorted by key: map[a:1 b:x]. */
export function formatMap(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatMap).join(' ')}]`;
  if (!isJsonObject(value)) return value === null ? '<nil>' : String(value);
  return `map[${Object.keys(value)
    .sort()
    .map((key) => `${key}:${formatMap(value[key])}`)
    .join(' ')}]`;
}
