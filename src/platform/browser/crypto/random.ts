import { checkInteger } from './errors.ts';

/** getRandomValues refuses more in one call. */
const callBytesMax = 65_536;

/** Node.js' randomBytes. */
export function randomBytes(size: number): Buffer;
export function randomBytes(size: number, callback: (error: null, bytes: Buffer) => void): void;
export function randomBytes(size: number, callback?: (error: null, bytes: Buffer) => void): Buffer | undefined {
  checkInteger('size', size, 0);
  const bytes = Buffer.alloc(size);
  for (let start = 0; start < size; start += callBytesMax)
    crypto.getRandomValues(bytes.subarray(start, start + callBytesMax));
  if (callback === undefined) return bytes;

  setImmediate(callback, null, bytes);
  return undefined;
}

/** Node.js' randomFillSync, for bytes. The package ws masks its frames with it. */
export function randomFillSync(bytes: Uint8Array, offset = 0, size = bytes.length - offset): Uint8Array {
  bytes.set(randomBytes(size), offset);
  return bytes;
}

/** Node.js' randomUUID. Its one option is about a cache, which a tab does not have. */
export function randomUUID(): string {
  return crypto.randomUUID();
}
