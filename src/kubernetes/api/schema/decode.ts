import { parseDuration } from '../../../formats/index.ts';
import { setOwn } from '../json-object.ts';
import { canonicalQuantity, QuantityError } from '../quantity.ts';
import { canonicalTime } from '../time.ts';
import type { ListSchema, MapSchema, ObjectSchema, ScalarSchema, Schema } from './schema.ts';
import { describeTimeError } from './time-error.ts';

/**
 * The deepest nesting of objects. Freezing, encoding and merging are recursive. Upstream's limit of 10,000 levels would
 * cause a stack overflow.
 */
export const depthMax = 1000;

/** A value can't be decoded into its type. The message is the same as that of Go's JSON decoder. */
export class DecodeError extends Error {
  /** The message that upstream uses for strategic merge patches instead. */
  readonly conversion: string;
  constructor(message: string, conversion = message) {
    super(message);
    this.name = 'DecodeError';
    this.conversion = conversion;
  }
}

export interface Decoded {
  readonly value: object;
  /** Paths of fields that are not in the schema, e.g. spec.foo. They were removed. */
  readonly unknownFields: readonly string[];
}

/**
 * Decodes JSON like Go decodes it into a struct of the schema's type. It removes unknown fields, nulls and empty
 * optional fields. It fills in required fields and plain structs, and makes quantities and times canonical. The result
 * shares unchanged parts with the input. Throws DecodeError. Kubernetes: apimachinery/pkg/runtime/serializer/json over
 * sigs.k8s.io/json.
 */
export function decodeStrict(value: unknown, schema: ObjectSchema): Decoded {
  const decoder = new Decoder();
  const decoded = decoder.root(value, schema);
  return { value: decoded, unknownFields: decoder.unknownFields };
}

const nothingUnknown: readonly string[] = Object.freeze([]);
/**
 * The most unknown fields that are reported. Others are removed silently.
 * Kubernetes: sigs.k8s.io/json, saveStrictError.
 */
const unknownFieldsMax = 100;
/** Returned for a value that must be removed. */
const drop = Symbol('drop');

class Decoder {
  unknownFields: readonly string[] = nothingUnknown;
  /** The keys and indexes on the path to the current value. */
  private readonly path: (string | number)[] = [];
  private depth = 0;
  /** The positions in `path` that are keys of maps. */
  private readonly mapDepths: number[] = [];
  /** The struct that contains the current field, for error messages. */
  private struct: ObjectSchema | undefined;

  root(value: unknown, schema: ObjectSchema): object {
    if (value === null || value === undefined) return zeroObject(schema);
    return this.object(value, schema);
  }

