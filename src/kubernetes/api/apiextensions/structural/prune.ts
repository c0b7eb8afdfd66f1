import type { JsonObject } from '../../json-object.ts';
import { mapShared } from '../../with-fields.ts';
import type { JsonSchemaProps } from '../types.ts';
import { asResourceRoot, isMetaField, itemsOf, propertyOf, valuesOf } from './schema-parts.ts';

export interface Pruned {
  /** The same value if nothing was removed. */
  readonly value: unknown;
  /** The paths of the removed fields, sorted. */
  readonly unknownFields: readonly string[];
}

/**
 * Removes fields that a structural schema does not have. Embedded objects keep their apiVersion, kind and metadata.
 * Kubernetes: apiextensions-apiserver/pkg/apiserver/schema/pruning.
 */
export function prune(value: unknown, schema: JsonSchemaProps | undefined, isResourceRoot: boolean): Pruned {
  const unknownFields: string[] = [];
  const pruned = pruneValue(value, isResourceRoot ? asResourceRoot(schema ?? {}) : schema, '', unknownFields);
  return { value: pruned, unknownFields: unknownFields.sort() };
}

function pruneValue(value: unknown, schema: JsonSchemaProps | undefined, path: string, unknown: string[]): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (!Array.isArray(value)) return pruneObject(value as JsonObject, schema, path, unknown);
  let items = schema && itemsOf(schema);
  // Where unknown fields are kept, everything below stays too, unless a schema describes it.
  if (schema?.['x-kubernetes-preserve-unknown-fields'] === true) {
    if (items === undefined) return value;
    items = { ...items, 'x-kubernetes-preserve-unknown-fields': true };
  }
  return mapShared(value, (item: unknown, index) => pruneValue(item, items, `${path}[${index}]`, unknown));
}

function pruneObject(
  object: JsonObject,
  schema: JsonSchemaProps | undefined,
  path: string,
  unknown: string[],
): JsonObject {
  let copy: Record<string, unknown> | undefined;
  for (const key of Object.keys(object)) {
    if (schema?.['x-kubernetes-embedded-resource'] === true && isMetaField(key)) continue;
    const property = schema && propertyOf(schema, key);
    if (property !== undefined || schema?.additionalProperties !== undefined) {
      const next = pruneValue(object[key], property ?? valuesOf(schema ?? {}), `${path}.${key}`, unknown);
      if (next !== object[key]) (copy ??= { ...object })[key] = next;
    } else if (schema?.['x-kubernetes-preserve-unknown-fields'] !== true) {
      if (schema === undefined || !isMetaField(key) || path !== '') unknown.push(`${path}.${key}`.replace(/^\./, ''));
      delete (copy ??= { ...object })[key];
    }
  }
  return copy ?? object;
}

/**
 * Removes nulls that the schema does not allow and that have no default. Returns the same value if nothing changes.
 * Kubernetes: defaulting.PruneNonNullableNullsWithoutDefaults.
 */
export function pruneNulls(value: unknown, schema: JsonSchemaProps | undefined): unknown {
  if (schema === undefined || typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return mapShared(value, (item: unknown) => pruneNulls(item, itemsOf(schema)));
  const object = value as JsonObject;
  let copy: Record<string, unknown> | undefined;
  for (const key of Object.keys(object)) {
    const child = propertyOf(schema, key) ?? valuesOf(schema);
    const item = object[key];
    if (item === null) {
      if (child !== undefined && child.nullable !== true && child.default === undefined)
        delete (copy ??= { ...object })[key];
      continue;
    }
    const next = pruneNulls(item, child);
    if (next !== item) (copy ??= { ...object })[key] = next;
  }
  return copy ?? object;
}
