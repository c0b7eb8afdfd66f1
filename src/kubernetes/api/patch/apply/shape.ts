import { ownValue } from '../../../../base/index.ts';
import type { Field, ListSchema, Schema } from '../../schema/schema.ts';
import { isJsonObject } from '../../json-object.ts';

// How server-side apply treats a value: as a whole, as separate fields, or as a list of items with keys.

const anyShape: Schema = Object.freeze({ type: 'any', goType: 'interface {}', encoding: 'json' });

export type Shape =
  { readonly kind: 'whole' } | { readonly kind: 'fields' } | { readonly kind: 'items'; readonly list: ListSchema };

const whole: Shape = Object.freeze({ kind: 'whole' });
const fields: Shape = Object.freeze({ kind: 'fields' });

/** The shape of a value. `field` is its field in a struct: a marker of the field can override the type's marker. */
export function shapeOf(value: unknown, schema: Schema, field: Field | undefined): Shape {
  switch (schema.type) {
    case 'object':
    case 'map':
      return (field?.atomic ?? schema.atomic) ? whole : fields;
    case 'list':
      return schema.listType === 'atomic' ? whole : { kind: 'items', list: schema };
    case 'any':
      // In custom resources, objects without a schema have separate fields. A RawExtension is treated as a whole.
      return schema.encoding === 'json' && isJsonObject(value) ? fields : whole;
    default:
      return whole;
  }
}

/** The schema of a field of a struct or map. Returns undefined if a struct does not have the field. */
export function schemaOfField(
  schema: Schema,
  key: string,
): { readonly schema: Schema; readonly field: Field | undefined } | undefined {
  if (schema.type === 'map') return { schema: schema.values, field: undefined };
  if (schema.type !== 'object') return { schema: anyShape, field: undefined };
  const field = schema.fields.get(key);
  if (field !== undefined) return { schema: field.schema, field };
  return schema.preservesUnknown ? { schema: anyShape, field: undefined } : undefined;
}

/** True if the key is a declared field of a struct, and not a key of a map. */
export function isDeclaredField(schema: Schema, key: string): boolean {
  return schema.type === 'object' && schema.fields.has(key);
}

/**
 * The path element of a list item: `v:` and its value in sets, otherwise `k:` and its keys (undefined if it has none).
 */
export function itemPathElement(item: unknown, list: ListSchema): string | undefined {
  if (list.listType === 'set') return `v:${JSON.stringify(item)}`;
  if (!isJsonObject(item)) return undefined;
  const key: Record<string, unknown> = {};
  let found = false;
  for (const name of sortedKeysOf(list)) {
    const value = ownValue(item, name) ?? defaultOf(list, name);
    if (value === undefined || value === null) continue;
    key[name] = value;
    found = true;
  }
  return found ? `k:${JSON.stringify(key)}` : undefined;
}

const sortedKeys = new WeakMap<ListSchema, readonly string[]>();

function sortedKeysOf(list: ListSchema): readonly string[] {
  let keys = sortedKeys.get(list);
  if (keys === undefined) sortedKeys.set(list, (keys = list.mapKeys.toSorted()));
  return keys;
}

function defaultOf(list: ListSchema, name: string): unknown {
  const field = list.items.type === 'object' ? list.items.fields.get(name) : undefined;
  const text = field?.defaultText;
  if (text === undefined) return undefined;
  const type = field?.schema.type;
  if (type === 'boolean') return text === 'true';
  return type === 'int32' || type === 'int64' || type === 'number' ? Number(text) : text;
}

/** True for null, empty objects and empty lists. */
export function isEmptyValue(value: unknown): boolean {
  if (value === undefined || value === null) return true;
  if (Array.isArray(value)) return value.length === 0;
  if (typeof value !== 'object') return false;
  for (const _ in value) return false;
  return true;
}
