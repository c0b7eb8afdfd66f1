import { concatBytes, encodeText } from '../../../base/index.ts';

/** A literal's text is invalid. */
export class LiteralError extends Error {}

const simpleEscapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
  "'": "'",
  '"': '"',
  '`': '`',
  '?': '?',
};
const escapePattern = /(\\(?:[xX][0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|[0-3][0-7]{2}|[^]))/g;

/** The text between the quotes, without escapes. Throws LiteralError. Kubernetes: cel-go parser/unescape.go. */
export function unquoteString(literal: string): string {
  const { text, raw } = strip(literal);
  return raw ? text : text.replace(escapePattern, (escape) => String.fromCodePoint(codeOf(escape)));
}

/** The bytes of a b'' literal; pass it without the b. Escapes such as \x41 and \101 are bytes. Throws LiteralError. */
export function unquoteBytes(literal: string): Uint8Array {
  const { text, raw } = strip(literal);
  if (raw) return encodeText(text);
  const byteOf = (escape: string) => (/^.u/i.test(escape) ? fail('unable to unescape string') : codeOf(escape));
  // Plain texts and escapes take turns.
  const parts = text.split(escapePattern);
  return concatBytes(parts.map((part, index) => (index % 2 === 0 ? encodeText(part) : Uint8Array.of(byteOf(part)))));
}

function codeOf(escape: string): number {
  const letter = escape.charAt(1);
  if (escape.length === 2) return (simpleEscapes[letter] ?? fail('unable to unescape string')).charCodeAt(0);
  const code = /\d/.test(letter) ? Number.parseInt(escape.slice(1), 8) : Number.parseInt(escape.slice(2), 16);
  return code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff) ? fail('invalid unicode code point') : code;
}

function strip(literal: string): { text: string; raw: boolean } {
  let value = literal.replaceAll('\r\n', '\n').replaceAll('\r', '\n');
  const raw = value[0] === 'r' || value[0] === 'R';
  if (raw) value = value.slice(1);
  const triple = value.length >= 6 && (value.startsWith("'''") || value.startsWith('"""'));
  return { text: triple ? value.slice(3, -3) : value.slice(1, -1), raw };
}

function fail(message: string): never {
  throw new LiteralError(message);
}
