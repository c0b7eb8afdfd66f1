import { jsonEqual, ownValue } from '../../../../base/index.ts';
import type { Field, ListSchema, Schema } from '../../schema/schema.ts';
import { isJsonObject, type JsonObject } from '../../json-object.ts';
import { emptySet, type FieldSet, makeNode, memberSet, union } from './field-set.ts';
import { isEmptyValue, itemPathElement, schemaOfField, type Shape, shapeOf } from './shape.ts';

/** The differences between two versions of an object. Kubernetes: structured-merge-diff, typed.Comparison. */
export interface Comparison {
  readonly added: FieldSet;
  readonly modified: FieldSet;
  readonly removed: FieldSet;
}

interface Difference {
  readonly added: FieldSet | undefined;
  readonly modified: FieldSet | undefined;
  readonly removed: FieldSet | undefined;
}

const modified: Difference = Object.freeze({ added: undefined, modified: memberSet, removed: undefined });
const removed: Difference = Object.freeze({ added: undefined, modified: undefined, removed: memberSet });

/** Compares two objects. Skips parts that both share. */
export function compareObjects(before: unknown, after: unknown, schema: Schema): Comparison {
  const difference = compareValues(before, after, schema);
  return {
    added: difference?.added ?? emptySet,
    modified: difference?.modified ?? emptySet,
    removed: difference?.removed ?? emptySet,
  };
}

/** The added and modified fields, which the writer owns from now on. */
export function changedFields(comparison: Comparison): FieldSet {
  return union(comparison.added, comparison.modified);
}

function compareValues(before: unknown, after: unknown, schema: Schema, field?: Field): Difference | undefined {
  if (before === after) return undefined;
  if (before === undefined) return { added: addedSet(after, schema, field), modified: undefined, removed: undefined };
  const shape = shapeOf(after ?? before, schema, field);
  if (shape.kind === 'whole' || (isEmptyValue(before) && isEmptyValue(after)) || shapeDiffers(before, after, shape)) {
    if (after === undefined) return removed;
    return jsonEqual(before, after) ? undefined : modified;
  }
  const below =
    shape.kind === 'fields' ? compareFields(before, after, schema) : compareItems(before, after, shape.list);
  if (after !== undefined) return below;
  return { added: below?.added, modified: below?.modified, removed: makeNode(true, below?.removed) };
}

/** The set of fields in a new value. */
function addedSet(value: unknown, schema: Schema, field: Field | undefined): FieldSet {
  const shape = shapeOf(value, schema, field);
  if (shape.kind === 'whole' || isEmptyValue(value)) return memberSet;
  let node: Record<string, FieldSet> | undefined;
  if (shape.kind === 'items') {
    for (const item of Array.isArray(value) ? value : []) {
      const element = itemPathElement(item, shape.list);
      if (element !== undefined) (node ??= { '.': memberSet })[element] = addedSet(item, shape.list.items, undefined);
    }
    return node ?? memberSet;
  }
  if (!isJsonObject(value)) return memberSet;
  for (const key in value) {
    const item = value[key];
    const child = item === undefined ? undefined : schemaOfField(schema, key);
    if (child !== undefined) (node ??= { '.': memberSet })[`f:${key}`] = addedSet(item, child.schema, child.field);
  }
  return node ?? memberSet;
}

/** True if a value does not fit its schema, because the schema has changed. Then the value is compared as a whole. */
function shapeDiffers(before: unknown, after: unknown, shape: Shape): boolean {
  const fits = (value: unknown): boolean =>
    value === undefined || value === null || (shape.kind === 'items' ? Array.isArray(value) : isJsonObject(value));
  return !fits(before) || !fits(after);
}

function compareFields(before: unknown, after: unknown, schema: Schema): Difference | undefined {
  const left = isJsonObject(before) ? before : noFields;
  const right = isJsonObject(after) ? after : noFields;
  const collector = new Collector();
  for (const key in right) compareField(key, ownValue(left, key), right[key], schema, collector);
  for (const key in left) if (!Object.hasOwn(right, key)) compareField(key, left[key], undefined, schema, collector);
  return collector.result();
}

function compareField(key: string, before: unknown, after: unknown, schema: Schema, collector: Collector): void {
  if (before === after) return;
  const child = schemaOfField(schema, key);
  if (child !== undefined) collector.add(`f:${key}`, compareValues(before, after, child.schema, child.field));
}

function compareItems(before: unknown, after: unknown, list: ListSchema): Difference | undefined {
  const left = itemsByElement(before, list);
  const right = itemsByElement(after, list);
  const collector = new Collector();
  for (const [element, item] of right) collector.add(element, compareValues(left.get(element), item, list.items));
  for (const [element, item] of left)
    if (!right.has(element)) collector.add(element, compareValues(item, undefined, list.items));
  return collector.result();
}

function itemsByElement(items: unknown, list: ListSchema): ReadonlyMap<string, unknown> {
  const byElement = new Map<string, unknown>();
  if (!Array.isArray(items)) return byElement;
  for (const item of items) {
    const element = itemPathElement(item, list);
    if (element !== undefined) byElement.set(element, item);
  }
  return byElement;
}

const noFields: JsonObject = Object.freeze({});

/** Collects the differences of child values. Creates no objects before the first difference. */
class Collector {
  private added: Record<string, FieldSet> | undefined;
  private modified: Record<string, FieldSet> | undefined;
  private removed: Record<string, FieldSet> | undefined;

  add(element: string, difference: Difference | undefined): void {
    if (difference === undefined) return;
    if (difference.added !== undefined) (this.added ??= {})[element] = difference.added;
    if (difference.modified !== undefined) (this.modified ??= {})[element] = difference.modified;
    if (difference.removed !== undefined) (this.removed ??= {})[element] = difference.removed;
  }

  result(): Difference | undefined {
    const { added, modified, removed } = this;
    return added === undefined && modified === undefined && removed === undefined
      ? undefined
      : { added, modified, removed };
  }
}
