/**
 * The package `buffer`, brought up to date: base64url, a Uint8Array wherever a Buffer may be given, and the browser's own
 * conversions of UTF-8, which are much faster.
 */
import { Buffer as PackageBuffer } from 'buffer/index.js';

export const Buffer = PackageBuffer as unknown as BufferConstructor;
export const kMaxLength = 2 ** 31 - 1;
export const constants = { MAX_LENGTH: kMaxLength, MAX_STRING_LENGTH: 2 ** 29 - 24 };
export const { Blob } = globalThis;

type Bytes = ReturnType<BufferConstructor['alloc']>;
type Method = (this: Bytes, ...args: unknown[]) => unknown;

const statics = PackageBuffer as unknown as Record<string, Method>;
const methods = PackageBuffer.prototype as unknown as Record<string, Method>;
const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

const isUtf8Name = (encoding: unknown) => encoding === undefined || encoding === 'utf8' || encoding === 'utf-8';
/** The package reads both alphabets as base64. */
const withoutUrl = (encoding: unknown) => (encoding === 'base64url' ? 'base64' : encoding);
const adopt = (bytes: Uint8Array): Bytes => Object.setPrototypeOf(bytes, methods) as Bytes;
const asBuffer = (value: unknown) =>
  value instanceof Uint8Array ? adopt(new Uint8Array(value.buffer, value.byteOffset, value.length)) : value;

/** Replaces a function of the package. The new one gets the old one. */
function wrap(owner: Record<string, Method>, name: string, make: (old: Method) => Method): void {
  owner[name] = make(owner[name] as Method);
}

wrap(
  statics,
  'from',
  (from) =>
    function (value, encoding, length) {
      if (typeof value === 'string' && isUtf8Name(encoding)) return adopt(encoder.encode(value));
      // The package copies it byte by byte.
      if (value instanceof Uint8Array) return adopt(new Uint8Array(value));
      return from.call(this, value, withoutUrl(encoding), length);
    },
);
wrap(
  statics,
  'byteLength',
  (byteLength) =>
    function (value, encoding) {
      if (typeof value === 'string' && isUtf8Name(encoding)) return encoder.encode(value).length;
      return byteLength.call(this, value, withoutUrl(encoding));
    },
);
wrap(
  statics,
  'isEncoding',
  (isEncoding) =>
    function (encoding) {
      return isEncoding.call(this, withoutUrl(encoding));
    },
);
statics['of'] = (...bytes) => adopt(Uint8Array.from(bytes as number[]));

wrap(
  methods,
  'toString',
  (toText) =>
    function (encoding, start, end) {
      if (isUtf8Name(encoding)) {
        const isWhole = start === undefined && end === undefined;
        const clamp = (index: unknown) => (index === undefined ? undefined : Math.max(0, Number(index)));
        return decoder.decode(isWhole ? this : this.subarray(clamp(start), clamp(end)));
      }
      const text = toText.call(this, withoutUrl(encoding), start, end) as string;
      return encoding === 'base64url' ? text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '') : text;
    },
);
wrap(
  methods,
  'write',
  (write) =>
    function (text, ...rest) {
      return write.call(this, text, ...rest.map(withoutUrl));
    },
);
for (const name of ['equals', 'copy', 'indexOf', 'lastIndexOf', 'fill'])
  wrap(
    methods,
    name,
    (old) =>
      function (other, ...rest) {
        return old.call(this, asBuffer(other), ...rest);
      },
  );

// The package makes a Buffer of a part through its slow constructor, or not at all.
methods['subarray'] = function (start, end) {
  const whole = new Uint8Array(this.buffer, this.byteOffset, this.length);
  return adopt(whole.subarray(start as number | undefined, end as number | undefined));
};
methods['slice'] = methods['subarray'];

/** True if the bytes are valid UTF-8. */
export function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}
