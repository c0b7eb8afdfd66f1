import { decodeBase64, decodeText } from '../../base/index.ts';
import { writeFloat } from './write-scalar.ts';

/** A value that is neither a list nor a map. Only whole numbers that a float64 can't hold exactly are bigints. */
export type YamlScalar = string | number | bigint | boolean | null;

/**
 * The version of Go's library whose rules count. Kubernetes and Helm read with 2, in which `yes` and `on` are true.
 * kustomize and Compose read with 3, in which they are strings. In both, `010` is 8, and dates stay strings.
 */
export type YamlVersion = 2 | 3;

type Words = readonly (readonly [YamlScalar, spellings: string])[];

const commonWords: Words = [
  [true, 'true True TRUE'],
  [false, 'false False FALSE'],
  [null, ' ~ null Null NULL'],
  [Number.NaN, '.nan .NaN .NAN'],
  [Infinity, '.inf .Inf .INF +.inf +.Inf +.INF'],
  [-Infinity, '-.inf -.Inf -.INF'],
];
const oldWords: Words = [
  [true, 'y Y yes Yes YES on On ON'],
  [false, 'n N no No NO off Off OFF'],
];
const wordMap = (words: Words): ReadonlyMap<string, YamlScalar> =>
  new Map(words.flatMap(([value, spellings]) => spellings.split(' ').map((word) => [word, value] as const)));
const wordsOf = { 2: wordMap([...commonWords, ...oldWords]), 3: wordMap(commonWords) } as const;

/** What a value without quotes and without a tag means. */
export function resolvePlain(source: string, version: YamlVersion = 2): YamlScalar {
  const word = source.length > 5 ? undefined : wordsOf[version].get(source);
  if (word !== undefined) return word;
  const first = source.charAt(0);
  if (first === '.') return /^\.\d+(_\d+)*(e[-+]?\d+(_\d+)*)?$/i.test(source) ? (readNumber(source) ?? source) : source;
  return (first >= '0' && first <= '9') || first === '-' || first === '+' ? (readNumber(source) ?? source) : source;
}

/** True if a number is written as a whole number, and not as `1.0` or `1e3`. */
export function isWrittenWhole(source: string): boolean {
  return readWhole(source.replaceAll('_', '')) !== undefined;
}

/** The exact value of a number that is written as a whole one beyond 2^53, even if it has more than 64 bits. */
export function unsafeWholeOf(source: string, value: number | bigint): bigint | undefined {
  if (typeof value === 'bigint') return value;
  if (Math.abs(value) <= Number.MAX_SAFE_INTEGER || !/^[-+]?[\d_]+$/.test(source)) return undefined;
  return BigInt(source.replaceAll('_', ''));
}

/** What a value with a tag such as `!!int` means. Returns Go's problem if it does not fit the tag. */
export function resolveTagged(source: string, tag: string, version: YamlVersion): YamlScalar | { problem: string } {
  if (tag === '!!binary') {
    const bytes = decodeBase64(source);
    return bytes === undefined ? { problem: '!!binary value contains invalid base64 data' } : decodeText(bytes);
  }
  if (!/^!!(int|float|bool|null|timestamp)$/.test(tag)) return source;
  if (tag === '!!timestamp' && /^\d{4}-\d\d?-\d\d?/.test(source)) return source;
  const value = resolvePlain(source, version);
  const found = tagOf(value, source);
  const fits = found === tag || (found === '!!int' && tag === '!!float');
  return fits ? value : { problem: `cannot decode ${found} \`${source}\` as a ${tag}` };
}

function tagOf(value: YamlScalar, source: string): string {
  if (value === null) return '!!null';
  if (typeof value === 'string') return '!!str';
  if (typeof value === 'boolean') return '!!bool';
  return isWrittenWhole(source) ? '!!int' : '!!float';
}

function readNumber(source: string): number | bigint | undefined {
  if (/^[1-9]\d{0,14}$/.test(source)) return Number(source);
  const text = source.replaceAll('_', '');
  const whole = readWhole(text);
  if (whole !== undefined) return Number.isSafeInteger(Number(whole)) ? Number(whole) : whole;
  return /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i.test(text) && Number.isFinite(Number(text))
    ? Number(text)
    : undefined;
}

function readWhole(text: string): bigint | undefined {
  const [, sign, digits] = /^([-+]?)(0x[\da-f]{1,32}|0o?[0-7]{1,32}|0b[01]{1,64}|0|[1-9]\d{0,19})$/i.exec(text) ?? [];
  if (digits === undefined) return undefined;
  const whole = BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  return whole >= -(2n ** 63n) && whole < (sign === '+' ? 2n ** 63n : 2n ** 64n) ? whole : undefined;
}

/** A float where a string is needed. It keeps only the digits of a float32, so 1.10 is `1.1`. */
export function float32Text(value: number): string {
  const rounded = Math.fround(value);
  if (Number.isNaN(rounded)) return '.nan';
  if (!Number.isFinite(rounded)) return rounded > 0 ? '.inf' : '-.inf';
  if (Object.is(value, -0)) return '-0';
  const short = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((digits) => Number(value.toPrecision(digits)));
  return writeFloat(short.find((other) => Math.fround(other) === rounded) ?? value);
}
