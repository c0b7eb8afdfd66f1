// RSA signatures with BigInt, because WebCrypto has no synchronous calls. RFC 8017.
// The time that they take depends on the key. That is acceptable for the keys of a lab, whose bytes stay in the tab.
import { DesktopOnlyError } from '../refusals.ts';
import { bigIntToBytes, bitLength, bytesToBigInt } from './encodings.ts';
import { cryptoError } from './errors.ts';
import type { HashAlgorithm } from './hashes.ts';
import type { RsaKey } from './key-material.ts';

/** Signing with a larger key would block the tab for seconds. */
export const rsaBitsMax = 8192;
/** OpenSSL verifies with no larger key, and allows a long exponent only for a small one. */
const verifyLimits = { bits: 16_384, smallKeyBits: 3072, exponentBits: 64 } as const;
const paddingBytesMin = 11;

/** Signs with the padding of PKCS #1 v1.5. The key must be private. */
export function signRsa({ n, secret }: RsaKey, hash: HashAlgorithm, data: Uint8Array): Buffer {
  const { p, q, dp, dq, qi } = secret!;
  if ([p, q, dp, dq, qi].some((number) => bitLength(number) > rsaBitsMax / 2))
    throw new DesktopOnlyError(`An RSA key of more than ${rsaBitsMax} bits`);
  const length = Math.ceil(bitLength(n) / 8);
  const padded = padPkcs1(hash, data, length);
  if (padded === undefined)
    throw cryptoError(
      'ERR_OSSL_RSA_DIGEST_TOO_BIG_FOR_RSA_KEY',
      'error:02000070:rsa routines::digest too big for rsa key',
    );

  // The Chinese remainder theorem.
  const message = bytesToBigInt(padded);
  const moduloP = powerModulo(message, dp, p);
  const moduloQ = powerModulo(message, dq, q);
  const factor = ((((moduloP - moduloQ) * qi) % p) + p) % p;
  return bigIntToBytes(moduloQ + factor * q, length);
}

/** Checks a signature with the padding of PKCS #1 v1.5. */
export function verifyRsa(key: RsaKey, hash: HashAlgorithm, data: Uint8Array, signature: Uint8Array): boolean {
  const message = openSignature(key, signature);
  const expected = padPkcs1(hash, data, signature.length);
  return expected !== undefined && message === bytesToBigInt(expected);
}

/** Checks a signature with the padding PSS, whose salt may have any length. RFC 8017, 9.1.2. */
export function verifyRsaPss(
  key: RsaKey,
  { compute }: HashAlgorithm,
  data: Uint8Array,
  signature: Uint8Array,
): boolean {
  const message = openSignature(key, signature);
  const bits = bitLength(key.n) - 1;
  if (message === undefined || bitLength(message) > bits) return false;
  const encoded = bigIntToBytes(message, Math.ceil(bits / 8));
  const blockLength = encoded.length - compute.outputLen - 1;
  if (blockLength < 1 || encoded.at(-1) !== 0xbc) return false;

  const digest = encoded.subarray(blockLength, -1);
  const masks = Array.from({ length: Math.ceil(blockLength / compute.outputLen) }, (_, counter) =>
    compute(Buffer.concat([digest, bigIntToBytes(BigInt(counter), 4)])),
  );
  const block = Buffer.concat(masks, blockLength).map((mask, index) => mask ^ encoded[index]!);
  block[0] = block[0]! & (0xff >> (8 * encoded.length - bits));

  const separator = block.findIndex((byte) => byte !== 0);
  const salted = Buffer.concat([Buffer.alloc(8), compute(data), block.subarray(separator + 1)]);
  return block[separator] === 1 && digest.equals(Buffer.from(compute(salted)));
}

/** Computes base ** exponent % modulus, with one multiplication for each hexadecimal digit of the exponent. */
export function powerModulo(base: bigint, exponent: bigint, modulus: bigint): bigint {
  const powers = [1n];
  for (let digit = 1; digit < 16; digit++) powers.push((powers[digit - 1]! * base) % modulus);

  let result = 1n;
  for (const digit of exponent.toString(16)) {
    for (let bit = 0; bit < 4; bit++) result = (result * result) % modulus;
    result = (result * powers[Number.parseInt(digit, 16)]!) % modulus;
  }
  return result;
}

function openSignature({ n, e }: RsaKey, signature: Uint8Array): bigint | undefined {
  const bits = bitLength(n);
  const isExponentTooLong = e >= n || (bits > verifyLimits.smallKeyBits && bitLength(e) > verifyLimits.exponentBits);
  if (bits > verifyLimits.bits || isExponentTooLong || signature.length !== Math.ceil(bits / 8)) return undefined;
  const value = bytesToBigInt(signature);
  return value < n ? powerModulo(value, e, n) : undefined;
}

function padPkcs1({ compute, digestInfo }: HashAlgorithm, data: Uint8Array, length: number): Buffer | undefined {
  const digest = Buffer.concat([Buffer.from(digestInfo, 'hex'), compute(data)]);
  if (length < digest.length + paddingBytesMin) return undefined;
  return Buffer.concat([Buffer.of(0, 1), Buffer.alloc(length - digest.length - 3, 0xff), Buffer.of(0), digest]);
}
