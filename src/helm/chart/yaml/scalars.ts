import { decodeBase64, decodeText } from '../../../base/index.ts';
import { type GoValue, printText } from '../../../template/index.ts';
import { isTable } from '../tables.ts';

const words = new Map<string, GoValue>(
  (
    [
      [true, 'y Y yes Yes YES true True TRUE on On ON'],
      [false, 'n N no No NO false False FALSE off Off OFF'],
      [null, ' ~ null Null NULL'],
      [Number.NaN, '.nan .NaN .NAN'],
      [Infinity, '.inf .Inf .INF +.inf +.Inf +.INF'],
      [-Infinity, '-.inf -.Inf -.INF'],
    ] as const
  ).flatMap(([value, texts]) => texts.split(' ').map((text) => [text, value] as const)),
);

/** What a text means in YAML 1.1: `no` is false, and `010` is 8. Dates stay texts. */
export function readScalar(source: string, isPlain: boolean, tag: string | undefined): GoValue {
  if (tag === '!!binary') return decodeText(decodeBase64(source) ?? new Uint8Array());
  if (tag === undefined ? !isPlain : !/^!!(int|float|bool|null)$/.test(tag)) return source;
  const word = words.get(source);
  if (word !== undefined) return word;
  return (/^[-+.\d]/.test(source) ? readNumber(source.replaceAll('_', '')) : undefined) ?? source;
}

function readNumber(text: string): GoValue {
  const [, sign, digits] = /^([-+]?)(0x[\da-f]{1,32}|0o?[0-7]{1,32}|0b[01]{1,64}|0|[1-9]\d{0,19})$/i.exec(text) ?? [];
  if (digits !== undefined) {
    const whole = BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
    if (whole >= -(2n ** 63n) && whole < 2n ** 64n) return whole;
  }
  return /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i.test(text) && Number.isFinite(Number(text))
    ? Number(text)
    : undefined;
}

/** A number or boolean where a text is needed. A fraction keeps only the digits of a float32, so 1.10 is `1.1`. */
export function scalarText(value: GoValue): string {
  if (typeof value !== 'number') return String(value);
  const short = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((digits) => Number(value.toPrecision(digits)));
  return printText([short.find((other) => Math.fround(other) === Math.fround(value)) ?? value]);
}

/** A value as Go's `%#v` shows it. */
export function sourceText(value: GoValue): string {
  if (value === null) return 'interface {}(nil)';
  if (Array.isArray(value)) return `[]interface {}{${value.map(sourceText).join(', ')}}`;
  if (!isTable(value)) return typeof value === 'string' ? JSON.stringify(value) : String(value);
  const pairs = Object.entries(value).map(([key, inner]) => `${sourceText(key)}:${sourceText(inner)}`);
  return `map[interface {}]interface {}{${pairs.join(', ')}}`;
}
