import { decodeExactText } from '../base/index.ts';

/** A file's bytes are not text in an encoding that is read. The message names the encoding and says what to do. */
export class TextEncodingError extends Error {}

/** How to mend such a file. */
const advice = 'Save it as UTF-8. In VS Code: click the encoding in the status bar';

/**
 * The text of a file that a user wrote, the same however it was saved: as UTF-8 or UTF-16, with or without byte order
 * marks, and with any line ends. Its lines end with \n. Another encoding is refused with a TextEncodingError, unless
 * only comments after `#` are in it. name: how the message calls the file. Not for bytes that are data.
 */
export function decodeTextFile(bytes: Uint8Array, name: string): string {
  const text = decodeUtf16(bytes, name);
  if (text !== undefined) return cleanText(text);
  // Text has no NUL, but each ASCII letter in UTF-16 has one.
  const nul = bytes.indexOf(0);
  if (nul >= 0 && bytes[nul + 1] !== 0 && bytes[nul + 2] === 0) {
    const line = bytes.subarray(0, nul - 1).reduce((count, byte) => count + Number(byte === 0x0a), 1);
    throw new TextEncodingError(
      `${name} is partly UTF-16, from line ${line} on, as PowerShell's ">>" appends it. Type these lines again in an editor, and save the file as UTF-8`,
    );
  }
  return cleanText(decodeExactText(bytes) ?? decodeLegacy(bytes, name));
}

/** Removes the byte order marks of a file, or of joined files, and lets all lines end with \n. */
export function cleanText(text: string): string {
  // Where lines have other ends, a CR alone is meant, as in `RUN sed -i 's/^M//' start.sh`.
  return text.replace(text.includes('\n') ? /\r\r?\n/g : /\r/g, '\n').replace(/(^|\n)\ufeff+/g, '$1');
}

/** Returns undefined for bytes that don't start as UTF-16. */
function decodeUtf16(bytes: Uint8Array, name: string): string | undefined {
  const [a, b, c, d] = bytes;
  const isUtf32 = (a === 0xff && b === 0xfe && c === 0 && d === 0) || (a === 0 && b === 0 && c === 0xfe && d === 0xff);
  if (isUtf32) throw new TextEncodingError(`${name} is saved as UTF-32. Save it as UTF-8`);
  // Without a byte order mark, the NUL beside the first letter shows the order.
  const isLittle = (a === 0xff && b === 0xfe) || (a !== 0 && b === 0);
  const isBig = (a === 0xfe && b === 0xff) || (a === 0 && Boolean(b));
  if (!isLittle && !isBig) return undefined;
  const text = decodeAs(isLittle ? 'utf-16le' : 'utf-16be', bytes);
  // UTF-8 after UTF-16 can look like valid UTF-16, but its line ends then hide in other characters.
  if (text !== undefined && !/[\u0a0d\u0d0a\u0a21-\u0a7e]$|[\u0a0d\u0d0a]/.test(text)) return text;
  throw new TextEncodingError(
    `${name} starts as UTF-16, but does not go on as UTF-16. Was another file appended to it? ${advice}, then "Save with Encoding"`,
  );
}

/** Comments mean nothing to the tools, and the real ones accept them in any encoding. */
function decodeLegacy(bytes: Uint8Array, name: string): string {
  const lines: string[] = [];
  const isKorean = /[\uac00-\ud7a3]/.test(new TextDecoder('euc-kr').decode(bytes));
  for (let start = 0; start <= bytes.length; ) {
    const found = bytes.indexOf(0x0a, start);
    const line = bytes.subarray(start, found < 0 ? bytes.length : found);
    start += line.length + 1;
    const exact = decodeExactText(line);
    const text = exact ?? decodeAs(isKorean ? 'euc-kr' : 'latin1', line);
    if (text === undefined || (exact === undefined && !isReadableComment(text)))
      throw legacyError(name, lines.length + 1, isKorean);
    lines.push(text);
  }
  return lines.join('\n');
}

/** True if all that is not ASCII stands in a comment. The decoders give control characters for letters that they lack. */
function isReadableComment(line: string): boolean {
  const ascii = line.slice(0, line.search(/[\x80-\uffff]/)).replace(/"[^"]*"|'[^']*'/g, '');
  const start = ascii.search(/(?:^|[ \t])#/);
  return start >= 0 && !/["']/.test(ascii.slice(0, start)) && !/[\x80-\x9f]/.test(line);
}

function legacyError(name: string, line: number, isKorean: boolean): TextEncodingError {
  const looks = isKorean ? 'CP949 (EUC-KR), the "ANSI" of Korean Windows' : 'Windows-1252 or another "ANSI" encoding';
  const choice = isKorean ? 'Korean (EUC-KR)' : 'the encoding that shows it right';
  return new TextEncodingError(
    `${name} is not UTF-8: line ${line} looks like ${looks}. ${advice}, choose "Reopen with Encoding" and ${choice}, then "Save with Encoding" and UTF-8`,
  );
}

function decodeAs(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}
