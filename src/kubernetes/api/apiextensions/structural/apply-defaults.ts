import { ownValue } from '../../../../base/index.ts';
import { type JsonObject, setOwn } from '../../json-object.ts';
import { mapShared } from '../../with-fields.ts';
import type { JsonSchemaProps } from '../types.ts';
import { itemsOf, propertyOf, somePart, valuesOf } from './schema-parts.ts';

/**
 * Fills in the defaults of a structural schema. Returns the same value if it already has them. All objects share the
 * default values. Kubernetes: apiextensions-apiserver/pkg/apiserver/schema/defaulting, Default.
 */
export function applyDefaults(value: unknown, schema: JsonSchemaProps | undefined): unknown {
  if (schema === undefined || typeof value !== 'object' || value === null || !hasDefaults(schema)) return value;
  return Array.isArray(value) ? defaultList(value, schema) : defaultObject(value as JsonObject, schema);
}

function defaultObject(object: JsonObject, schema: JsonSchemaProps): JsonObject {
  let copy: Record<string, unknown> | undefined;
  const { properties } = schema;
  if (properties !== undefined) {
    for (const key of Object.keys(properties)) {
      const property = properties[key] as JsonSchemaProps;
      if (property.default === undefined) continue;
      const item = ownValue(object, key);
      if (item === undefined || (item === null && property.nullable !== true))
        setOwn((copy ??= { ...object }), key, property.default);
    }
  }
  const values = valuesOf(schema);
  for (const key of Object.keys(copy ?? object)) {
    const item = (copy ?? object)[key];
    const property = propertyOf(schema, key);
    const child = property ?? values;
    if (child === undefined) continue;
    const filled = property === undefined && item === null && child.nullable !== true ? (child.default ?? null) : item;
    const next = applyDefaults(filled, child);
    if (next !== item) setOwn((copy ??= { ...object }), key, next);
  }
  return copy ?? object;
}

function defaultList(list: readonly unknown[], schema: JsonSchemaProps): readonly unknown[] {
  const items = itemsOf(schema);
  if (items === undefined) return list;
  return mapShared(list, (item) =>
    applyDefaults(item === null && items.nullable !== true ? (items.default ?? null) : item, items),
  );
}

const hasDefaults = somePart((schema) => schema.default !== undefined);
