// Replaces node:crypto. Synchronous calls use the noble libraries and BigInt. Slow asynchronous ones use WebCrypto.
import type { webcrypto as NodeWebCrypto } from 'node:crypto';

export { createCipheriv, createDecipheriv } from '../crypto/ciphers.ts';
export { pbkdf2, scryptSync } from '../crypto/derive-keys.ts';
export { generateKeyPair, generateKeyPairSync } from '../crypto/generate-keys.ts';
export { createHash, createHmac } from '../crypto/hashes.ts';
export { createPrivateKey, createPublicKey, KeyObject } from '../crypto/key-object.ts';
export { randomBytes, randomFillSync, randomUUID } from '../crypto/random.ts';
export { constants, sign, verify } from '../crypto/signatures.ts';
export { timingSafeEqual } from '../crypto/timing-safe-equal.ts';
export { X509Certificate } from '../crypto/x509-certificate.ts';

/** The browser's own WebCrypto. */
export const webcrypto: NodeWebCrypto.Crypto = globalThis.crypto;

/** The browser's own SubtleCrypto. A page has it only with HTTPS or on localhost. */
export const subtle: NodeWebCrypto.SubtleCrypto = webcrypto.subtle;
