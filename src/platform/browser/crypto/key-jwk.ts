// Keys as JSON Web Keys. RFC 7518, section 6, and RFC 8037.
import type { webcrypto } from 'node:crypto';
import { bigIntToBytes, bytesToBigInt } from './encodings.ts';
import { cryptoError } from './errors.ts';
import {
  createEcKey,
  createEd25519PrivateKey,
  createEd25519PublicKey,
  curves,
  type KeyMaterial,
} from './key-material.ts';

/** Reads the public half of a key, or all of it. Throws if a member is missing or invalid. */
export function readJwk(jwk: webcrypto.JsonWebKey, type: 'public' | 'private'): KeyMaterial {
  const isPrivate = type === 'private';
  const bytes = (name: keyof webcrypto.JsonWebKey): Buffer => {
    const value = jwk[name];
    if (typeof value === 'string') return Buffer.from(value, 'base64url');
    throw cryptoError('ERR_INVALID_ARG_TYPE', `The "key.${name}" property must be of type string`, TypeError);
  };
  const number = (name: keyof webcrypto.JsonWebKey) => bytesToBigInt(bytes(name));

  if (jwk.kty === 'RSA') {
    const secret = isPrivate
      ? { d: number('d'), p: number('p'), q: number('q'), dp: number('dp'), dq: number('dq'), qi: number('qi') }
      : undefined;
    return { type: 'rsa', n: number('n'), e: number('e'), secret };
  }
  if (jwk.kty === 'OKP' && jwk.crv === 'Ed25519')
    return isPrivate ? createEd25519PrivateKey(bytes('d')) : createEd25519PublicKey(bytes('x'));

  const curve = curves.find(({ nistName }) => nistName === jwk.crv);
  if (jwk.kty !== 'EC' || curve === undefined)
    throw cryptoError('ERR_INVALID_ARG_VALUE', "The property 'key.kty' or 'key.crv' is invalid", TypeError);
  const coordinates = (['x', 'y'] as const).map((name) => bigIntToBytes(number(name), Math.ceil(curve.bits / 8)));
  return createEcKey(curve, Buffer.concat([Buffer.of(4), ...coordinates]), isPrivate ? bytes('d') : undefined);
}

/** Writes a public or private key. */
export function writeJwk(key: KeyMaterial): webcrypto.JsonWebKey {
  if (key.type === 'rsa') {
    const numbers = Object.entries({ n: key.n, e: key.e, ...key.secret });
    const members = numbers.map(([name, value]) => [name, bigIntToBytes(value).toString('base64url')]);
    return { kty: 'RSA', ...Object.fromEntries(members) };
  }

  const secret = key.secret && { d: key.secret.toString('base64url') };
  if (key.type === 'ed25519') return { crv: 'Ed25519', ...secret, x: key.point.toString('base64url'), kty: 'OKP' };

  const middle = (key.point.length + 1) / 2;
  const x = key.point.subarray(1, middle).toString('base64url');
  const y = key.point.subarray(middle).toString('base64url');
  return { kty: 'EC', x, y, crv: key.curve.nistName, ...secret };
}
