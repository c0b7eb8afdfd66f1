import { compareText, encodeHex, encodeText, goQuote } from '../../../base/index.ts';
import type { TypeKind } from '../types.ts';
import { formatDurationSeconds, formatTimestamp } from '../values/time.ts';
import { toText } from '../values/convert.ts';
import {
  CelDuration,
  CelError,
  CelList,
  CelMap,
  CelOpaque,
  CelOptional,
  CelTimestamp,
  CelTypeValue,
  CelUint,
  typeNameOf,
  type Value,
} from '../values/value.ts';

const defaultPrecision = 6;

/** A format or one of its arguments is invalid. */
export class FormatError extends Error {}

interface Clause {
  /** The types that it accepts. */
  readonly kinds: readonly TypeKind[];
  /** The error message for other types. */
  readonly wrong: string;
}

const clauses: Readonly<Record<string, Clause>> = {
  s: {
    kinds: 'list map int uint double bool string timestamp bytes duration type null'.split(' ') as TypeKind[],
    wrong:
      'string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps',
  },
  d: { kinds: ['int', 'uint'], wrong: 'decimal clause can only be used on integers' },
  f: { kinds: ['double', 'string'], wrong: 'fixed-point clause can only be used on doubles' },
  e: { kinds: ['double', 'string'], wrong: 'scientific clause can only be used on doubles' },
  b: { kinds: ['int', 'uint', 'bool'], wrong: 'only integers and bools can be formatted as binary' },
  x: {
    kinds: ['int', 'uint', 'string', 'bytes'],
    wrong: 'only integers, byte buffers, and strings can be formatted as hex',
  },
  o: { kinds: ['int', 'uint'], wrong: 'octal clause can only be used on integers' },
};

/** The clause of a verb that `interpolate` has accepted. */
export const clauseOf = (verb: string): Clause => clauses[verb.toLowerCase()] as Clause;

/** The error for an argument whose type the verb does not accept. */
export const wrongType = (verb: string, typeName: string | undefined): FormatError =>
  new FormatError(`${clauseOf(verb).wrong}, was given ${typeName}`);

/** Runs 'text %s'.format([…]). Kubernetes: cel-go ext/formatting.go. */
export function formatText(format: string, args: CelList): Value {
  try {
    return interpolate(format, args.size, (verb, index, precision) => clauseText(verb, args.get(index), precision));
  } catch (error) {
    if (error instanceof FormatError) return new CelError(error.message);
    throw error;
  }
}

/** Replaces each clause by the result of show(). Throws FormatError. */
export function interpolate(
  format: string,
  argumentCount: number,
  show: (verb: string, index: number, precision: number) => string,
): string {
  let text = '';
  let next = 0;
  for (let at = 0; at < format.length;) {
    if (format[at] !== '%') {
      text += format[at++];
      continue;
    }
    if (format[at + 1] === '%') {
      text += '%';
      at += 2;
      continue;
    }
    if (next >= argumentCount) throw new FormatError(`index ${next} out of range`);
    if (at + 1 >= format.length) throw new FormatError('unexpected end of string');
    const { verb, precision, length } = readClause(format.slice(at + 1));
    try {
      text += show(verb, next++, precision);
    } catch (error) {
      throw error instanceof FormatError ? new FormatError(`error during formatting: ${error.message}`) : error;
    }
    at += 1 + length;
  }
  return text;
}

function readClause(rest: string): { verb: string; precision: number; length: number } {
  const wrong = (reason: string): FormatError => new FormatError(`could not parse formatting clause: ${reason}`);
  const match = /^\.(\d*)/.exec(rest);
  const skipped = match?.[0].length ?? 0;
  if (match !== null && skipped >= rest.length)
    throw wrong('error while parsing precision: could not find end of precision specifier');
  if (match?.[1] === '')
    throw wrong(
      'error while parsing precision: error while converting precision to integer: strconv.Atoi: parsing "": invalid syntax',
    );
  const verb = rest[skipped] ?? '';
  if (!'sdfebxXo'.includes(verb)) throw wrong(`unrecognized formatting clause "${verb}"`);
  return { verb, precision: match?.[1] === undefined ? defaultPrecision : Number(match[1]), length: skipped + 1 };
}