  private object(value: unknown, schema: ObjectSchema): object {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) this.fail(value, schema);
    const outer = this.struct;
    this.struct = schema;
    const depth = this.enter();
    const source = value as Readonly<Record<string, unknown>>;
    let result: Record<string, unknown> | undefined;
    for (const key in source) {
      const item = source[key];
      const field = schema.fields.get(key);
      let decoded: unknown;
      if (field === undefined) {
        if (schema.preservesUnknown) continue;
        this.path[depth] = key;
        this.unknown(depth);
        decoded = drop;
      } else {
        this.path[depth] = key;
        decoded = item === null || item === undefined ? drop : this.value(item, field.schema);
        if (decoded !== drop && !field.required && !field.pointer && isEmpty(decoded, field.schema)) decoded = drop;
      }
      if (decoded === item) continue;
      result ??= { ...source };
      if (decoded === drop) delete result[key];
      else result[key] = decoded;
    }
    for (const field of schema.filled) {
      const target = result ?? source;
      if (target[field.name] !== undefined) continue;
      result ??= { ...source };
      result[field.name] = zeroOf(field.schema);
    }
    this.depth = depth;
    this.path.length = depth;
    this.struct = outer;
    return result ?? source;
  }

  private value(value: unknown, schema: Schema): unknown {
    switch (schema.type) {
      case 'object':
        return this.object(value, schema);
      case 'list':
        return this.list(value, schema);
      case 'map':
        return this.map(value, schema);
      case 'any':
        if (typeof value === 'object') this.checkDepth(value, this.depth);
        return value;
      default:
        return this.scalar(value, schema);
    }
  }

  private list(value: unknown, schema: ListSchema): unknown {
    if (!Array.isArray(value)) this.fail(value, schema);
    const depth = this.enter();
    let result: unknown[] | undefined;
    for (let index = 0; index < value.length; index++) {
      const item: unknown = value[index];
      this.path[depth] = index;
      const decoded = item === null || item === undefined ? zeroOf(schema.items) : this.value(item, schema.items);
      if (decoded === item) continue;
      result ??= value.slice();
      result[index] = decoded;
    }
    this.depth = depth;
    this.path.length = depth;
    return result ?? value;
  }

  private map(value: unknown, schema: MapSchema): unknown {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) this.fail(value, schema);
    const depth = this.enter();
    this.mapDepths.push(depth);
    const source = value as Readonly<Record<string, unknown>>;
    let result: Record<string, unknown> | undefined;
    for (const key in source) {
      const item = source[key];
      this.path[depth] = key;
      const decoded = item === null || item === undefined ? zeroOf(schema.values) : this.value(item, schema.values);
      if (decoded === item) continue;
      result ??= { ...source };
      setOwn(result, key, decoded);
    }
    this.mapDepths.pop();
    this.depth = depth;
    this.path.length = depth;
    return result ?? source;
  }

  private scalar(value: unknown, schema: ScalarSchema): unknown {
    switch (schema.type) {
      case 'string':
        if (typeof value !== 'string') this.fail(value, schema);
        return value;
      case 'boolean':
        if (typeof value !== 'boolean') this.fail(value, schema);
        return value;
      case 'int32':
      case 'int64':
        if (typeof value !== 'number') this.fail(value, schema);
        if (!Number.isInteger(value) || (schema.type === 'int32' && (value > 2147483647 || value < -2147483648)))
          this.fail(value, schema, `number ${value}`);
        return value;
      case 'number':
        if (typeof value !== 'number') this.fail(value, schema);
        return value;
      case 'quantity':
        return decodeQuantity(value);
      case 'int-or-string':
        if (typeof value === 'string') return value;
        if (typeof value !== 'number')
          throw new DecodeError(`json: cannot unmarshal ${kindOf(value)} into Go value of type int32`);
        if (!Number.isInteger(value))
          throw new DecodeError(`json: cannot unmarshal number ${value} into Go value of type int32`);
        return value;
      case 'time':
      case 'micro-time': {
        if (typeof value !== 'string')
          throw new DecodeError(`json: cannot unmarshal ${kindOf(value)} into Go value of type string`);
        const text = canonicalTime(value, schema.type === 'time' ? 'time' : 'micro');
        if (text === undefined)
          throw new DecodeError(describeTimeError(value, schema.type === 'time' ? 'time' : 'micro'));
        return text;
      }
      case 'duration':
        if (typeof value !== 'string')
          throw new DecodeError(`json: cannot unmarshal ${kindOf(value)} into Go value of type string`);
        if (Number.isNaN(parseDuration(value)))
          throw new DecodeError(`time: invalid duration ${JSON.stringify(value)}`);
        return value;
      case 'bytes':
        if (typeof value !== 'string') this.fail(value, schema);
        return canonicalBase64(value);
    }
  }

  private enter(): number {
    const depth = this.depth;
    if (depth >= depthMax) throw new DecodeError('exceeded max depth');
    this.depth = depth + 1;
    return depth;
  }

  private checkDepth(value: unknown, depth: number): void {
    if (typeof value !== 'object' || value === null) return;
    if (depth >= depthMax) throw new DecodeError('exceeded max depth');
    const items = Array.isArray(value) ? value : Object.values(value);
    for (const item of items) if (typeof item === 'object' && item !== null) this.checkDepth(item, depth + 1);
  }

  private unknown(depth: number): void {
    let text = '';
    if (this.unknownFields.length >= unknownFieldsMax) return;
    for (const step of this.path.slice(0, depth + 1))
      text += typeof step === 'number' ? `[${step}]` : text === '' ? step : `.${step}`;
    this.unknownFields = [...this.unknownFields, text];
  }

  private fail(value: unknown, schema: Schema, what = kindOf(value)): never {
    const conversion = describeConversion(value, schema);
    if (this.struct === undefined)
      throw new DecodeError(`json: cannot unmarshal ${what} into Go value of type ${schema.goType}`, conversion);
    // Go's message contains only field names, no indexes of lists and no keys of maps.
    const names = this.path
      .slice(0, this.depth)
      .filter((step, index) => typeof step === 'string' && !this.mapDepths.includes(index))
      .join('.');
    throw new DecodeError(
      `json: cannot unmarshal ${what} into Go struct field ${this.struct.shortName}.${names} of type ${schema.goType}`,
      conversion,
    );
  }
}

