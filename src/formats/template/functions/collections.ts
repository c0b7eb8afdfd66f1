import { decodeText, encodeText } from '../../../base/index.ts';
import { bytesOf } from '../bytes.ts';
import {
  Element,
  GoInteger,
  type GoValue,
  goFunction,
  goInt,
  mapOf,
  type Operand,
  typeName,
  typeOf,
  valueOf,
  wholeNumberOf,
} from '../values.ts';

/** `index x 1 "a"` is `x[1]["a"]`. If a map does not have the key, the result is nil. Go: text/template, index. */
function indexInto(item: Operand, indexes: readonly Operand[]): Operand {
  if (valueOf(item) === undefined) throw new Error('index of untyped nil');
  let current = item;
  for (const index of indexes) {
    const value = valueOf(current);
    if (value === undefined) throw new Error('index of nil pointer');
    current = elementOf(value, valueOf(index));
  }
  return current;
}

function elementOf(value: GoValue, index: GoValue): Operand {
  if (Array.isArray(value)) return new Element(at(value as readonly GoValue[], place(index, value.length), 'slice'));
  if (typeof value === 'string') {
    const bytes = encodeText(value);
    return new GoInteger('uint8', BigInt(at(bytes, place(index, bytes.length), 'string')));
  }
  const map = mapOf(value);
  if (map === undefined) throw new Error(`can't index item of type ${typeName(value)}`);
  if (index === undefined) throw new Error('value is nil; should be of type string');
  if (typeof index !== 'string') throw new Error(`value has type ${typeName(index)}; should be string`);
  return new Element(Object.hasOwn(map, index) ? map[index] : (typeOf(value)?.zero ?? null));
}

function at<T>(list: ArrayLike<T>, index: number, kind: 'slice' | 'string'): T {
  if (index >= list.length) throw new Error(`reflect: ${kind} index out of range`);
  return list[index] as T;
}

/** Checks an index. Like Go, it also accepts the position after the last element. */
function place(index: GoValue, length: number): number {
  const whole = wholeNumberOf(index);
  if (index === undefined) throw new Error('cannot index slice/array with nil');
  if (whole === undefined) throw new Error(`cannot index slice/array with type ${typeName(index)}`);
  if (whole < 0n || whole > BigInt(length)) throw new Error(`index out of range: ${whole}`);
  return Number(whole);
}

/** `slice x 1 2` is `x[1:2]`. For strings, the indexes count bytes. Go: text/template, slice. */
function sliceOf(item: Operand, indexes: readonly Operand[]): GoValue {
  const value = valueOf(item);
  if (value === undefined) throw new Error('slice of untyped nil');
  if (indexes.length > 3) throw new Error(`too many slice indexes: ${indexes.length}`);
  if (typeof value !== 'string' && !Array.isArray(value))
    throw new Error(`can't slice item of type ${typeName(value)}`);
  if (typeof value === 'string' && indexes.length === 3) throw new Error('cannot 3-index slice a string');
  const whole = typeof value === 'string' ? encodeText(value) : (value as readonly GoValue[]);
  const places = indexes.map((index) => {
    // In Go, an index that comes from a map or list works with `index`, but not with `slice`.
    if (index instanceof Element) throw new Error('cannot index slice/array with type interface {}');
    return place(index, whole.length);
  });
  const [start = 0, end = whole.length, capacity = end] = places;
  if (start > end) throw new Error(`invalid slice index: ${start} > ${end}`);
  if (end > capacity) throw new Error(`invalid slice index: ${end} > ${capacity}`);
  return whole instanceof Uint8Array ? decodeText(whole.slice(start, end)) : whole.slice(start, end);
}

/** The number of elements in a list or map, or of bytes in a string. Go: text/template, length. */
function lengthOf(item: Operand): number {
  const value = valueOf(item);
  if (value === undefined)
    throw new Error(
      item instanceof Element ? 'len of nil pointer' : 'reflect: call of reflect.Value.Type on zero Value',
    );
  if (typeof value === 'string') return bytesOf(value).length;
  if (Array.isArray(value)) return value.length;
  const map = mapOf(value);
  if (map === undefined) throw new Error(`len of type ${typeName(value)}`);
  return Object.keys(map).length;
}

/** The functions index, slice and len. */
export const collections = {
  index: goFunction(['value', '...value'], (item, ...indexes) => indexInto(item, indexes)),
  slice: goFunction(['value', '...value'], (item, ...indexes) => sliceOf(item, indexes)),
  len: goFunction(['value'], (item) => goInt(lengthOf(item))),
};
