import { decodeExactText, encodeText } from './text.ts';

/*
 * Programs work on strings, but must not change bytes that are not UTF-8. A string holds such a byte as a single
 * surrogate from U+DC80 to U+DCFF. Python: surrogateescape.
 */

/** Encodes text as UTF-8, and each single surrogate as its byte. */
export function encodeEscaped(text: string): Uint8Array {
  if (!hasEscapedBytes(text)) return encodeText(text);
  const bytes = encodeText(text); // a single surrogate takes three bytes here, and is then shortened in place
  let [from, to] = [0, 0];
  for (let at = 0; at < text.length; at++) {
    const point = text.codePointAt(at) as number;
    const end = from + sequenceLength(bytes, from);
    if (point >= 0xdc80 && point <= 0xdcff) bytes[to++] = point & 255;
    else while (from < end) bytes[to++] = bytes[from++] as number;
    from = end;
    if (point > 0xffff) at++;
  }
  return bytes.slice(0, to);
}

/** True if a string holds a byte that is not UTF-8. */
export const hasEscapedBytes = (text: string): boolean => /[\udc80-\udcff]/u.test(text);

/** Decodes bytes so that encodeEscaped gives all of them back, also a byte order mark. */
export function decodeEscaped(bytes: Uint8Array): string {
  let text = decodeExactText(bytes);
  if (text !== undefined) return text;
  text = '';
  for (let at = 0; at < bytes.length;) {
    const length = sequenceLength(bytes, at);
    const point = codePointAt(bytes, at, length);
    text += String.fromCodePoint(point ?? 0xdc00 + (bytes[at] as number));
    at += point === undefined ? 1 : length;
  }
  return text;
}

/** How many bytes a character has that starts with this one. 1 also for a byte that starts none. */
export function sequenceLength(bytes: Uint8Array, at: number): number {
  const byte = bytes[at] as number;
  return byte < 0xc2 || byte > 0xf4 ? 1 : byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : 4;
}

/** Undefined if the bytes are no character. A strict TextDecoder would tell it by an exception, which is slow. */
function codePointAt(bytes: Uint8Array, at: number, length: number): number | undefined {
  const first = bytes[at] as number;
  if (length === 1) return first < 0x80 ? first : undefined;
  let point = first & (0x7f >> length);
  for (let next = at + 1; next < at + length; next++) {
    if (((bytes[next] ?? 0) & 0xc0) !== 0x80) return undefined;
    point = (point << 6) | ((bytes[next] as number) & 0x3f);
  }
  const isTooSmall = point < (length === 2 ? 0x80 : length === 3 ? 0x800 : 0x10000);
  return isTooSmall || point > 0x10ffff || (point >= 0xd800 && point <= 0xdfff) ? undefined : point;
}