function kindOf(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'boolean') return 'bool';
  return typeof value;
}

function goKindOf(value: unknown): string {
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  if (typeof value === 'object') return Array.isArray(value) ? 'slice' : 'map';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

/** Kubernetes: runtime.DefaultUnstructuredConverter, fromUnstructured. */
function describeConversion(value: unknown, schema: Schema): string {
  const kind = goKindOf(value);
  switch (schema.type) {
    case 'object':
      return `cannot restore struct from: ${kind}`;
    case 'map':
      return `cannot restore map from ${kind}`;
    case 'list':
    case 'bytes':
      return `cannot restore slice from ${kind}`;
    default: {
      // Upstream has this message for types that Go can convert: numbers to numbers, and whole numbers to strings.
      if (typeof value === 'number' && (schema.type !== 'string' || kind === 'int64') && schema.type !== 'boolean')
        return `cannot convert ${kind} to ${schema.type === 'string' ? schema.goType : schema.type}`;
      return `unrecognized type: ${schema.type === 'boolean' ? 'bool' : schema.type === 'number' ? 'float64' : schema.type}`;
    }
  }
}

function decodeQuantity(value: unknown): string {
  const text =
    typeof value === 'string' ? value.trim() : typeof value === 'number' ? String(value) : JSON.stringify(value);
  try {
    return canonicalQuantity(text);
  } catch (error) {
    if (error instanceof QuantityError) throw new DecodeError(error.message);
    throw error;
  }
}

function canonicalBase64(text: string): string {
  if (text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text)) return text;
  const plain = text.replace(/[\r\n]/g, '');
  if (plain.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(plain)) return plain;
  const wrong = text.search(/[^A-Za-z0-9+/\r\n]/);
  throw new DecodeError(`illegal base64 data at input byte ${wrong >= 0 ? wrong : Math.floor(text.length / 4) * 4}`);
}

/** True for values that Go's omitempty leaves out: zero scalars, empty lists and maps, but not structs. */
function isEmpty(value: unknown, schema: Schema): boolean {
  if (schema.type === 'object' || schema.type === 'any') return false;
  // For an IntOrString, the empty string is not the zero value.
  if (typeof value !== 'object')
    return value === 0 || (schema.type !== 'int-or-string' && (value === '' || value === false));
  if (Array.isArray(value)) return value.length === 0;
  for (const _ in value) return false;
  return true;
}

function zeroOf(schema: Schema): unknown {
  switch (schema.type) {
    case 'object':
      return zeroObject(schema);
    case 'list':
      return [];
    case 'map':
      return {};
    case 'any':
      return null;
    case 'boolean':
      return false;
    case 'int32':
    case 'int64':
    case 'number':
    case 'int-or-string':
      return 0;
    case 'quantity':
      return '0';
    case 'time':
    case 'micro-time':
      return null;
    case 'duration':
      return '0s';
    default:
      return '';
  }
}

/** The struct that Go gets from null: only empty plain structs and required fields. */
export function zeroObject(schema: ObjectSchema): object {
  const value: Record<string, unknown> = {};
  for (const field of schema.filled) value[field.name] = zeroOf(field.schema);
  return value;
}
