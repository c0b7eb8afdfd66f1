import { ed25519 } from '@noble/curves/ed25519.js';
import { DesktopOnlyError } from '../refusals.ts';
import { type BinaryLike, toBuffer } from './encodings.ts';
import { cryptoError } from './errors.ts';
import { createHash, findHashAlgorithm } from './hashes.ts';
import { writeSpki } from './key-der.ts';
import { type KeyObject, type KeyOptions, readKeyMaterial, toKeyOptions } from './key-object.ts';
import { signRsa, verifyRsa, verifyRsaPss } from './rsa.ts';

/** Those of Node.js' constants that `sign` and `verify` take. */
export const constants = { RSA_PKCS1_PADDING: 1, RSA_PKCS1_PSS_PADDING: 6, RSA_PSS_SALTLEN_AUTO: -2 } as const;

interface SignatureOptions extends KeyOptions {
  readonly dsaEncoding?: 'der' | 'ieee-p1363';
  readonly padding?: number;
  readonly saltLength?: number;
}

type SignatureKey = BinaryLike | KeyObject | SignatureOptions;

/** Earlier results of `verify`. Each request brings the same token or certificate again, and a check takes milliseconds. */
const verdicts = new Map<string, boolean>();
const verdictsMax = 1024;

/** Node.js' sign, without a callback and without RSA-PSS. */
export function sign(algorithm: string | null | undefined, data: BinaryLike, input: SignatureKey): Buffer {
  const { key, hash, ecdsaOptions, isPss } = readScheme(algorithm, input, 'private');
  const bytes = toBuffer(data);
  if (key.type === 'ed25519') return toBuffer(ed25519.sign(bytes, key.secret!));
  if (key.type === 'ec') return toBuffer(key.curve.ecdsa.sign(hash.compute(bytes), key.secret!, ecdsaOptions));
  if (isPss) throw new DesktopOnlyError('Signing with RSA-PSS');
  return signRsa(key, hash, bytes);
}

/** Node.js' verify, without a callback. */
export function verify(
  algorithm: string | null | undefined,
  data: BinaryLike,
  input: SignatureKey,
  signature: BinaryLike,
): boolean {
  const scheme = readScheme(algorithm, input, 'public');
  const bytes = toBuffer(data);
  const proof = toBuffer(signature);
  const digests = [writeSpki(scheme.key), bytes, proof].map((part) => createHash('sha256').update(part).digest('hex'));
  const id = [algorithm, scheme.ecdsaOptions.format, scheme.isPss, ...digests].join();

  const verdict = verdicts.get(id) ?? checkSignature(scheme, bytes, proof);
  if (verdicts.size >= verdictsMax) verdicts.clear();
  verdicts.set(id, verdict);
  return verdict;
}

function checkSignature(scheme: ReturnType<typeof readScheme>, bytes: Buffer, proof: Buffer): boolean {
  const { key, hash, ecdsaOptions, isPss } = scheme;
  if (key.type === 'rsa') return (isPss ? verifyRsaPss : verifyRsa)(key, hash, bytes, proof);
  try {
    if (key.type === 'ed25519') return ed25519.verify(proof, bytes, key.point, { zip215: false });
    return key.curve.ecdsa.verify(proof, hash.compute(bytes), key.point, ecdsaOptions);
  } catch {
    return false; // the signature is malformed
  }
}

function readScheme(algorithm: string | null | undefined, input: SignatureKey, type: 'public' | 'private') {
  const options: SignatureOptions = toKeyOptions(input);
  const { dsaEncoding = 'der', padding = constants.RSA_PKCS1_PADDING, saltLength, ...keyOptions } = options;
  const key = readKeyMaterial(keyOptions, type);

  const isPss = padding === constants.RSA_PKCS1_PSS_PADDING;
  if (!isPss && padding !== constants.RSA_PKCS1_PADDING) throw new DesktopOnlyError(`The padding ${padding}`);
  if (saltLength !== undefined && saltLength !== constants.RSA_PSS_SALTLEN_AUTO)
    throw new DesktopOnlyError('A fixed length of the salt');
  if (dsaEncoding !== 'der' && dsaEncoding !== 'ieee-p1363')
    throw cryptoError('ERR_INVALID_ARG_VALUE', "The property 'options.dsaEncoding' is invalid", TypeError);
  if (key.type === 'ed25519' && typeof algorithm === 'string')
    throw cryptoError('ERR_OSSL_INVALID_DIGEST', 'error:1C80007A:Provider routines::invalid digest');

  // OpenSSL writes and accepts both values of s.
  const ecdsaOptions = { prehash: false, lowS: false, format: dsaEncoding === 'der' ? 'der' : 'compact' } as const;
  return { key, hash: findHashAlgorithm(algorithm ?? 'sha256'), ecdsaOptions, isPss };
}
