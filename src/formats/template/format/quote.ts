import { decodeText, encodeText } from '../../../base/index.ts';

const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};
const escapeOf = new Map(Object.entries(escapes).map(([letter, character]) => [character, `\\${letter}`]));
const printable = /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u;

/** True if Go shows a character without an escape. */
export function isPrintable(character: string): boolean {
  return printable.test(character);
}

/** Quotes a text as a Go literal. Go: strconv.Quote, QuoteToASCII, QuoteRune. */
export function quoteText(text: string, quote = '"', onlyAscii = false): string {
  let quoted = quote;
  for (const character of text) quoted += escapeCharacter(character, quote, onlyAscii);
  return quoted + quote;
}

function escapeCharacter(character: string, quote: string, onlyAscii: boolean): string {
  if (character === quote) return `\\${quote}`;
  const escaped = escapeOf.get(character);
  if (escaped !== undefined) return escaped;
  const code = character.codePointAt(0) as number;
  if (isPrintable(character) && (code < 0x80 || !onlyAscii)) return character;
  if (code < 0x20 || code === 0x7f || (code >= 0xdc80 && code <= 0xdcff)) return `\\x${hex(code & 0xff, 2)}`;
  return code > 0xffff ? `\\U${hex(code, 8)}` : `\\u${hex(code, 4)}`;
}

const hex = (code: number, length: number): string => code.toString(16).padStart(length, '0');

/** Reads a Go literal in "", '' or ``. Returns undefined if it is invalid. Go: strconv.Unquote. */
export function unquoteText(literal: string): string | undefined {
  const quote = literal[0];
  const inner = literal.slice(1, -1);
  if (literal.length < 2 || quote !== literal.at(-1)) return undefined;
  if (quote === '`') return inner.includes('`') ? undefined : inner.replaceAll('\r', '');
  return quote === undefined ? undefined : unescapeText(inner, quote);
}

const escape = /\\(?:x([0-9a-fA-F]{2})|([0-7]{3})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([\s\S]))|[^\\]+|\\/gy;

/** Replaces Go's escapes. Returns undefined if an escape is invalid or a quote is not escaped. */
export function unescapeText(text: string, quote: string): string | undefined {
  if (!text.includes('\\') && !text.includes(quote)) return text;
  const bytes: number[] = [];
  for (const [part, hexByte, octalByte, short, long, letter] of text.matchAll(escape)) {
    if (hexByte !== undefined) bytes.push(Number.parseInt(hexByte, 16));
    else if (octalByte !== undefined) {
      const byte = Number.parseInt(octalByte, 8);
      if (byte > 255) return undefined;
      bytes.push(byte);
    } else {
      const plain = plainText(part, short ?? long, letter, quote);
      if (plain === undefined) return undefined;
      // Encoding a short text is slow, and an escape mostly stands for one ASCII character.
      if (plain.length === 1 && plain < '\x80') bytes.push(plain.charCodeAt(0));
      else for (const byte of encodeText(plain)) bytes.push(byte);
    }
  }
  return decodeText(Uint8Array.from(bytes));
}

function plainText(
  part: string,
  code: string | undefined,
  letter: string | undefined,
  quote: string,
): string | undefined {
  if (code !== undefined) {
    const point = Number.parseInt(code, 16);
    return point > 0x10ffff || (point >= 0xd800 && point <= 0xdfff) ? undefined : String.fromCodePoint(point);
  }
  if (letter !== undefined) return letter === quote ? quote : escapes[letter];
  return part === '\\' || part.includes(quote) ? undefined : part;
}

/** The name of a character, such as `U+0040 '@'`. Go: the verb %#U. */
export function characterName(point: number): string {
  const character = String.fromCodePoint(point);
  const name = `U+${point.toString(16).toUpperCase().padStart(4, '0')}`;
  return isPrintable(character) ? `${name} '${character}'` : name;
}
