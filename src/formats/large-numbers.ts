/**
 * Go keeps whole numbers of 64 bits, but a JavaScript number has 53. A *large number* is a whole number that would be
 * printed with other digits after it has been a JavaScript number. Readers refuse it, unless their caller keeps it.
 */
import { serverText } from '../base/index.ts';
import { type Mark, YamlError } from './yaml/yaml-error.ts';

/** Gives the value of a large number, in place of the refusal. */
export type OnLargeNumber = (whole: bigint) => number | bigint;

/** Keeps a large number as a bigint. */
export const keepDigits: OnLargeNumber = (whole) => whole;

/** A text has a large number. */
export class LargeNumberError extends YamlError {}

/** True if a JavaScript number would print other digits. So all that was rounded and stored earlier still passes. */
export function isLargeNumber(whole: bigint): boolean {
  return String(Number(whole)) !== String(whole);
}

/** `Number(text)`, but throws a LargeNumberError for a large number. */
export function parseExactNumber(text: string): number {
  if (/^[-+]?\d+$/.test(text) && isLargeNumber(BigInt(text))) throw largeNumberError(BigInt(text));
  return Number(text);
}

/** The whole number with the digits that JSON has for it. `BigInt` alone gives those of the nearest binary number. */
export function bigintOfDigits(value: number): bigint {
  return BigInt(Number.isSafeInteger(value) || Math.abs(value) >= 1e21 ? value : String(value));
}

/** The refusal of a large number. It omits the rounded number, which no mask would find if the number is a password. */
export function largeNumberError(whole: bigint, mark: Mark = { line: 0, column: 0 }): LargeNumberError {
  const text = serverText(
    'Drydock would round the number {0}, because it has too many digits. If the field takes a string, put it in quotes',
    whole,
  );
  return new LargeNumberError(text, mark);
}

/**
 * True for a bound in a CustomResourceDefinition, such as `maximum: 9223372036854775807`. Kubernetes rounds it too.
 * `parents` has the keys of the maps around the number.
 */
export function isSchemaBound(key: string | undefined, parents: readonly (string | undefined)[]): boolean {
  return (key === 'maximum' || key === 'minimum') && parents.includes('openAPIV3Schema');
}

/** The smallest large number has 16 digits. */
const manyDigits = /\d{16}/;
/** A string with its text, a number with its fraction and exponent, or a brace: `"id"`, `-12`, `1.5e3`, `{`. */
const jsonToken = /"([^"\\]*(?:\\.[^"\\]*)*)"|(-?\d+)([.eE][-+.\deE]*)?|[{}]/g;

/** JSON.parse, but a large number throws a LargeNumberError, or gets its value from `onLargeNumber`. */
export function parseExactJson(text: string, onLargeNumber?: OnLargeNumber): unknown {
  const value: unknown = JSON.parse(text);
  if (!manyDigits.test(text)) return value;

  const prefix = prefixFor(text);
  let key: string | undefined;
  const parents: (string | undefined)[] = [];
  const marked = text.replace(jsonToken, (token, string?: string, digits?: string, fraction?: string, at = 0) => {
    key = token === '}' ? parents.pop() : (string ?? key);
    if (token === '{') parents.push(key);
    if (digits === undefined || fraction !== undefined || !isLargeNumber(BigInt(digits))) return token;
    if (isSchemaBound(key, parents)) return token;
    if (onLargeNumber === undefined) throw largeNumberError(BigInt(digits), markAt(text, at));
    return `"${prefix}${digits}"`;
  });
  if (onLargeNumber === undefined || marked === text) return value;
  return JSON.parse(marked, (_, inner: unknown) =>
    typeof inner === 'string' && inner.startsWith(prefix) ? onLargeNumber(BigInt(inner.slice(prefix.length))) : inner,
  );
}

/** Throws a LargeNumberError if a JSON text, which the caller has parsed already, has a large number. */
export function refuseLargeNumbers(json: string): void {
  if (manyDigits.test(json)) parseExactJson(json);
}

/** JSON.stringify, but a bigint is written with all its digits. */
export function stringifyExactJson(value: unknown): string {
  const write = (prefix: string): string =>
    JSON.stringify(value, (_, inner: unknown) => (typeof inner === 'bigint' ? `${prefix}${inner}` : inner));
  const prefix = prefixFor(write(''));
  return write(prefix).replace(new RegExp(`"${prefix}(-?\\d+)"`, 'g'), '$1');
}

/** Marks the strings that stand for a bigint, so it is a word that the text lacks. */
function prefixFor(text: string): string {
  const taken = new Set(text.match(/bigint\d+:/g));
  let count = 0;
  while (taken.has(`bigint${count}:`)) count++;
  return `bigint${count}:`;
}

function markAt(text: string, offset: number): Mark {
  const lines = text.slice(0, offset).split('\n');
  return { line: lines.length - 1, column: lines.at(-1)?.length ?? 0 };
}
