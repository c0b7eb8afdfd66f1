import { compareText } from '../../base/index.ts';
import { bigintOfDigits } from '../index.ts';

/** The values in templates: JSON values and other types of Go. A bigint is an int64, a number a float64. */
export type GoValue =
  | undefined
  | null
  | boolean
  | string
  | number
  | bigint
  | GoInteger
  | GoComplex
  | GoFunction
  | GoObject
  | readonly GoValue[]
  | GoMap;

/** A map with string keys. */
export interface GoMap {
  readonly [key: string]: GoValue;
}

/** A whole number that is not an int64. Constants and lengths are an int, a byte of a string is a uint8. */
export class GoInteger {
  readonly type: 'int' | 'uint8';
  readonly value: bigint;

  constructor(type: 'int' | 'uint8', value: bigint) {
    this.type = type;
    this.value = value;
  }
}

/** A complex number. Only constants in a template have this type. */
export class GoComplex {
  readonly real: number;
  readonly imaginary: number;

  constructor(real: number, imaginary: number) {
    this.real = real;
    this.imaginary = imaginary;
  }
}

/** A struct, or a map that has methods. Its fields are read as `.Name`, its methods called as `.Name argument`. */
export class GoObject {
  readonly type: string;
  readonly kind: 'struct' | 'map';
  readonly fields: GoMap;
  readonly methods: Readonly<Record<string, GoFunction>>;

  constructor(type: string, kind: 'struct' | 'map', fields: GoMap, methods: Readonly<Record<string, GoFunction>> = {}) {
    this.type = type;
    this.kind = kind;
    this.fields = fields;
    this.methods = methods;
  }
}

/** The type of a list or map that is not a plain `[]interface {}` or `map[string]interface {}`. */
export interface GoType {
  readonly name: string;
  readonly methods?: Readonly<Record<string, GoFunction>>;
  /** What a map gives for a key that it does not have. */
  readonly zero?: GoValue;
  /** True for an empty list or map that is nil. */
  readonly isNil?: boolean;
}

const types = new WeakMap<object, GoType>();

/** Gives a list or map a type, such as `[]string`, and returns it. */
export function withType<T extends readonly GoValue[] | GoMap>(value: T, type: GoType): T {
  types.set(value, type);
  return value;
}

/** The type that `withType` gave to a value. */
export function typeOf(value: GoValue): GoType | undefined {
  return types.get(value as object);
}

/**
 * The parameter types of functions. `value` accepts everything, and keeps missing and nil values apart. A name with a
 * dot, such as `time.Time`, is the type of a GoObject.
 */
export type ParameterType =
  'any' | 'value' | 'string' | 'bool' | 'int' | 'int64' | 'float64' | 'list' | 'map' | `${string}.${string}`;

/** A function for templates. Create it with goFunction. */
export class GoFunction {
  readonly parameters: readonly ParameterType[];
  /** True if the last parameter accepts any number of arguments. */
  readonly isVariadic: boolean;
  readonly call: (args: readonly Operand[]) => Operand;

  constructor(parameters: readonly ParameterType[], isVariadic: boolean, call: (args: readonly Operand[]) => Operand) {
    this.parameters = parameters;
    this.isVariadic = isVariadic;
    this.call = call;
  }
}

/** An element of a map or list. Go treats it as an `interface {}` until a pipeline passes it on, as errors show. */
export class Element {
  readonly value: GoValue;

  constructor(value: GoValue) {
    this.value = value;
  }
}

/** A value, or an element of a map or list. A missing value is undefined; a nil value is an element with null. */
export type Operand = GoValue | Element;

/** The value itself. Returns undefined if it is missing or nil. */
export function valueOf(operand: Operand): GoValue {
  return (operand instanceof Element ? operand.value : operand) ?? undefined;
}

interface ParameterValues {
  any: GoValue;
  value: Operand;
  string: string;
  bool: boolean;
  int: bigint;
  int64: bigint;
  float64: number;
  list: readonly GoValue[];
  map: GoMap;
  [name: `${string}.${string}`]: GoObject;
}

