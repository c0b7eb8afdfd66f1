import type { CelType } from '../types.ts';

/**
 * The result of an expression. int is bigint, double is number, bytes is Uint8Array. Errors are values too, because &&
 * and || can ignore them.
 */
export type Value =
  | null
  | boolean
  | bigint
  | number
  | string
  | Uint8Array
  | CelUint
  | CelDuration
  | CelTimestamp
  | CelOptional
  | CelTypeValue
  | CelList
  | CelMap
  | CelOpaque
  | CelError;

const intMax = 2n ** 63n - 1n;
const intMin = -(2n ** 63n);
const uintMax = 2n ** 64n - 1n;

/** The error of an expression that has no value. */
export class CelError {
  readonly message: string;

  constructor(message: string) {
    this.message = message;
  }
}

/** An unsigned integer of 64 bits. */
export class CelUint {
  readonly value: bigint;

  constructor(value: bigint) {
    this.value = value;
  }
}

/** True if a number is in the range of int, or of uint: 64 bits. */
export const fitsInt = (value: bigint): boolean => value >= intMin && value <= intMax;
export const fitsUint = (value: bigint): boolean => value >= 0n && value <= uintMax;

/** A length of time. */
export class CelDuration {
  readonly nanoseconds: bigint;

  constructor(nanoseconds: bigint) {
    this.nanoseconds = nanoseconds;
  }
}

/** A point in time, in nanoseconds since 1970. */
export class CelTimestamp {
  readonly nanoseconds: bigint;

  constructor(nanoseconds: bigint) {
    this.nanoseconds = nanoseconds;
  }
}

/** An optional value. */
export class CelOptional {
  static readonly none = new CelOptional(undefined);
  readonly value: Value | undefined;

  constructor(value: Value | undefined) {
    this.value = value;
  }
}

/** A type as a value: type(1) == int. */
export class CelTypeValue {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

/** A list. Its elements are created when they are read. */
export abstract class CelList {
  abstract readonly size: number;
  /** The index must be inside the list. */
  abstract get(index: number): Value;

  /** All elements, in a new array. */
  toArray(): Value[] {
    const elements: Value[] = [];
    for (let index = 0; index < this.size; index++) elements.push(this.get(index));
    return elements;
  }

  /** Joins this list and another one. */
  concat(other: CelList): CelList {
    return new ConcatenatedList(this, other);
  }

  /** Compares this list with another. Returns undefined if the normal rules for == apply. */
  equals(_other: CelList): Value | undefined {
    return undefined;
  }

  /** The JSON of this list. Returns undefined if it was not made from JSON. */
  raw(): unknown {
    return undefined;
  }
}

/** A map. Its values are created when they are read. */
export abstract class CelMap {
  abstract readonly size: number;
  /** Returns undefined if the key does not exist. */
  abstract find(key: Value): Value | undefined;
  abstract keys(): readonly Value[];
  /** Compares this map with another. Returns undefined if the normal rules for == apply. */
  equals(_other: CelMap): Value | undefined {
    return undefined;
  }

  raw(): unknown {
    return undefined;
  }
}

/** A value that only the functions of its library can use: a quantity, an address, an authorizer. */
export abstract class CelOpaque {
  abstract readonly type: CelType;
  /** Returns an error if the two can't be compared. */
  abstract equals(other: Value): Value;

  /** The size for cost calculations. */
  get size(): number | undefined {
    return undefined;
  }

  /** Returns a field, or undefined if it does not exist. */
  field(_name: string): Value | undefined {
    return undefined;
  }
}

/** A list of finished values. */
export class ValueList extends CelList {
  readonly elements: readonly Value[];

  constructor(elements: readonly Value[]) {
    super();
    this.elements = elements;
  }

  override get size(): number {
    return this.elements.length;
  }

  override get(index: number): Value {
    return this.elements[index] as Value;
  }

  override concat(other: CelList): CelList {
    if (this.elements.length === 0) return other;
    if (other.size === 0) return this;
    return super.concat(other);
  }
}

/** A list that a loop is building. No other code uses it before the loop ends. */
export class GrowingList extends ValueList {
  override concat(other: CelList): CelList {
    const elements = this.elements as Value[];
    for (let index = 0; index < other.size; index++) elements.push(other.get(index));
    return this;
  }
}

class ConcatenatedList extends CelList {
  private readonly left: CelList;
  private readonly right: CelList;
  private flat: Value[] | undefined;
  override readonly size: number;

