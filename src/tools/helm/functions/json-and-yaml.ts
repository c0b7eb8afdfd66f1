import { encodeBase64 } from '../../../base/index.ts';
import { toYaml } from '../../../formats/index.ts';
import {
  GoObject,
  type GoValue,
  printText,
  sortedKeys,
  typeOf,
  wholeNumberOf,
} from '../../../formats/template/index.ts';
import { bytesIn, Struct } from './go-types.ts';

/** How JSON is written. */
interface JsonStyle {
  readonly indent?: string;
  /** Leaves <, > and & as they are. */
  readonly isRaw?: boolean;
}

/** A value as JSON, with sorted keys. Throws for NaN and infinite numbers. Go: encoding/json. */
export function jsonText(value: GoValue, style: JsonStyle = {}, margin = '\n'): string {
  if (value === null || value === undefined || typeOf(value)?.isNil) return 'null';
  if (typeof value === 'string') return quoted(value, style);
  if (typeof value === 'number' && !Number.isFinite(value))
    throw new Error(`json: unsupported value: ${printText([value])}`);
  if (typeof value !== 'object') return Object.is(value, -0) ? '-0' : String(value);
  if (wholeNumberOf(value) !== undefined) return String(wholeNumberOf(value));
  if (value instanceof Struct) return jsonText(value.json, style, margin);
  const bytes = bytesIn(value);
  if (bytes !== undefined) return `"${encodeBase64(bytes)}"`;
  const { indent } = style;
  const inner = margin + (indent ?? '');
  const block = (open: string, items: readonly string[], close: string) =>
    indent === undefined || items.length === 0
      ? `${open}${items.join(',')}${close}`
      : `${open}${inner}${items.join(`,${inner}`)}${margin}${close}`;
  const write = (item: GoValue) => jsonText(item, style, inner);
  if (Array.isArray(value)) return block('[', value.map(write), ']');
  const fields = (value instanceof GoObject ? value.fields : value) as Readonly<Record<string, GoValue>>;
  const keys = value instanceof GoObject && value.kind === 'struct' ? Object.keys(fields) : sortedKeys(fields);
  const colon = indent === undefined ? ':' : ': ';
  const entries = keys.map((key) => quoted(key, style) + colon + write(fields[key]));
  return block('{', entries, '}');
}

function quoted(text: string, { isRaw }: JsonStyle): string {
  const escaped = (sign: string) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(text)
    .replace(/\\(?:ud[89a-f]..|.)/g, (found) => (found.length > 2 ? '\\ufffd' : found))
    .replace(isRaw ? /[\u2028\u2029]/g : /[<>&\u2028\u2029]/g, escaped);
}

/** A value as `toYaml` writes it, without the last line break. `toYamlPretty` uses version 3 of Go's library. */
export function yamlText(value: GoValue, version: 2 | 3 = 2): string {
  return toYaml(yamlData(value), version).replace(/\n$/, '');
}

/** What JSON would keep of a value, which is the way that Helm takes. Whole numbers become bigints. */
function yamlData(value: GoValue): unknown {
  if (typeof value === 'string') return value.replace(/\p{Cs}/gu, '\ufffd');
  if (typeof value === 'number' && !Number.isFinite(value))
    throw new Error(`error marshaling into JSON: json: unsupported value: ${printText([value])}`);
  if (typeof value !== 'object' || value === null) return value ?? null;
  if (value instanceof Struct || typeOf(value)?.isNil || bytesIn(value)) return JSON.parse(jsonText(value));
  if (Array.isArray(value)) return value.map(yamlData);
  const fields = value instanceof GoObject ? value.fields : value;
  return (
    wholeNumberOf(value) ?? Object.fromEntries(Object.entries(fields).map(([key, inner]) => [key, yamlData(inner)]))
  );
}
