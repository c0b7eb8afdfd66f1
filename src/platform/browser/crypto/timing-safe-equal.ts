import { equalBytes } from '@noble/ciphers/utils.js';
import { toBuffer } from './encodings.ts';
import { cryptoError } from './errors.ts';

/** Node.js' timingSafeEqual. It reads all bytes, wherever the first difference is. */
export function timingSafeEqual(left: ArrayBufferView | ArrayBuffer, right: ArrayBufferView | ArrayBuffer): boolean {
  if (typeof left === 'string' || typeof right === 'string')
    throw cryptoError('ERR_INVALID_ARG_TYPE', 'The arguments must be instances of Buffer or TypedArray', TypeError);
  if (left.byteLength !== right.byteLength)
    throw cryptoError(
      'ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH',
      'Input buffers must have the same byte length',
      RangeError,
    );
  return equalBytes(toBuffer(left), toBuffer(right));
}
