import { encodeBase64 } from '../../base/index.ts';
import { toYaml } from '../../kubectl/index.ts';
import { GoObject, type GoValue, printText, sortedKeys, typeOf, wholeNumberOf } from '../../template/index.ts';
import { Struct } from './struct.ts';
import { bytesIn } from './convert.ts';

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
  if (Array.isArray(value))
    return block(
      '[',
      value.map((item) => jsonText(item, style, inner)),
      ']',
    );
  const fields = (value instanceof GoObject ? value.fields : value) as Readonly<Record<string, GoValue>>;
  const keys = value instanceof GoObject && value.kind === 'struct' ? Object.keys(fields) : sortedKeys(fields);
  const colon = indent === undefined ? ':' : ': ';
  return block(
    '{',
    keys.map((key) => quoted(key, style) + colon + jsonText(fields[key], style, inner)),
    '}',
  );
}

function quoted(text: string, { isRaw }: JsonStyle): string {
  const escaped = (sign: string) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(text)
    .replace(/\\(?:ud[89a-f]..|.)/g, (found) => (found.length > 2 ? '\\ufffd' : found))
    .replace(isRaw ? /[\u2028\u2029]/g : /[<>&\u2028\u2029]/g, escaped);
}

/** A value as Helm's `toYaml` writes it, without the last line break. As in Helm, it goes through JSON. */
export function yamlText(value: GoValue): string {
  return toYaml(JSON.parse(jsonText(value))).replace(/\n$/, '');
}
