import { jsonKind } from '../../base/index.ts';
import { float32Text } from '../../formats/index.ts';
import type { GoValue } from '../../template/index.ts';
import type { Values } from './chart.ts';
import { ChartError } from './chart-error.ts';
import { isTable, put, toPlain } from './tables.ts';

/** A type of Go that YAML or JSON is decoded into. Its name appears in error messages. */
export type Shape =
  | 'any'
  | 'string'
  | 'bool'
  | { readonly name: string; readonly items: Shape }
  | { readonly name: string; readonly values: Shape }
  | { readonly name: string; readonly fields: Readonly<Record<string, Shape>> };

export const shapes = {
  table: { name: 'map[string]interface {}', values: 'any' },
  list: { name: '[]interface {}', items: 'any' },
  texts: { name: '[]string', items: 'string' },
  textTable: { name: 'map[string]string', values: 'string' },
} as const satisfies Record<string, Shape>;

/**
 * Fits a YAML document into a type, as Go does: unknown and empty fields are dropped, the case of a field's name does
 * not matter, and numbers become texts where texts are needed. Returns null for an empty document. Throws a ChartError.
 */
export function decode(value: GoValue, shape: Shape): GoValue {
  return decodeAt(value, shape, '', []);
}

function decodeAt(value: GoValue, shape: Shape, owner: string, path: readonly string[]): GoValue {
  if (value === null || shape === 'any') return shape === 'string' ? '' : toPlain(value);
  if (shape === 'string' && typeof value !== 'object')
    return typeof value === 'number' ? float32Text(value) : String(value);
  if (shape === 'bool' && typeof value === 'boolean') return value;
  if (typeof shape === 'object') {
    if ('items' in shape && Array.isArray(value)) return value.map((item) => decodeAt(item, shape.items, owner, path));
    if ('values' in shape && isTable(value)) {
      const table: Values = {};
      for (const key of Object.keys(value)) put(table, key, decodeAt(value[key], shape.values, owner, path));
      return table;
    }
    if ('fields' in shape && isTable(value)) return decodeFields(value, shape, path);
  }
  const target = path.length === 0 ? 'value' : `struct field ${owner}.${path.join('.')}`;
  const type = typeof shape === 'string' ? shape : shape.name;
  throw new ChartError(
    `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${jsonKind(toPlain(value))} into Go ${target} of type ${type}`,
  );
}

function decodeFields(table: Values, shape: Extract<Shape, { fields: unknown }>, path: readonly string[]): Values {
  const fitted: Values = {};
  const owner = /^\w+\.(\w+)$/.exec(shape.name)?.[1] ?? '';
  for (const [name, field] of Object.entries(shape.fields)) {
    const key = Object.keys(table).findLast((given) => given.toLowerCase() === name.toLowerCase());
    const value = key === undefined ? null : decodeAt(table[key], field, owner, [...path, name]);
    if (value && (typeof value !== 'object' || Object.keys(value).length > 0)) fitted[name] = value;
  }
  return fitted;
}
