import { decodeEscaped, encodeEscaped } from '../../../base/index.ts';
import { constants } from './constants.ts';
import { failWith } from './file-error.ts';

/** A path as node:fs takes it. */
export type PathLike = string | Uint8Array | URL;

/** How bytes or a name are returned. */
export type Encoding = BufferEncoding | 'buffer' | null | undefined;

/** Options, or only their encoding. */
export type OptionsOrEncoding<Options = object> = (Options & { readonly encoding?: Encoding }) | Encoding;

const { O_RDONLY, O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND } = constants;
const flagsByText = new Map([
  ['r', O_RDONLY],
  ['r+', O_RDWR],
  ['w', O_WRONLY | O_CREAT | O_TRUNC],
  ['wx', O_WRONLY | O_CREAT | O_TRUNC | O_EXCL],
  ['w+', O_RDWR | O_CREAT | O_TRUNC],
  ['wx+', O_RDWR | O_CREAT | O_TRUNC | O_EXCL],
  ['a', O_WRONLY | O_CREAT | O_APPEND],
  ['ax', O_WRONLY | O_CREAT | O_APPEND | O_EXCL],
  ['a+', O_RDWR | O_CREAT | O_APPEND],
  ['ax+', O_RDWR | O_CREAT | O_APPEND | O_EXCL],
]);

/** A path as text. Bytes that are not UTF-8 become single surrogates, so that `encodeName` gives them back. */
export function parsePath(path: PathLike): string {
  const text = typeof path === 'string' ? path : path instanceof Uint8Array ? decodeEscaped(path) : pathOfUrl(path);
  if (text.includes('\0')) failWith('ERR_INVALID_ARG_VALUE', "The argument 'path' must be without null bytes");
  return text;
}

function pathOfUrl(url: URL): string {
  if (!(url instanceof URL))
    failWith('ERR_INVALID_ARG_TYPE', 'The "path" argument must be of type string or an instance of Buffer or URL');
  if (url.protocol !== 'file:') failWith('ERR_INVALID_URL_SCHEME', 'The URL must be of scheme file');
  return decodeURIComponent(url.pathname);
}

/** A name or path in the encoding that a caller asked for. */
export function encodeName(name: string, options: OptionsOrEncoding): string | Buffer {
  const { encoding } = parseOptions(options);
  if (encoding === undefined || encoding === null || encoding === 'utf8') return name;
  const bytes = Buffer.from(encodeEscaped(name));
  return encoding === 'buffer' ? bytes : bytes.toString(encoding);
}

/** The options as an object, also if they are missing or only an encoding. */
export function parseOptions<Options extends object>(
  options: OptionsOrEncoding<Options>,
): Partial<Options> & { readonly encoding?: Encoding } {
  const parsed = typeof options === 'string' ? { encoding: options } : (options ?? {});
  return parsed as Partial<Options>;
}

/** The flags of open(2) for a text such as `wx`. */
export function parseFlags(flags: string | number): number {
  if (typeof flags === 'number') return flags;
  return flagsByText.get(flags) ?? failWith('ERR_INVALID_ARG_VALUE', `The argument 'flags' is invalid: '${flags}'`);
}

/** A mode, which may be an octal text. */
export const parseMode = (mode: string | number): number =>
  (typeof mode === 'string' ? Number.parseInt(mode, 8) : mode) & 0o7777;

/** The milliseconds of a Date, or of seconds since 1970. */
export function parseTimeMs(time: Date | string | number): number {
  const timeMs = time instanceof Date ? time.getTime() : Number(time) * 1000;
  return Number.isFinite(timeMs) ? timeMs : failWith('ERR_INVALID_ARG_TYPE', 'The "time" argument must be a time');
}

/** A position or size. Throws unless it is a whole number that is not negative. */
export function parseOffset(value: number | bigint): number {
  const number = Number(value);
  if (Number.isSafeInteger(number) && number >= 0) return number;
  return failWith('ERR_OUT_OF_RANGE', `The value is out of range. Received ${value}`);
}

/** The bytes of a text, or of a view without a copy. */
export function parseData(data: string | ArrayBufferView, encoding?: Encoding): Uint8Array {
  if (typeof data === 'string') return Buffer.from(data, encoding === 'buffer' ? 'utf8' : (encoding ?? 'utf8'));
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  return failWith('ERR_INVALID_ARG_TYPE', 'The "data" argument must be a string, Buffer, TypedArray, or DataView');
}
