import {
  type GoFunction,
  goFunction,
  GoInteger,
  type GoMap,
  GoObject,
  type GoValue,
  typeName,
  typeOf,
  withType,
} from '../../../formats/template/index.ts';
import type { Values } from '../chart/chart.ts';

/** Functions for templates, by their names. */
export type Functions = Record<string, GoFunction>;

/** A method that always gives the same value. */
export const constant = (value: GoValue): GoFunction => goFunction([], () => value);

/** A struct that `toJson` and `toYaml` write in a way of its own, such as a time. */
export class Struct extends GoObject {
  readonly json: GoValue;

  constructor(type: string, json: GoValue, methods: Readonly<Record<string, GoFunction>>, fields: GoMap = {}) {
    super(type, 'struct', fields, methods);
    this.json = json;
  }
}

const types = {
  texts: { name: '[]string' },
  bytes: { name: '[]uint8' },
  textTable: { name: 'map[string]string', zero: '' },
} as const;
let allBytes: readonly GoInteger[] | undefined;

/** Makes a list a `[]string`. */
export const textList = (texts: string[]): string[] => withType(texts, types.texts);

/** Makes a table a `map[string]string`. A nil one is written as null. */
export const textTable = (table: Values, isNil = false): Values => withType(table, { ...types.textTable, isNil });

/** A nil `[]interface {}`: it is empty, and is written as null. */
export const nilList = (name = '[]interface {}'): GoValue[] => withType([], { name, isNil: true });

/** A `[]uint8`. */
export function byteList(bytes: Uint8Array): GoValue {
  allBytes ??= Array.from({ length: 256 }, (_, byte) => new GoInteger('uint8', BigInt(byte)));
  return withType(
    Array.from(bytes, (byte) => allBytes?.[byte]),
    types.bytes,
  );
}

/** The bytes of a `[]uint8`. Undefined for other values. */
export function bytesIn(value: GoValue): Uint8Array | undefined {
  return typeOf(value) === types.bytes
    ? Uint8Array.from(value as GoInteger[], (byte) => Number(byte.value))
    : undefined;
}

/** The kind of a value in Go's reflect, such as `slice`. */
export function kindOf(value: GoValue): string {
  if (value === null || value === undefined) return 'invalid';
  if (Array.isArray(value)) return 'slice';
  if (value instanceof GoObject) return value.type.startsWith('*') ? 'ptr' : value.kind;
  return /^(map\[|common\.Values)/.test(typeName(value)) ? 'map' : typeName(value);
}
