import {
  textOf,
  GoInteger,
  GoObject,
  type GoValue,
  printText,
  typeName,
  typeOf,
  wholeNumberOf,
  withType,
} from '../../template/index.ts';
import type { Values } from '../chart/chart.ts';
import { type Spend, spendOnAll } from './meter.ts';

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

/** Any value as a text. Sprig: strval. */
export function toText(value: GoValue): string {
  if (typeof value === 'string') return value;
  const bytes = bytesIn(value);
  return bytes === undefined ? printText([value]) : textOf(bytes);
}

/** The items of a list as texts, without nils. Any other value is a list of one. Sprig: strslice. */
export function toTexts(value: GoValue, spend: Spend): string[] {
  spendOnAll(value, spend);
  return (Array.isArray(value) ? value : [value]).filter((item) => item !== null && item !== undefined).map(toText);
}

/** Any value as an int64. What is no number is 0. Go: spf13/cast. */
export function toWhole(value: GoValue): bigint {
  if (typeof value === 'boolean') return BigInt(value);
  if (typeof value === 'number') return Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : -(2n ** 63n);
  if (typeof value !== 'string') return wholeNumberOf(value) ?? 0n;
  const pattern = /^([-+]?)(0x(?:_?[\da-f])+|0o?(?:_?[0-7])+|0b(?:_?[01])+|0|[1-9](?:_?\d)*)(?:\.0+)?$/i;
  const [, sign, digits = '0'] = (value.length < 200 && pattern.exec(value)) || [];
  const whole = BigInt(digits.replaceAll('_', '').replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  return BigInt.asIntN(64, whole) === whole ? whole : 0n;
}

/** Any value as a float64. What is no number is 0. Go: spf13/cast. */
export function toFloat(value: GoValue): number {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string') return Number(toWhole(value));
  if (/^[-+]?inf(inity)?$/i.test(value)) return value[0] === '-' ? -Infinity : Infinity;
  if (/^nan$/i.test(value)) return Number.NaN;
  const text = value.replace(/(?<=\d)_(?=\d)/g, '');
  return /^[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?$/i.test(text) && Number.isFinite(Number(text)) ? Number(text) : 0;
}

/** The kind of a value in Go's reflect, such as `slice`. */
export function kindOf(value: GoValue): string {
  if (value === null || value === undefined) return 'invalid';
  if (Array.isArray(value)) return 'slice';
  if (value instanceof GoObject) return value.type.startsWith('*') ? 'ptr' : value.kind;
  return /^(map\[|common\.Values)/.test(typeName(value)) ? 'map' : typeName(value);
}

const space = /\p{White_Space}/u;

/** Removes the characters for which a test holds from the ends of a text. */
export function trimBy(text: string, isCut: (character: string) => boolean, side?: 'start'): string {
  let [start, end] = [0, text.length];
  while (start < end && isCut(text[start] as string)) start++;
  while (side === undefined && end > start && isCut(text[end - 1] as string)) end--;
  return text.slice(start, end);
}

/** Go: strings.TrimSpace. Unlike JavaScript's trim, it leaves U+FEFF and removes U+0085. */
export const trimSpace = (text: string, side?: 'start'): string =>
  trimBy(text, (character) => space.test(character), side);