  constructor(left: CelList, right: CelList) {
    super();
    this.left = left;
    this.right = right;
    this.size = left.size + right.size;
  }

  override get(index: number): Value {
    return this.flattened()[index] as Value;
  }

  /** All elements of the joined lists. It uses no recursion, because the chain may be long. */
  private flattened(): Value[] {
    if (this.flat !== undefined) return this.flat;
    const parts: CelList[] = [];
    const open: CelList[] = [this];
    for (let list = open.pop(); list !== undefined; list = open.pop()) {
      if (list instanceof ConcatenatedList && list.flat === undefined) open.push(list.right, list.left);
      else parts.push(list);
    }
    const flat: Value[] = [];
    for (const part of parts) for (let index = 0; index < part.size; index++) flat.push(part.get(index));
    this.flat = flat;
    return flat;
  }
}

/** A map of finished values. Number keys of different types are the same key if the numbers are equal. */
export class ValueMap extends CelMap {
  private readonly entries: ReadonlyMap<string, readonly [Value, Value]>;

  constructor(entries: ReadonlyMap<string, readonly [Value, Value]>) {
    super();
    this.entries = entries;
  }

  static from(pairs: Iterable<readonly [Value, Value]>): ValueMap {
    const entries = new Map<string, readonly [Value, Value]>();
    for (const pair of pairs) entries.set(mapKey(pair[0]) ?? '', pair);
    return new ValueMap(entries);
  }

  override get size(): number {
    return this.entries.size;
  }

  override find(key: Value): Value | undefined {
    const name = mapKey(key);
    return name === undefined ? undefined : this.entries.get(name)?.[1];
  }

  override keys(): readonly Value[] {
    return [...this.entries.values()].map((pair) => pair[0]);
  }

  /** Returns a copy with one more entry. Returns undefined if the key already exists. */
  with(key: Value, value: Value): ValueMap | undefined {
    const name = mapKey(key);
    if (name === undefined || this.entries.has(name)) return undefined;
    return new ValueMap(new Map(this.entries).set(name, [key, value]));
  }
}

/** Turns a key into a text. Equal keys have equal texts. Returns undefined if the value can't be a key. */
export function mapKey(key: Value): string | undefined {
  switch (typeof key) {
    case 'string':
      return `s${key}`;
    case 'bigint':
      return `n${key}`;
    case 'number':
      return Number.isInteger(key) ? `n${BigInt(key)}` : `d${key}`;
    case 'boolean':
      return key ? 'true' : 'false';
    default:
      if (key instanceof CelUint) return `n${key.value}`;
      return undefined;
  }
}

/** The name of a value's type. */
export function typeNameOf(value: Value): string {
  switch (typeof value) {
    case 'boolean':
      return 'bool';
    case 'bigint':
      return 'int';
    case 'number':
      return 'double';
    case 'string':
      return 'string';
    default:
      if (value === null) return 'null_type';
      if (value instanceof Uint8Array) return 'bytes';
      if (value instanceof CelUint) return 'uint';
      if (value instanceof CelDuration) return 'google.protobuf.Duration';
      if (value instanceof CelTimestamp) return 'google.protobuf.Timestamp';
      if (value instanceof CelOptional) return 'optional_type';
      if (value instanceof CelTypeValue) return 'type';
      if (value instanceof CelList) return 'list';
      if (value instanceof CelMap) return 'map';
      if (value instanceof CelError) return 'error';
      return value.type.name;
  }
}

/** The number of code points in a text. Go counts characters in this way. */
export function codePointLength(text: string): number {
  let count = text.length;
  for (let index = 0; index < text.length - 1; index++) {
    const unit = text.charCodeAt(index);
    if (unit < 0xd800 || unit > 0xdbff) continue;
    const next = text.charCodeAt(index + 1);
    if (next >= 0xdc00 && next <= 0xdfff) {
      count--;
      index++;
    }
  }
  return count;
}

export const noSuchOverload = new CelError('no such overload');

/** A function. Its receiver is the first argument. Returns undefined if it does not accept these arguments. */
export type CelFunction = (args: readonly Value[]) => Value | undefined;
