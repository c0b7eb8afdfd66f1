import { hasEscapedBytes } from '../../../base/index.ts';
import { decodeInput, encodeOutput } from '../../kernel/process/byte-text.ts';

/** A file as vi edits it. */
export interface DecodedFile {
  /** Without a byte order mark. If all lines end with CRLF, they end with LF here. */
  readonly text: string;
  readonly format: 'unix' | 'dos';
  /** The bytes of an edited text, in the encoding of the file. A string says why the text can't be saved. */
  encode(text: string, format: string): Uint8Array | string;
}

/** Finds the encoding and the line ends of a file. */
export function decodeFile(bytes: Uint8Array): DecodedFile {
  const isLittleEndian = bytes[0] === 0xff && bytes[1] === 0xfe;
  const isUtf16 = isLittleEndian || (bytes[0] === 0xfe && bytes[1] === 0xff);
  const whole = isUtf16 ? decodeUtf16(bytes, isLittleEndian) : decodeInput(bytes);
  const mark = whole.startsWith('\uFEFF') ? '\uFEFF' : '';
  const lineEnd = whole.includes('\n') && !/(?<!\r)\n/.test(whole) ? '\r\n' : '\n';
  return {
    text: whole.slice(mark.length).replaceAll(lineEnd, '\n'),
    format: lineEnd === '\n' ? 'unix' : 'dos',
    encode(text, format) {
      if (whole.includes('\0') || (isUtf16 && bytes.length % 2 === 1))
        return "Not saved: this lab's vi can't write binary files";
      const marked = mark + (format === 'dos' ? text.replaceAll('\n', '\r\n') : text);
      if (isUtf16) return encodeUtf16(marked, isLittleEndian);
      const known = new Set(whole);
      const mixesEncodings = hasEscapedBytes(text) && [...text].some((letter) => letter > '\x7f' && !known.has(letter));
      return mixesEncodings ? 'Not saved: the file is not UTF-8, so type only ASCII' : encodeOutput(marked);
    },
  };
}

/** Unlike TextDecoder, it keeps single surrogates. */
function decodeUtf16(bytes: Uint8Array, isLittleEndian: boolean): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return Array.from({ length: bytes.length >> 1 }, (_, at) =>
    String.fromCharCode(view.getUint16(2 * at, isLittleEndian)),
  ).join('');
}

function encodeUtf16(text: string, isLittleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length));
  for (let at = 0; at < text.length; at++) view.setUint16(2 * at, text.charCodeAt(at), isLittleEndian);
  return new Uint8Array(view.buffer);
}