type ArgumentsOf<P extends readonly string[]> = P extends readonly [
  infer First,
  ...infer Rest extends readonly string[],
]
  ? First extends `...${infer Many extends ParameterType}`
    ? ParameterValues[Many][]
    : First extends ParameterType
      ? [ParameterValues[First], ...ArgumentsOf<Rest>]
      : never
  : [];

/**
 * Creates a function for templates from its parameter types: `goFunction(['string', '...any'], (format, ...values) =>
 * …)`. The template checks the types and reports mistakes like Go. If the function throws, the template fails with this
 * error.
 */
export function goFunction<const P extends readonly (ParameterType | `...${ParameterType}`)[]>(
  parameters: P,
  call: (...args: ArgumentsOf<P>) => Operand,
): GoFunction {
  const isVariadic = parameters.at(-1)?.startsWith('...') ?? false;
  const types = parameters.map((name) => name.replace('...', '') as ParameterType);
  return new GoFunction(types, isVariadic, (args) => call(...(args as ArgumentsOf<P>)));
}

/** Creates an int, the type of Go's constants and lengths. */
export function goInt(value: bigint | number): GoInteger {
  return new GoInteger('int', BigInt(value));
}

/** The value of a whole number of any type. Returns undefined for other values. */
export function wholeNumberOf(value: GoValue): bigint | undefined {
  if (typeof value === 'bigint') return value;
  return value instanceof GoInteger ? value.value : undefined;
}

/** The entries of a map, with or without methods. Returns undefined for other values. */
export function mapOf(value: GoValue): GoMap | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  if (value instanceof GoObject) return value.kind === 'map' ? value.fields : undefined;
  if (value instanceof GoInteger || value instanceof GoComplex || value instanceof GoFunction) return undefined;
  return value as GoMap;
}

/** The keys of a map in the order in which Go prints them: by character codes. */
export function sortedKeys(map: GoMap): string[] {
  return Object.keys(map).sort(compareText);
}

/** Go's name of a value's type. */
export function typeName(value: Operand): string {
  switch (typeof value) {
    case 'string':
      return 'string';
    case 'boolean':
      return 'bool';
    case 'number':
      return 'float64';
    case 'bigint':
      return 'int64';
    case 'undefined':
      return '<nil>';
    default:
  }
  if (value === null || value instanceof Element) return 'interface {}';
  if (value instanceof GoInteger || value instanceof GoObject) return value.type;
  if (value instanceof GoComplex) return 'complex128';
  if (value instanceof GoFunction) return functionType(value);
  return typeOf(value)?.name ?? (Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}');
}

function functionType(value: GoFunction): string {
  const names = value.parameters.map(parameterTypeName);
  if (value.isVariadic) names.push(`...${names.pop()}`);
  return `func(${names.join(', ')}) interface {}`;
}

/** Go's name of a parameter's type. */
export function parameterTypeName(type: ParameterType): string {
  const names = { any: 'interface {}', value: 'reflect.Value', list: '[]interface {}', map: 'map[string]interface {}' };
  return type in names ? names[type as keyof typeof names] : type;
}

/** Reads JSON like kubectl: whole numbers become int64, so that 1000000 is not printed as 1e+06. */
export function fromJson(value: unknown): GoValue {
  if (typeof value === 'number')
    return Number.isInteger(value) && Math.abs(value) < 2 ** 63 ? bigintOfDigits(value) : value;
  if (typeof value !== 'object' || value === null) return value as GoValue;
  const fields = value as Readonly<Record<string, unknown>>;
  let copy: Record<string, unknown> | undefined;
  for (const key of Object.keys(fields)) {
    const inner = fromJson(fields[key]);
    if (inner === fields[key]) continue;
    copy ??= (Array.isArray(value) ? [...value] : { ...fields }) as Record<string, unknown>;
    copy[key] = inner;
  }
  return (copy ?? value) as GoValue;
}
