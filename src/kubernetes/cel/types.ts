/** The kinds of types. Kubernetes: cel-go common/types, Kind. */
export type TypeKind =
  | 'dyn'
  | 'error'
  | 'null'
  | 'bool'
  | 'bytes'
  | 'double'
  | 'duration'
  | 'int'
  | 'string'
  | 'timestamp'
  | 'uint'
  | 'list'
  | 'map'
  | 'object'
  | 'opaque'
  | 'type'
  | 'parameter';

/** A type for the checker. Two types are equal if their texts and kinds are equal. */
export interface CelType {
  readonly kind: TypeKind;
  /** The result of type() at run time: list, google.protobuf.Timestamp. */
  readonly name: string;
  readonly parameters: readonly CelType[];
  /** The name in error messages: list(int). */
  readonly text: string;
}

function simple(kind: TypeKind, name: string = kind, text = name): CelType {
  return Object.freeze({ kind, name, parameters: Object.freeze([]), text });
}

export const dyn = simple('dyn');
export const error = simple('error', '!error!');
export const nullType = simple('null', 'null_type', 'null');
export const bool = simple('bool');
export const bytes = simple('bytes');
export const double = simple('double');
export const duration = simple('duration', 'google.protobuf.Duration', 'duration');
export const int = simple('int');
export const string = simple('string');
export const timestamp = simple('timestamp', 'google.protobuf.Timestamp', 'timestamp');
export const uint = simple('uint');
/** The type of a type whose parameter is unknown. */
const type = simple('type');

/** Creates list(element). */
export function listType(element: CelType): CelType {
  return parameterized('list', 'list', [element]);
}

/** Creates map(key, value). */
export function mapType(key: CelType, value: CelType): CelType {
  return parameterized('map', 'map', [key, value]);
}

/** Creates optional_type(value). */
export function optionalType(value: CelType): CelType {
  return parameterized('opaque', 'optional_type', [value]);
}

/** Creates type(of). */
export function typeType(of: CelType): CelType {
  return parameterized('type', 'type', [of]);
}

/** Creates a type with fields. The environment finds the fields by the type's name. */
export function objectType(name: string): CelType {
  return simple('object', name);
}

/** Creates a type without fields, whose values only functions can use. */
export function opaqueType(name: string): CelType {
  return simple('opaque', name);
}

/** Creates a type parameter: a placeholder in an overload's signature, or for a type that is not known yet. */
export function typeParameter(name: string): CelType {
  return simple('parameter', name);
}

/** Creates a type that has parameters, such as list(int). */
export function parameterized(kind: TypeKind, name: string, parameters: readonly CelType[]): CelType {
  return { kind, name, parameters, text: `${name}(${parameters.map((parameter) => parameter.text).join(', ')})` };
}

/** True if two types are equal. */
export function sameType(left: CelType, right: CelType): boolean {
  return left === right || (left.kind === right.kind && left.text === right.text);
}

/** True if every value is allowed for this type. */
export function isDynOrError(type: CelType): boolean {
  return type.kind === 'dyn' || type.kind === 'error';
}

/** The type inside an optional_type. Returns undefined for other types. */
export function unwrappedOptional(type: CelType): CelType | undefined {
  return type.kind === 'opaque' && type.name === 'optional_type' ? type.parameters[0] : undefined;
}

const named: ReadonlyMap<string, CelType> = new Map(
  [dyn, nullType, bool, bytes, double, duration, int, string, timestamp, uint, type].map((type) => [type.text, type]),
);
const opaqueNames: ReadonlySet<string> = new Set(['net.IP', 'net.CIDR']);

/** Parses a type for the tables in this folder. Single capitals are parameters, names with a dot are objects. */
export function parseType(text: string): CelType {
  const open = text.indexOf('(');
  if (open >= 0) {
    const parameters = splitParameters(text.slice(open + 1, -1)).map(parseType);
    const name = text.slice(0, open);
    return parameterized(name === 'list' || name === 'map' || name === 'type' ? name : 'opaque', name, parameters);
  }
  const known = named.get(text);
  if (known !== undefined) return known;
  if (/^[A-Z]$/.test(text)) return typeParameter(text);
  return opaqueNames.has(text) ? opaqueType(text) : objectType(text);
}

function splitParameters(text: string): string[] {
  const parts: string[] = [];
  let depth = 0;
  let from = 0;
  for (let index = 0; index < text.length; index++) {
    const char = text[index];
    if (char === '(') depth++;
    else if (char === ')') depth--;
    else if (char === ',' && depth === 0) {
      parts.push(text.slice(from, index).trim());
      from = index + 1;
    }
  }
  parts.push(text.slice(from).trim());
  return parts;
}
