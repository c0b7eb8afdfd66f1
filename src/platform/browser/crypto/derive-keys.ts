import { pbkdf2Async } from '@noble/hashes/pbkdf2.js';
import { scrypt } from '@noble/hashes/scrypt.js';
import { DesktopOnlyError } from '../refusals.ts';
import { type BinaryLike, toBuffer } from './encodings.ts';
import { checkInteger, cryptoError, refuseOtherOptions } from './errors.ts';
import { findHashAlgorithm, type HashAlgorithm } from './hashes.ts';

/** Firefox derives no more in one call. */
const webKeyBytesMax = 256;
/** N * r * p, four times that of helm's derivePassword. More would block the tab for many seconds. */
const scryptWorkMax = 2 ** 21;
const scryptBlockBytes = 128;

/** Node.js' pbkdf2. The browser computes it on another thread, if it has the hash. */
export function pbkdf2(
  password: BinaryLike,
  salt: BinaryLike,
  iterations: number,
  keyLength: number,
  digest: string,
  callback: (error: Error | null, key?: Buffer) => void,
): void {
  checkInteger('iterations', iterations, 1);
  checkInteger('keylen', keyLength, 0);
  const hash = findHashAlgorithm(digest);
  derivePbkdf2(hash, new Uint8Array(toBuffer(password)), new Uint8Array(toBuffer(salt)), iterations, keyLength).then(
    (key) => process.nextTick(callback, null, toBuffer(key)),
    (error: unknown) => process.nextTick(callback, error),
  );
}

/** Node.js' scryptSync. */
export function scryptSync(
  password: BinaryLike,
  salt: BinaryLike,
  keyLength: number,
  options: { N?: number; r?: number; p?: number; maxmem?: number } = {},
): Buffer {
  refuseOtherOptions('scryptSync', options, ['N', 'r', 'p', 'maxmem']);
  checkInteger('keylen', keyLength, 0);
  const { N = 16_384, r = 8, p = 1, maxmem = 32 * 1024 * 1024 } = options;
  const isPowerOfTwo = N > 1 && Number.isInteger(Math.log2(N));
  if (!isPowerOfTwo || scryptBlockBytes * r * (N + p + 2) > maxmem)
    throw cryptoError('ERR_CRYPTO_INVALID_SCRYPT_PARAMS', 'Invalid scrypt params', RangeError);
  if (N * r * p > scryptWorkMax) throw new DesktopOnlyError('scrypt at this cost');
  if (keyLength === 0) return Buffer.alloc(0);
  return toBuffer(scrypt(toBuffer(password), toBuffer(salt), { N, r, p, dkLen: keyLength }));
}

async function derivePbkdf2(
  { compute, webName }: HashAlgorithm,
  password: Uint8Array<ArrayBuffer>,
  salt: Uint8Array<ArrayBuffer>,
  iterations: number,
  keyLength: number,
): Promise<BinaryLike> {
  if (keyLength === 0) return Buffer.alloc(0);
  if (webName === undefined || keyLength > webKeyBytesMax)
    return pbkdf2Async(compute, password, salt, { c: iterations, dkLen: keyLength });
  const key = await crypto.subtle.importKey('raw', password, 'PBKDF2', false, ['deriveBits']);
  return crypto.subtle.deriveBits({ name: 'PBKDF2', hash: webName, salt, iterations }, key, 8 * keyLength);
}
