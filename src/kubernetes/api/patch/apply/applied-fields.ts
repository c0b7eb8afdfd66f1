import type { Field, Schema } from '../../schema/schema.ts';
import { isJsonObject } from '../../json-object.ts';
import { emptySet, type FieldSet, isMember, makeNode, memberSet, withoutDot } from './field-set.ts';
import { isDeclaredField, isEmptyValue, itemPathElement, schemaOfField, shapeOf } from './shape.ts';

/** The fields that an applied configuration will own. Kubernetes: structured-merge-diff, TypedValue.ToFieldSet. */
export function setOf(value: unknown, schema: Schema): FieldSet {
  return childrenOf(value, schema, undefined) ?? emptySet;
}

/** The set of fields below a value. Returns memberSet if the value is owned as a whole. */
function childrenOf(value: unknown, schema: Schema, field: Field | undefined): FieldSet | undefined {
  const shape = shapeOf(value, schema, field);
  if (shape.kind === 'whole') return memberSet;
  if (shape.kind === 'items') {
    const nodes: Record<string, FieldSet> = {};
    for (const item of Array.isArray(value) ? value : []) {
      const element = itemPathElement(item, shape.list);
      if (element === undefined) continue;
      const below = shape.list.listType === 'set' ? undefined : childrenOf(item, shape.list.items, undefined);
      nodes[element] = makeNode(true, below) ?? memberSet;
    }
    return makeNode(false, nodes);
  }
  if (!isJsonObject(value)) return undefined;
  const nodes: Record<string, FieldSet> = {};
  for (const key in value) {
    const item = value[key];
    const child = schemaOfField(schema, key);
    if (child === undefined || item === undefined) continue;
    const below = childrenOf(item, child.schema, child.field);
    const whole = below === memberSet;
    const claimed =
      whole || item === null || (isJsonObject(item) && isEmptyValue(item)) || !isDeclaredField(schema, key);
    const node = makeNode(claimed, whole ? undefined : below);
    if (node !== undefined) nodes[`f:${key}`] = node;
  }
  return makeNode(false, nodes);
}

/**
 * Makes declared fields of structs members too if they have members below them.
 * Kubernetes: Set.EnsureNamedFieldsAreMembers.
 */
export function withNamedFields(set: FieldSet, schema: Schema): FieldSet {
  const result: Record<string, FieldSet> = {};
  for (const key in set) {
    const node = set[key] ?? memberSet;
    if (key === '.') continue;
    const child = key.startsWith('f:')
      ? schemaOfField(schema, key.slice(2))?.schema
      : schema.type === 'list'
        ? schema.items
        : undefined;
    const below = child === undefined ? withoutDot(node) : withNamedFields(node, child);
    const member = isMember(node) || (key.startsWith('f:') && isDeclaredField(schema, key.slice(2)));
    result[key] = makeNode(member, below) ?? memberSet;
  }
  return result;
}
