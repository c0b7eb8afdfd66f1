import { isAlias, isMap, isScalar, isSeq, type Node, parseDocument, type Scalar, type YAMLMap } from 'yaml';
import { decodeBase64, decodeText } from '../../base/index.ts';
import { yamlProblem } from '../../kubectl/index.ts';
import { type GoValue, printText } from '../../template/index.ts';
import type { Values } from './chart.ts';
import { ChartError } from './error.ts';
import { isTable, put } from './tables.ts';

/** The number of values that aliases may add to a document. */
const aliasedMax = 400_000;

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

/**
 * Reads the first document of a text as Go's YAML 1.1 does. Whole numbers are bigints. Throws a ChartError whose place
 * has the line, but no file.
 */
export function readYaml(text: string): GoValue {
  const document = parseDocument(text, { schema: 'failsafe', uniqueKeys: false, logLevel: 'silent' });
  const errors = document.errors.filter(({ code }) => code !== 'MULTIPLE_DOCS');
  const [first] = errors;
  if (first === undefined) return new Reader().read(document.contents);
  const { line = 1, col = 1 } = first.linePos?.[0] ?? {};
  throw new ChartError(`error converting YAML to JSON: yaml: ${yamlProblem(errors)}`, { file: '', line, column: col });
}

function fail(problem: string): never {
  throw new ChartError(`error converting YAML to JSON: ${problem}`);
}

/** Turns the nodes of one document into values. */
class Reader {
  private readonly anchors = new Map<string, Node>();
  private readonly entered = new Set<Node>();
  private aliased = 0;

  read(node: unknown): GoValue {
    if (this.entered.size > 0 && ++this.aliased > aliasedMax) fail('yaml: document contains excessive aliasing');
    if (isAlias(node)) return this.readAlias(node.source);
    if (!isScalar(node) && !isSeq(node) && !isMap(node)) return null;
    if (node.anchor !== undefined && this.entered.size === 0) this.anchors.set(node.anchor, node);
    if (isScalar(node)) return readScalar(node);
    return isSeq(node) ? node.items.map((item) => this.read(item)) : this.readMap(node);
  }

  private readAlias(name: string): GoValue {
    const node = this.anchors.get(name) ?? fail(`yaml: unknown anchor '${name}' referenced`);
    if (this.entered.has(node)) fail(`yaml: anchor '${name}' value contains itself`);
    this.entered.add(node);
    const value = this.read(node);
    this.entered.delete(node);
    return value;
  }

  private readMap(node: YAMLMap): Values {
    const table: Values = {};
    for (const pair of node.items) {
      const [key, value] = [this.read(pair.key), this.read(pair.value)];
      if (key === '<<' && (pair.key as Scalar).type === 'PLAIN') {
        for (const other of Array.isArray(value) ? value.toReversed() : [value]) {
          if (!isTable(other)) fail('yaml: map merge requires map or sequence of maps as the value');
          for (const name of Object.keys(other)) put(table, name, other[name]);
        }
      } else if (typeof key !== 'object') put(table, scalarText(key), value);
      else if (key !== null) fail(`yaml: invalid map key: ${sourceText(key)}`);
      else fail(`unsupported map key of type: %!s(<nil>), key: <nil>, value: ${sourceText(value)}`);
    }
    return table;
  }
}

function readScalar({ source = '', type, tag }: Scalar): GoValue {
  if (tag === 'tag:yaml.org,2002:binary') return decodeText(decodeBase64(source) ?? new Uint8Array());
  const isTyped = tag === undefined ? type === 'PLAIN' : /^tag:yaml.org,2002:(int|float|bool|null)$/.test(tag);
  if (!isTyped) return source;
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
function sourceText(value: GoValue): string {
  if (value === null) return 'interface {}(nil)';
  if (Array.isArray(value)) return `[]interface {}{${value.map(sourceText).join(', ')}}`;
  if (!isTable(value)) return typeof value === 'string' ? JSON.stringify(value) : String(value);
  const pairs = Object.entries(value).map(([key, inner]) => `${sourceText(key)}:${sourceText(inner)}`);
  return `map[interface {}]interface {}{${pairs.join(', ')}}`;
}
