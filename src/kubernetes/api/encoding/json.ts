import { encodeText } from '../../../base/index.ts';

/** Short texts are encoded into a shared buffer of this size: allocating a new one is slower than encoding. */
const sharedBytes = 32 * 1024;
const shortLengthMax = sharedBytes / 12;
/** The most UTF-8 bytes for one UTF-16 code unit. */
const unitBytesMax = 3;

const encodings = new WeakMap<object, Uint8Array>();
const encoder = new TextEncoder();
let free = new Uint8Array();

/**
 * The JSON bytes of a frozen object. Each object is encoded only once: the store's log, HTTP responses and watchers
 * share the bytes. Do not change them.
 */
export function encodedJson(object: object): Uint8Array {
  const known = encodings.get(object);
  if (known !== undefined) return known;
  const bytes = encode(JSON.stringify(object));
  encodings.set(object, bytes);
  return bytes;
}

/** How many bytes encodedJson() keeps for an object. 0 if it was not encoded yet. */
export function encodedSize(object: object): number {
  return encodings.get(object)?.length ?? 0;
}

/** Stores known JSON bytes of an object, e.g. after it was read from disk. */
export function rememberEncodedJson(object: object, bytes: Uint8Array): void {
  encodings.set(object, bytes);
}

function encode(text: string): Uint8Array {
  if (text.length > shortLengthMax) return encodeText(text);
  if (free.length < text.length * unitBytesMax) free = new Uint8Array(sharedBytes);
  const { written } = encoder.encodeInto(text, free);
  const bytes = free.subarray(0, written);
  free = free.subarray(written);
  return bytes;
}
