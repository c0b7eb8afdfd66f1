import { type GoValue, printText, textOf, wholeNumberOf } from '../../../formats/template/index.ts';
import { bytesIn } from './go-types.ts';
import { type Spend, spendOnAll } from '../chart/work-limit.ts';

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
