import type { ECDSA } from '@noble/curves/abstract/weierstrass.js';
import { ed25519 } from '@noble/curves/ed25519.js';
import { p256, p384, p521 } from '@noble/curves/nist.js';
import { toBuffer } from './encodings.ts';

/** The numbers of a key. A private key has a `secret`. */
export type KeyMaterial = RsaKey | EcKey | Ed25519Key;

/** The letters are those of JSON Web Keys. RFC 7518, 6.3. */
export interface RsaKey {
  readonly type: 'rsa';
  readonly n: bigint;
  readonly e: bigint;
  readonly secret: Readonly<Record<'d' | 'p' | 'q' | 'dp' | 'dq' | 'qi', bigint>> | undefined;
}

export interface EcKey {
  readonly type: 'ec';
  readonly curve: Curve;
  /** Uncompressed: the byte 4, x and y. */
  readonly point: Buffer;
  readonly secret: Buffer | undefined;
}

export interface Ed25519Key {
  readonly type: 'ed25519';
  readonly point: Buffer;
  readonly secret: Buffer | undefined;
}

/** An elliptic curve for ECDSA. */
export interface Curve {
  readonly opensslName: string;
  readonly nistName: string;
  /** The content of its object identifier, in hexadecimal digits. */
  readonly id: string;
  readonly bits: number;
  readonly ecdsa: ECDSA;
}

/** The curves that we implement. */
export const curves: readonly Curve[] = [
  { opensslName: 'prime256v1', nistName: 'P-256', id: '2a8648ce3d030107', bits: 256, ecdsa: p256 },
  { opensslName: 'secp384r1', nistName: 'P-384', id: '2b81040022', bits: 384, ecdsa: p384 },
  { opensslName: 'secp521r1', nistName: 'P-521', id: '2b81040023', bits: 521, ecdsa: p521 },
];

const ed25519Bytes = 32;

/**
 * Makes a key of its point, its secret or both. Throws if the point is not on the curve. Like OpenSSL, it does not
 * check that the two belong together.
 */
export function createEcKey(curve: Curve, point: Uint8Array | undefined, secret?: Uint8Array): EcKey {
  const padded = secret && Buffer.concat([Buffer.alloc(Math.ceil(curve.bits / 8) - secret.length), secret]);
  const encoded = point ?? curve.ecdsa.getPublicKey(padded ?? Buffer.alloc(0), false);
  return { type: 'ec', curve, point: toBuffer(curve.ecdsa.Point.fromBytes(encoded).toBytes(false)), secret: padded };
}

/** Makes a public key. Throws if the length is wrong. */
export function createEd25519PublicKey(point: Uint8Array): Ed25519Key {
  if (point.length !== ed25519Bytes) throw new Error('An Ed25519 key has 32 bytes');
  return { type: 'ed25519', point: Buffer.from(point), secret: undefined };
}

/** Makes a private key. Throws if the length is wrong. */
export function createEd25519PrivateKey(secret: Uint8Array): Ed25519Key {
  return { type: 'ed25519', point: toBuffer(ed25519.getPublicKey(secret)), secret: Buffer.from(secret) };
}
