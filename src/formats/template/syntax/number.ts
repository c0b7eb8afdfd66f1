import { quoteText, unescapeText } from '../format/quote.ts';

/** A number constant. It can have several types: `1e3` is both a whole and a real number. */
export interface NumberNode {
  readonly kind: 'number';
  readonly position: number;
  readonly source: string;
  readonly whole: bigint | undefined;
  readonly real: number | undefined;
  readonly imaginary: number | undefined;
}

const int64Max = 2n ** 63n - 1n;
const whole = /^([+-]?)(0[xX][\da-fA-F]+|0[bB][01]+|0[oO]?[0-7]*|[1-9]\d*)$/;
const real = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?$/;
const hexReal = /^([+-]?)0[xX]([\da-fA-F]*)\.?([\da-fA-F]*)[pP]([+-]?\d+)$/;
const complex = /^(.+?)(?<![eEpP])([+-].*)i$/;

/** Parses a number constant. Returns an error message if it is invalid. Go: text/template/parse, newNumber. */
export function readNumber(source: string, position: number): NumberNode | string {
  const node = { kind: 'number', position, source, whole: undefined, real: undefined, imaginary: undefined } as const;
  if (source.startsWith("'")) return readCharacter(source, node);
  if (source.endsWith('i')) {
    const parts = complex.exec(source);
    const real = parts === null ? 0 : readReal(parts[1] as string);
    const imaginary = readReal(parts === null ? source.slice(0, -1) : (parts[2] as string));
    if (real !== undefined && imaginary !== undefined) return { ...node, real, imaginary };
  }
  const whole = readWhole(source);
  if (whole !== undefined && whole <= int64Max && whole >= -int64Max - 1n)
    return { ...node, whole, real: Number(whole) };
  if (whole !== undefined && whole > 0n && whole < 2n ** 64n) return { ...node, real: Number(whole) };
  const real = readReal(source);
  if (real === undefined) return `illegal number syntax: ${quoteText(source)}`;
  if (!/[.eEpP]/.test(source)) return `integer overflow: ${quoteText(source)}`;
  return { ...node, real, whole: Number.isInteger(real) && Math.abs(real) < 2 ** 63 ? BigInt(real) : undefined };
}

function readCharacter(source: string, node: NumberNode): NumberNode | string {
  const text = unescapeText(source.slice(1, -1), "'");
  if (text === undefined || text === '') return 'invalid syntax';
  const code = text.codePointAt(0) as number;
  if (String.fromCodePoint(code) !== text) return `malformed character constant: ${source}`;
  return { ...node, whole: BigInt(code), real: code };
}

function readWhole(source: string): bigint | undefined {
  const text = withoutUnderscores(source);
  const match = text === undefined ? null : whole.exec(text);
  if (match === null) return undefined;
  const digits = match[2] as string;
  // A leading zero also means octal.
  const literal = /^0[0-7]+$/.test(digits) ? `0o${digits.slice(1)}` : digits;
  if (/^0[oO]$/.test(literal)) return undefined;
  return match[1] === '-' ? -BigInt(literal) : BigInt(literal);
}

function readReal(source: string): number | undefined {
  const text = withoutUnderscores(source);
  if (text === undefined) return undefined;
  const hex = hexReal.exec(text);
  if (hex !== null && `${hex[2]}${hex[3]}` !== '') {
    const mantissa = Number(BigInt(`0x${hex[2]}${hex[3]}`));
    const value = mantissa * 2 ** (Number(hex[4]) - 4 * (hex[3] as string).length);
    return hex[1] === '-' ? -value : value;
  }
  const value = real.test(text) ? Number(text) : Number.NaN;
  return Number.isFinite(value) ? value : undefined;
}

/** Removes underscores. They are allowed between digits and after a prefix such as 0x; elsewhere returns undefined. */
function withoutUnderscores(source: string): string | undefined {
  if (!source.includes('_')) return source;
  if (/(?:^|[^\da-fA-FxXoObB])_|_(?:$|[^\da-fA-F])/.test(source)) return undefined;
  return source.replaceAll('_', '');
}