function clauseText(verb: string, value: Value, precision: number): string {
  if (verb === 's') return plain(value);
  if (verb === 'f' || verb === 'e') return fractionText(verb, value, precision);
  if (verb === 'X') return clauseText('x', value, precision).toUpperCase();
  const whole = value instanceof CelUint ? value.value : value;
  if (typeof whole === 'bigint') return whole.toString({ b: 2, o: 8, d: 10, x: 16 }[verb]);
  if (verb === 'b' && typeof value === 'boolean') return value ? '1' : '0';
  const bytes = typeof value === 'string' ? encodeText(value) : value;
  if (verb !== 'x' || !(bytes instanceof Uint8Array)) throw wrongType(verb, typeNameOf(value));
  return encodeHex(bytes);
}

function fractionText(verb: 'f' | 'e', value: Value, precision: number): string {
  const special: Readonly<Record<string, number>> = { NaN: Number.NaN, Infinity: Infinity, '-Infinity': -Infinity };
  const number = typeof value === 'string' ? special[value] : value;
  if (typeof number !== 'number') throw wrongType(verb, typeNameOf(value));
  if (Number.isNaN(number)) return 'NaN';
  if (!Number.isFinite(number)) return number > 0 ? '∞' : '-∞';
  const digits = Math.min(precision, 100);
  if (verb === 'f') {
    const [whole = '', fraction] = number.toFixed(digits).split('.');
    const grouped = whole.replace(/\B(?=(\d{3})+(?!\d))/g, ',');
    return fraction === undefined ? grouped : `${grouped}.${fraction}`;
  }
  const [mantissa = '', exponent = '0'] = number.toExponential(digits).split('e');
  const power = String(Math.abs(Number(exponent))).padStart(2, '0');
  return `${mantissa}×10${exponent.startsWith('-') ? '⁻' : ''}${superscript(power)}`;
}

function superscript(digits: string): string {
  return [...digits].map((digit) => '⁰¹²³⁴⁵⁶⁷⁸⁹'[Number(digit)]).join('');
}

/** Formats a value for %s. */
function plain(value: Value): string {
  if (value === null) return 'null';
  if (value instanceof CelList) return `[${value.toArray().map(literal).join(', ')}]`;
  if (value instanceof CelMap) return mapText(value);
  if (value instanceof CelTypeValue) return value.name;
  const text = toText(value);
  if (typeof text === 'string') return text;
  if (text instanceof CelError) throw new FormatError(text.message);
  throw wrongType('s', typeNameOf(value));
}

function mapText(map: CelMap): string {
  const pairs = map.keys().map((key) => {
    if (typeof key !== 'string' && typeof key !== 'boolean' && typeof key !== 'bigint' && !(key instanceof CelUint)) {
      throw new FormatError(`no formatting function for map key of type ${typeNameOf(key)}`);
    }
    return [literal(key), literal(map.find(key) ?? null)] as const;
  });
  pairs.sort(([one], [other]) => compareText(one, other));
  return `{${pairs.map(([key, value]) => `${key}:${value}`).join(', ')}}`;
}

/** Formats a value inside a list or map, in CEL's syntax. */
function literal(value: Value): string {
  if (value instanceof CelError) throw new FormatError(value.message);
  if (typeof value === 'string') return goQuote(value);
  if (value instanceof Uint8Array) return `b${goQuote(plain(value))}`;
  if (typeof value === 'number') {
    if (Number.isNaN(value)) return '"NaN"';
    return Number.isFinite(value) ? value.toFixed(defaultPrecision) : value > 0 ? '"+Inf"' : '"-Inf"';
  }
  if (value instanceof CelTimestamp) return `timestamp("${formatTimestamp(value)}")`;
  if (value instanceof CelDuration) return `duration("${formatDurationSeconds(value)}")`;
  if (value instanceof CelOpaque || value instanceof CelOptional)
    throw new FormatError(`no formatting function for ${typeNameOf(value)}`);
  return plain(value);
}
