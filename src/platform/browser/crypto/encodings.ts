import { cryptoError } from './errors.ts';

/** What Node.js' crypto takes as bytes. */
export type BinaryLike = string | ArrayBufferView | ArrayBuffer;

/** Views the data as a Buffer. Only a string is copied. */
export function toBuffer(data: BinaryLike, encoding?: BufferEncoding): Buffer {
  if (typeof data === 'string') return Buffer.from(data, encoding);
  if (ArrayBuffer.isView(data)) return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  if (data instanceof ArrayBuffer) return Buffer.from(data);
  const message = 'The "data" argument must be of type string or an instance of Buffer, TypedArray, or DataView';
  throw cryptoError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

/** Reads an unsigned big-endian number. */
export function bytesToBigInt(bytes: Uint8Array): bigint {
  return BigInt(`0x0${toBuffer(bytes).toString('hex')}`);
}

/** Writes an unsigned big-endian number, with zeros in front up to the length. */
export function bigIntToBytes(value: bigint, length = 1): Buffer {
  const digits = value.toString(16);
  return Buffer.from(digits.padStart(Math.max(2 * length, digits.length + (digits.length % 2)), '0'), 'hex');
}

/** Counts the binary digits of a positive number. */
export function bitLength(value: bigint): number {
  return value.toString(2).length;
}

/** Writes one PEM block, with a line break at its end. */
export function writePemBlock(label: string, der: Uint8Array): string {
  const lines =
    toBuffer(der)
      .toString('base64')
      .match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`, ''].join('\n');
}

/** Finds the first PEM block with one of the labels. Undefined if there is none, or if it is damaged or encrypted. */
export function findPemBlock(text: Buffer, labels: readonly string[]): { label: string; der: Buffer } | undefined {
  const lines = text
    .toString('utf8')
    .replace(/^\ufeff/, '')
    .split('\n')
    .map((line) => line.trimEnd());
  for (const [start, line] of lines.entries()) {
    const label = labels.find((each) => line === `-----BEGIN ${each}-----`);
    if (label === undefined) continue;

    const end = lines.indexOf(`-----END ${label}-----`, start);
    const base64 = lines
      .slice(start + 1, end)
      .join('')
      .replace(/\s/g, '');
    const isWhole = end > start && base64.length % 4 === 0 && /^[A-Za-z\d+/]+={0,2}$/.test(base64);
    return isWhole ? { label, der: Buffer.from(base64, 'base64') } : undefined;
  }
  return undefined;
}
