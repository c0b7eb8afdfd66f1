import { parseDurationNanos } from '../../../formats/index.ts';
import { decodeExactText, encodeText, parseBool } from '../../../base/index.ts';
import { formatDurationSeconds, formatTimestamp, newDuration, newTimestamp, parseTimestamp } from './time.ts';
import {
  CelDuration,
  CelError,
  CelTimestamp,
  CelTypeValue,
  CelUint,
  fitsInt,
  fitsUint,
  typeNameOf,
  type Value,
} from './value.ts';

/** Returns the number if it fits into a signed 64-bit integer, otherwise an overflow error. */
export function checkedInt(value: bigint): bigint | CelError {
  return fitsInt(value) ? value : new CelError('integer overflow');
}

/** Returns a uint if the number fits into 64 bits, otherwise an overflow error. */
export function checkedUint(value: bigint): CelUint | CelError {
  return fitsUint(value) ? new CelUint(value) : new CelError('unsigned integer overflow');
}

/** The functions bool, bytes, double, … by name. They return undefined if the conversion does not exist. */
export const conversions: Readonly<Record<string, (value: Value) => Value | undefined>> = {
  bool: toBool,
  bytes: toBytes,
  double: toDouble,
  duration: toDuration,
  dyn: (value) => value,
  int: toInt,
  string: toText,
  timestamp: toTimestamp,
  type: (value) => new CelTypeValue(typeNameOf(value)),
  uint: toUint,
};

function conversionError(to: string): CelError {
  return new CelError(`type conversion error from 'string' to '${to}'`);
}

function toBool(value: Value): Value | undefined {
  if (typeof value === 'boolean') return value;
  if (typeof value !== 'string') return undefined;
  return parseBool(value) ?? conversionError('bool');
}

function toBytes(value: Value): Value | undefined {
  if (value instanceof Uint8Array) return value;
  return typeof value === 'string' ? encodeText(value) : undefined;
}

function toDouble(value: Value): Value | undefined {
  if (typeof value === 'number') return value;
  if (typeof value === 'bigint') return Number(value);
  if (value instanceof CelUint) return Number(value.value);
  if (typeof value !== 'string') return undefined;
  if (/^[+-]?(?:inf|infinity)$/i.test(value)) return value.startsWith('-') ? -Infinity : Infinity;
  if (/^nan$/i.test(value)) return Number.NaN;
  if (!/^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?$/.test(value)) return conversionError('double');
  const number = Number(value);
  return Number.isFinite(number) ? number : conversionError('double');
}

function toInt(value: Value): Value | undefined {
  if (typeof value === 'bigint') return value;
  if (typeof value === 'number') {
    return value > -(2 ** 63) && value < 2 ** 63 ? BigInt(Math.trunc(value)) : new CelError('integer overflow');
  }
  if (value instanceof CelUint) return checkedInt(value.value);
  if (value instanceof CelDuration) return value.nanoseconds;
  if (value instanceof CelTimestamp) {
    const seconds = value.nanoseconds / 1_000_000_000n;
    return value.nanoseconds % 1_000_000_000n < 0n ? seconds - 1n : seconds;
  }
  if (typeof value !== 'string') return undefined;
  if (!/^[+-]?\d+$/.test(value)) return conversionError('int');
  const number = BigInt(value.replace('+', ''));
  return fitsInt(number) ? number : conversionError('int');
}

function toUint(value: Value): Value | undefined {
  if (value instanceof CelUint) return value;
  if (typeof value === 'bigint') return checkedUint(value);
  if (typeof value === 'number') {
    return value >= 0 && value < 2 ** 64
      ? new CelUint(BigInt(Math.trunc(value)))
      : new CelError('unsigned integer overflow');
  }
  if (typeof value !== 'string') return undefined;
  if (!/^\d+$/.test(value)) return conversionError('uint');
  const number = BigInt(value);
  return fitsUint(number) ? new CelUint(number) : conversionError('uint');
}

/** The function `string`. Returns undefined if the value can't be converted. */
export function toText(value: Value): Value | undefined {
  switch (typeof value) {
    case 'string':
      return value;
    case 'boolean':
    case 'bigint':
      return String(value);
    case 'number':
      return goNumber(value, gExponent);
    default:
      if (value instanceof CelUint) return String(value.value);
      if (value instanceof CelDuration) return formatDurationSeconds(value);
      if (value instanceof CelTimestamp) return formatTimestamp(value);
      if (!(value instanceof Uint8Array)) return undefined;
      return decodeExactText(value) ?? new CelError('invalid UTF-8 in bytes, cannot convert to string');
  }
}

function toDuration(value: Value): Value | undefined {
  if (value instanceof CelDuration) return value;
  if (typeof value === 'bigint') return newDuration(value);
  if (typeof value !== 'string') return undefined;
  const nanoseconds = parseDurationNanos(value);
  return nanoseconds === undefined ? conversionError('google.protobuf.Duration') : newDuration(nanoseconds);
}

function toTimestamp(value: Value): Value | undefined {
  if (value instanceof CelTimestamp) return value;
  if (typeof value === 'bigint') return newTimestamp(value * 1_000_000_000n);
  if (typeof value !== 'string') return undefined;
  const nanoseconds = parseTimestamp(value);
  if (nanoseconds !== undefined) return newTimestamp(nanoseconds);
  return conversionError('google.protobuf.Timestamp');
}

/** Go's %g uses an exponent from this power of ten on. %v uses the one below. */
const gExponent = 6;
const vExponent = 21;

/** Formats a number like Go's %v, or like %g with exponentFrom. */
export function goNumber(value: number, exponentFrom = vExponent): string {
  if (Number.isNaN(value)) return 'NaN';
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf';
  if (value === 0) return Object.is(value, -0) ? '-0' : '0';
  const [mantissa = '', exponentText = '0'] = value.toExponential().split('e');
  const exponent = Number(exponentText);
  if (exponent >= -4 && exponent < exponentFrom) return String(value);
  return `${mantissa}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
}

/** Formats a value for an error message. Kubernetes: Go's %v of a ref.Val. */
export function shown(value: Value): string {
  const text = typeof value === 'number' ? goNumber(value) : toText(value);
  return typeof text === 'string' ? text : value === null ? 'null' : typeNameOf(value);
}
