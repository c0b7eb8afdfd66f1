import { binaryText, floatText, hexText } from './float-text.ts';
import { isPrintable, quoteText } from './quote.ts';
import { pad, type Verb } from './verb.ts';

const bases: Readonly<Record<string, number>> = { v: 10, d: 10, b: 2, o: 8, O: 8, x: 16, X: 16 };
const prefixes: Readonly<Record<number, string>> = { 2: '0b', 16: '0x' };

/** Formats a whole number. Returns undefined if the verb is not for whole numbers. Go: fmt, fmtInteger. */
export function wholeText(value: bigint, verb: Verb): string | undefined {
  const base = bases[verb.letter];
  if (base !== undefined) return digitsText(value, base, verb);
  const isCharacter = value >= 0n && value <= 0x10ffffn && !(value >= 0xd800n && value <= 0xdfffn);
  const character = isCharacter ? String.fromCodePoint(Number(value)) : '\ufffd';
  if (verb.letter === 'c') return pad(character, verb);
  if (verb.letter === 'q') return pad(quoteText(character, "'", verb.plus), verb);
  if (verb.letter !== 'U') return undefined;
  const code = BigInt.asUintN(64, value).toString(16).toUpperCase();
  const name = verb.sharp && isCharacter && isPrintable(character) ? ` '${character}'` : '';
  return pad(`U+${code.padStart(Math.max(verb.precision ?? 0, 4), '0')}${name}`, { ...verb, zero: false });
}

function digitsText(value: bigint, base: number, verb: Verb): string {
  if (base === 10 && verb.width === undefined && verb.precision === undefined && !verb.plus && !verb.space)
    return value.toString();
  const spaced = { ...verb, zero: false };
  if (verb.precision === 0 && value === 0n) return pad('', spaced);
  const sign = value < 0n ? '-' : verb.plus ? '+' : verb.space ? ' ' : '';
  let least = verb.precision ?? 0;
  if (verb.precision === undefined && verb.zero && !verb.minus && verb.width !== undefined)
    least = verb.width - sign.length;
  let digits = (value < 0n ? -value : value).toString(base).padStart(least, '0');
  if (verb.sharp && base === 8 && !digits.startsWith('0')) digits = `0${digits}`;
  if (verb.sharp) digits = (prefixes[base] ?? '') + digits;
  if (verb.letter === 'O') digits = `0o${digits}`;
  return pad(sign + (verb.letter === 'X' ? digits.toUpperCase() : digits), spaced);
}

/** Formats a float64. Returns undefined if the verb is not for float64 numbers. Go: fmt, fmtFloat. */
export function realText(value: number, verb: Verb): string | undefined {
  if (!/^[vgGeEfFxXb]$/.test(verb.letter)) return undefined;
  const format = verb.letter === 'v' ? 'g' : (verb.letter.toLowerCase() as 'e' | 'f' | 'g' | 'x' | 'b');
  const precision = verb.precision ?? (format === 'e' || format === 'f' ? 6 : undefined);
  const text = unpaddedText(value, format, precision);
  const unsigned = text.replace(/^[+-]/, '');
  const sign = text.startsWith('-') ? '-' : verb.plus ? '+' : verb.space ? ' ' : '';
  if (!Number.isFinite(value)) {
    const shown = Number.isNaN(value) ? sign : text.startsWith('+') && sign === '' ? '+' : sign;
    return pad(shown + unsigned, { ...verb, zero: false });
  }
  const fills = format === 'g' || verb.letter === 'x';
  let digits = verb.sharp && format !== 'b' ? withPoint(unsigned, fills ? (precision ?? 6) : 0) : unsigned;
  if (/[GEX]/.test(verb.letter)) digits = digits.toUpperCase();
  if (sign !== '' && verb.zero && !verb.minus && verb.width !== undefined)
    return sign + digits.padStart(verb.width - 1, '0');
  return pad(sign + digits, verb);
}

function unpaddedText(value: number, format: 'e' | 'f' | 'g' | 'x' | 'b', precision?: number): string {
  if (!Number.isFinite(value) || (format !== 'x' && format !== 'b'))
    return floatText(value, format as 'e' | 'f' | 'g', precision);
  const sign = value < 0 || Object.is(value, -0) ? '-' : '';
  return sign + (format === 'x' ? hexText(Math.abs(value), precision) : binaryText(Math.abs(value)));
}

/** Formats `%#g`: always with a decimal point, and with zeros up to the precision. */
function withPoint(text: string, precision: number): string {
  const [mantissa = '', exponent = ''] = text.startsWith('0x') ? text.split(/(?=p)/) : text.split(/(?=e)/);
  // Go counts the x of 0x as a digit.
  const significant = mantissa.replace('.', '').replace(/^0+/, '').length;
  const zeros = precision - significant - (mantissa === '0' ? 1 : 0);
  return `${mantissa}${mantissa.includes('.') ? '' : '.'}${'0'.repeat(Math.max(zeros, 0))}${exponent}`;
}
