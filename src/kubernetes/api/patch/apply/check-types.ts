import { ownValue } from '../../../../base/index.ts';
import { isJsonObject } from '../../json-object.ts';
import type { ListSchema, Schema } from '../../schema/schema.ts';
import { formatElement } from './path-element.ts';
import { itemPathElement, schemaOfField } from './shape.ts';

/**
 * Says what is wrong with an applied configuration: unknown fields, items without a key, wrong types. Returns undefined
 * if it fits the schema. Kubernetes: structured-merge-diff, TypedValue.Validate.
 */
export function typeErrorOf(value: unknown, schema: Schema): string | undefined {
  const problems: string[] = [];
  check(value, schema, '', problems);
  return problems.length <= 1 ? problems[0] : ['errors:', ...problems].join('\n  ');
}

function check(value: unknown, schema: Schema, path: string, problems: string[]): void {
  if (value === null || value === undefined) return;
  const mismatch = mismatchOf(value, schema);
  if (mismatch !== undefined) problems.push(`${path}: ${mismatch}`);
  else if (schema.type === 'list') checkItems(value as readonly unknown[], schema, path, problems);
  else if (isJsonObject(value) && (schema.type === 'object' || schema.type === 'map')) {
    for (const key in value) {
      const child = schemaOfField(schema, key);
      if (child === undefined) problems.push(`${path}.${key}: field not declared in schema`);
      else check(ownValue(value, key), child.schema, `${path}.${key}`, problems);
    }
  }
}

function checkItems(items: readonly unknown[], schema: ListSchema, path: string, problems: string[]): void {
  const seen = new Set<string>();
  items.forEach((item, index) => {
    if (schema.listType === 'atomic') return check(item, schema.items, `${path}[${index}]`, problems);
    const element = itemPathElement(item, schema);
    if (element === undefined) {
      problems.push(
        `${path}: element ${index}: associative list with keys has an element that omits key field ${JSON.stringify(schema.mapKeys[0] ?? '')} (and doesn't have default value)`,
      );
      return;
    }
    const key = formatElement(element);
    if (seen.has(element)) problems.push(`${path}: duplicate entries for key ${key}`);
    seen.add(element);
    check(item, schema.items, path + key, problems);
  });
}

/** Undefined if the value has the schema's JSON type. */
function mismatchOf(value: unknown, { type }: Schema): string | undefined {
  switch (type) {
    case 'list':
      return Array.isArray(value) ? undefined : `expected list, got ${unstructured(value)}`;
    case 'object':
    case 'map':
      return isJsonObject(value) ? undefined : `expected map, got ${unstructured(value)}`;
    case 'boolean':
      return typeof value === 'boolean' ? undefined : `expected boolean, got &{${textOf(value)}}`;
    case 'int32':
    case 'int64':
    case 'number':
      return typeof value === 'number' ? undefined : `expected numeric (int or float), got ${goType(value)}`;
    case 'string':
    case 'bytes':
    case 'time':
    case 'micro-time':
      return typeof value === 'string' ? undefined : `expected string, got ${unstructured(value)}`;
    default:
      return undefined;
  }
}

/** Go's type name for a JSON value that is not a number. */
function goType(value: unknown): string {
  if (Array.isArray(value)) return '[]interface {}';
  return typeof value === 'boolean' ? 'bool' : typeof value === 'object' ? 'map[string]interface {}' : 'string';
}

const textOf = (value: unknown) => (typeof value === 'object' ? JSON.stringify(value) : String(value));

/** Formats a value like structured-merge-diff. */
function unstructured(value: unknown): string {
  return `&value.valueUnstructured{Value:${typeof value === 'string' ? JSON.stringify(value) : textOf(value)}}`;
}
