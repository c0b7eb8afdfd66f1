import { messageOf } from '../../../base/index.ts';
import { decodeGo, type GoType } from '../../../formats/index.ts';
import type { GoValue } from '../../../formats/template/index.ts';
import { ChartError } from './chart-error.ts';
import { toPlain } from './tables.ts';

/** A type of Go that YAML or JSON is decoded into. Its name appears in error messages. */
export type Shape = GoType;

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
  if (value === null) return null;
  try {
    const decoding = { unknownFields: 'drop', ignoresCase: true, convertsScalars: true, omitsEmpty: true } as const;
    return toPlain(decodeGo(value, shape, decoding) as GoValue);
  } catch (error) {
    throw new ChartError(`error unmarshaling JSON: while decoding JSON: ${messageOf(error)}`);
  }
}
