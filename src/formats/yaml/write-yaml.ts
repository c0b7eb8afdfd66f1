import { byYamlOrder } from './key-order.ts';
import type { YamlVersion } from './scalars.ts';
import { needsOwnLine, writeFloat, writeKey, writeNumber, writeText } from './write-scalar.ts';

/** For YAML that people go on to edit. */
export interface YamlLayout {
  /** Leaves the keys in their order. */
  readonly keepsOrder?: boolean;
  /** With false, a long string stays on one line. */
  readonly folds?: boolean;
}

/**
 * YAML as kubectl prints it: keys are sorted, lists are not indented below their key, long texts are folded after column
 * 80. Characters that upstream refuses to print (U+007F to U+009F) are escaped.
 * Version 3 of Go's library indents lists, folds nothing, and writes only bigints as whole numbers.
 */
export function toYaml(value: unknown, version: YamlVersion = 2, layout: YamlLayout = {}): string {
  const style: Style = { version, keepsOrder: false, folds: version === 2, ...layout };
  return withLineEnd(isFilled(value) ? writeBlock(value, 0, style) : writeScalar(value, 0, 0, style));
}

type Style = Required<YamlLayout> & { readonly version: YamlVersion };
type Filled = readonly unknown[] | Readonly<Record<string, unknown>>;

function isFilled(value: unknown): value is Filled {
  return typeof value === 'object' && value !== null && Object.values(value).some((item) => item !== undefined);
}

/** Writes a map or list that is not empty. Its first line has no indentation: the caller has written it. */
function writeBlock(block: Filled, indent: number, style: Style): string {
  const entries = Array.isArray(block)
    ? (block as readonly unknown[]).map((item) => `- ${writeBeside(item, indent, style)}`)
    : writeFields(block as Readonly<Record<string, unknown>>, indent, style);
  const last = entries.pop() as string;
  return [...entries.map(withLineEnd), last].join(' '.repeat(indent));
}

function writeFields(map: Readonly<Record<string, unknown>>, indent: number, style: Style): string[] {
  const margin = ' '.repeat(indent);
  const fields: string[] = [];
  for (const key of style.keepsOrder ? Object.keys(map) : Object.keys(map).sort(byYamlOrder)) {
    const value = map[key];
    if (value === undefined) continue;
    if (needsOwnLine(key)) {
      fields.push(`? ${writeScalar(key, indent, indent + 2, style)}`, `: ${writeBeside(value, indent, style)}`);
      continue;
    }
    const keyText = writeKey(key);
    if (!isFilled(value))
      fields.push(`${keyText}: ${writeScalar(value, indent, indent + [...keyText].length + 2, style)}`);
    else if (Array.isArray(value) && style.version === 2)
      fields.push(`${keyText}:\n${margin}${writeBlock(value, indent, style)}`);
    else fields.push(`${keyText}:\n${margin}  ${writeBlock(value, indent + 2, style)}`);
  }
  return fields;
}

/** Writes the value after `- `, `? ` or `: `. A map or list starts on the same line. */
function writeBeside(value: unknown, indent: number, style: Style): string {
  return isFilled(value) ? writeBlock(value, indent + 2, style) : writeScalar(value, indent, indent + 2, style);
}

/** Writes a single value, or an empty map or list. indent: the indentation of the surrounding block. */
function writeScalar(value: unknown, indent: number, column: number, style: Style): string {
  if (typeof value === 'string') return writeText(value, indent + 2, style.folds ? column : -Infinity);
  if (typeof value === 'number') return style.version === 2 ? writeNumber(value) : writeFloat(value);
  if (typeof value === 'boolean' || typeof value === 'bigint') return String(value);
  if (value === null || value === undefined) return 'null';
  return Array.isArray(value) ? '[]' : '{}';
}

/** Adds a line break, unless the text ends with one already. YAML has three kinds of them. */
function withLineEnd(text: string): string {
  return /[\n\u2028\u2029]/.test(text.at(-1) as string) ? text : `${text}\n`;
}
