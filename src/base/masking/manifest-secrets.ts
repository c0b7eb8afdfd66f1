// Finds the values of the Secrets in a file that a user has written. The file may not parse, may lack a `---`, or may
// have a mistyped key. So in a document with a Secret, a value is hidden unless its place is known to be public.
import { decodeBase64 } from '../base64.ts';
import { decodeText } from '../text.ts';
import { readQuoted, readScalar, type Value } from './read-value.ts';
import { matchAt, type Span, skipAt } from './spans.ts';

/** Lines whose values are hidden. */
interface Section {
  /** The column of the key that starts it. */
  readonly indent: number;
  /** True for `data`, whose values are in base64. */
  readonly isEncoded: boolean;
}

const documentStart = /^(?=---(?:\s|$))/m;
const kindField = /\bkind["']?[ \t]{0,40}[:=][ \t]{0,40}["']?(\w+)/gi;
/** Also a mistyped one, but not SecretStore. */
const secretKind = /^sec\w{2,4}$/i;
const secretField = /string_?data|\bOpaque\b/i;
/** What stands before a line's key: spaces, dashes, and the brackets of JSON. */
const lineStart = /(?:[ \t{}[\],]|-(?=\s)|^---(?=\s|$))*/my;
const key = /["']?([\w./-]{1,253})["']?[ \t]{0,40}:(?:[ \t]+|(?=[\n"'{]|$))/y;
/** A mistyped entry: `user:me` or `user=me`. The `=` at the end of base64 is none. */
const tightKey = /[\w.-]{1,253}[:=](?=[^=\s])/y;
/** There `a:b` is the value of the key above. */
const belowEmptyKey = /(?<=[:|>-][ \t]{0,40}\n[ \t]{0,200})(?<!data:\s{1,240})/iy;
const dataKey = /^(?!meta)\w*data$/i;
const inlineData = /(?<![a-z])(string_?)?data["']?[ \t]{0,40}:[ \t]{0,40}\{/gi;
const objectKey = /^(?:apiVersion|kind|metadata|type|immutable|items|status|(?:string|binary)?data)$/i;
/** These may have lost their indentation below `metadata`. */
const metadataKey = /^(?:name|namespace|labels|annotations)$/;
const otherKindsKey = /^(?:spec|rules|subjects|roleRef)$/;
/** `${A}` for envsubst, and `{{ .Values.a }}` for Helm. */
const reference = /^(?:\$\{[A-Z_][A-Z\d_]*\}|\{\{[ \w.|-]*\}\})$/;

/** The values of a manifest's Secrets, and the comments among them. Keys stay. The lines must end with `\n`. */
export function findManifestSecrets(text: string): readonly Span[] {
  let offset = 0;
  return text.split(documentStart).flatMap((document) => {
    const moved = findInDocument(document).map((span) => ({
      ...span,
      start: span.start + offset,
      end: span.end + offset,
    }));
    offset += document.length;
    return moved;
  });
}

function findInDocument(text: string): readonly Span[] {
  const kinds = Array.from(text.matchAll(kindField), ([, kind = '']) => kind.toLowerCase());
  const hasSecret = kinds.some((kind) => secretKind.test(kind)) || secretField.test(text);
  const hasConfigMap = kinds.includes('configmap');

  const spans: Span[] = [];
  // Until the first field of an object, the lines may be the rest of a Secret after a stray `---`.
  let isStrict = true;
  let isAfterSecretKind = false;
  const isField = (name: string): boolean => objectKey.test(name) || (!isAfterSecretKind && otherKindsKey.test(name));
  let topIndent = Number.POSITIVE_INFINITY;
  let section: Section | undefined;
  for (let start = 0, at = 0; start < text.length; start = endOfLine(text, at) + 1) {
    at = skipAt(lineStart, text, start);
    const indent = at - start;
    const name = matchAt(key, text, at)?.[1];
    if (name !== undefined) {
      topIndent = Math.min(topIndent, indent);
      if (section && (indent < section.indent || (indent === section.indent && isField(name)))) section = undefined;
      if (section === undefined && isField(name)) isStrict = hasSecret || kinds.length === 0;
    }

    const isTop = indent === topIndent;
    if (section === undefined && isTop && name === 'kind')
      isAfterSecretKind = secretKind.test(matchAt(/["']?(\w*)/y, text, skipAt(key, text, at))?.[1] ?? '');
    const isData = name !== undefined && dataKey.test(name) && (isStrict || (isTop && !hasConfigMap));
    if (isData || (isStrict && isTop && isStray(text, at, name, isField)))
      section ??= { indent, isEncoded: name === 'data' && !hasConfigMap };

    if (section !== undefined) at = readEntry(text, at, indent, section.isEncoded, spans);
    else if (isStrict) readInlineData(text, at, spans);
  }
  // Without a kind, the values may be ordinary words of another program's file.
  return hasSecret || kinds.length > 0 ? spans : spans.map((span) => ({ ...span, secrets: [] }));
}

/** True for a line that is no field of an object, and no comment. */
function isStray(text: string, at: number, name: string | undefined, isField: (name: string) => boolean): boolean {
  if (name !== undefined) return !isField(name) && !metadataKey.test(name);
  const word = matchAt(/\w+/y, text, at)?.[0];
  return word !== undefined && (dataKey.test(word) || !isField(word));
}

function endOfLine(text: string, at: number): number {
  const end = text.indexOf('\n', at);
  return end < 0 ? text.length : end;
}

/** Adds the value of one line of a section. Returns a position in the value's last line. */
function readEntry(text: string, start: number, indent: number, isEncoded: boolean, spans: Span[]): number {
  const afterKey = skipAt(key, text, start);
  const at = afterKey > start || matchAt(belowEmptyKey, text, start) ? afterKey : skipAt(tightKey, text, start);
  const line = text.slice(at, endOfLine(text, at));
  if (line.trim() === '' || reference.test(line.trim()) || (at === start && /^(?:string)?data\s*$/i.test(line)))
    return at;
  if (line.startsWith('{')) {
    readInlineData(text, readFlowMap(text, at + 1, isEncoded, spans), spans);
    return at;
  }
  if (line.startsWith('#')) {
    hideRest(text, at, spans);
    return at;
  }

  const value = readScalar(text, at, indent);
  const isBlock = value.start > at + 1;
  const isPlain = value.start === at;
  const end = isPlain ? at + value.content.length : value.end;
  const content = isBlock ? blockContent(value.content, line) : unescaped(text, value);
  spans.push(spanOf({ ...value, end, content }, isEncoded));
  hideRest(text, isPlain ? end : value.next, spans);
  return value.next;
}

/** Hides a comment, or what else follows a value in its line. */
function hideRest(text: string, at: number, spans: Span[]): void {
  spans.push({ start: skipAt(/[ \t,}\]]*#?/y, text, at), end: endOfLine(text, at) });
}

/** Finds `"data": {…}` in the rest of a line. */
function readInlineData(text: string, start: number, spans: Span[]): void {
  const line = text.slice(start, endOfLine(text, start));
  let read = 0;
  for (const { 0: opening, 1: isPlain, index } of line.matchAll(inlineData))
    if (start + index >= read) read = readFlowMap(text, start + index + opening.length, !isPlain, spans);
}

/** Adds the values of `a: b, "c": "d"}`. Returns the position after them, which is in the same line. */
function readFlowMap(text: string, start: number, isEncoded: boolean, spans: Span[]): number {
  let at = skipAt(/[ \t]*/y, text, start);
  while (matchAt(key, text, at)) {
    at = skipAt(key, text, at);
    const content = matchAt(/(?:[^,}\n]|\}(?![\s,}\]]|$))*/y, text, at)?.[0].trimEnd() ?? '';
    const end = at + content.length;
    const value = readQuoted(text, at) ?? { start: at, end, content, next: end };
    spans.push(spanOf(value, isEncoded));
    at = skipAt(/[ \t,]*/y, text, value.next);
  }
  if (text[at] === '}') return at;
  hideRest(text, at, spans);
  return endOfLine(text, at);
}

function blockContent(lines: string, header: string): string {
  const indent = /\n( *)\S/.exec(lines)?.[1] ?? '';
  return lines.replaceAll(`\n${indent}`, '\n') + (header.includes('-') ? '' : '\n');
}

function unescaped(text: string, { start, content }: Value): string {
  return text[start - 1] === '"' ? content.replaceAll('\\n', '\n') : content;
}

function spanOf({ start, end, content }: Value, isEncoded: boolean): Span {
  const bytes = decodeBase64(content);
  return { start, end, value: (isEncoded && bytes) || content, secrets: [content, bytes ? decodeText(bytes) : ''] };
}
