import { decodeExactText, encodeText, toByteString } from '../../base/index.ts';

// A string of Go may hold any bytes, such as those of a picture. Here a byte that is not UTF-8 is a lone surrogate,
// U+DC80 to U+DCFF. So `.Files.Get "logo.png" | b64enc` loses nothing.

const loneByte = /[\udc80-\udcff]/u;
/** One character of UTF-8 that is longer than a byte, or else one byte that is not ASCII. */
const sequences =
  /[\xc2-\xdf][\x80-\xbf]|(?:\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef][\x80-\xbf])[\x80-\xbf]|(?:\xf0[\x90-\xbf]|[\xf1-\xf3][\x80-\xbf]|\xf4[\x80-\x8f])[\x80-\xbf]{2}|[\x80-\xff]/g;

/** The string of Go with these bytes. */
export function textOf(bytes: Uint8Array): string {
  return decodeExactText(bytes) ?? gather(toByteString(bytes));
}

/** The bytes of a string of Go. */
export function bytesOf(text: string): Uint8Array {
  if (!loneByte.test(text)) return encodeText(text);
  const bytes = new Uint8Array(text.length * 3);
  let length = 0;
  for (const character of text) {
    const code = character.charCodeAt(0);
    if (code < 0x80 || (code >= 0xdc80 && code <= 0xdcff)) bytes[length++] = code;
    else for (const byte of encodeText(character)) bytes[length++] = byte;
  }
  return bytes.subarray(0, length);
}

/** A text with one character for each of its bytes, so that it can be cut where Go cuts it. */
export function spread(text: string): string {
  return /[^\0-\x7f]/.test(text) ? toByteString(bytesOf(text)) : text;
}

/** The opposite of `spread`. */
export function gather(binary: string): string {
  return binary.replace(sequences, (found) =>
    found.length === 1 ? String.fromCharCode(0xdc00 + found.charCodeAt(0)) : decodeURIComponent(escape(found)),
  );
}
