import type { AsymmetricKeyDetails, webcrypto } from 'node:crypto';
import { readCertificateFields } from './certificate-fields.ts';
import { type BinaryLike, bitLength, findPemBlock, toBuffer, writePemBlock } from './encodings.ts';
import { cryptoError, refuseOtherOptions } from './errors.ts';
import { readPkcs1, readPkcs8, readSec1, readSpki, writePkcs1, writePkcs8, writeSec1, writeSpki } from './key-der.ts';
import { readJwk, writeJwk } from './key-jwk.ts';
import type { KeyMaterial } from './key-material.ts';

type DerType = 'pkcs1' | 'pkcs8' | 'sec1' | 'spki';
type KeyReader = (der: Uint8Array) => KeyMaterial;

/** A key, and how it is encoded. Default: PEM. */
export interface KeyOptions {
  readonly key: BinaryLike | KeyObject | webcrypto.JsonWebKey;
  readonly format?: 'pem' | 'der' | 'jwk';
  readonly type?: DerType;
  readonly encoding?: BufferEncoding;
}

/** All the forms in which Node.js takes a key. */
export type KeyInput = BinaryLike | KeyObject | KeyOptions;

const derReaders = new Map<string | undefined, KeyReader>([
  ['pkcs1', readPkcs1],
  ['pkcs8', readPkcs8],
  ['sec1', readSec1],
  ['spki', readSpki],
]);
const pemReaders = new Map<string, KeyReader>([
  ['PUBLIC KEY', readSpki],
  ['RSA PUBLIC KEY', readPkcs1],
  ['CERTIFICATE', (der) => readSpki(readCertificateFields(der).spki)],
  ['PRIVATE KEY', readPkcs8],
  ['RSA PRIVATE KEY', readPkcs1],
  ['EC PRIVATE KEY', readSec1],
]);
const privateLabels = ['PRIVATE KEY', 'RSA PRIVATE KEY', 'EC PRIVATE KEY'];
/** The PEM blocks that give a public key, in the order in which Node.js looks for them. */
const publicLabels = [['PUBLIC KEY'], ['RSA PUBLIC KEY'], ['CERTIFICATE'], privateLabels];

/** Node.js' createPrivateKey. It reads no encrypted key. */
export function createPrivateKey(input: KeyInput): KeyObject {
  return new KeyObject(readKeyMaterial(input, 'private'));
}

/** Node.js' createPublicKey. It also takes a private key or a certificate. */
export function createPublicKey(input: KeyInput): KeyObject {
  return new KeyObject(readKeyMaterial(input, 'public'));
}

/** Node.js' KeyObject, for RSA, ECDSA and Ed25519. There is no `from`, because a CryptoKey is only read asynchronously. */
export class KeyObject {
  readonly #key: KeyMaterial;

  constructor(key: KeyMaterial) {
    this.#key = key;
  }

  /** The numbers of a key. They are private, so that printing the object does not show them. */
  static materialOf(key: KeyObject): KeyMaterial {
    return key.#key;
  }

  get type(): 'public' | 'private' {
    return this.#key.secret === undefined ? 'public' : 'private';
  }

  get asymmetricKeyType(): KeyMaterial['type'] {
    return this.#key.type;
  }

  get asymmetricKeyDetails(): AsymmetricKeyDetails {
    const key = this.#key;
    if (key.type === 'rsa') return { modulusLength: bitLength(key.n), publicExponent: key.e };
    return key.type === 'ec' ? { namedCurve: key.curve.opensslName } : {};
  }

  equals(other: KeyObject): boolean {
    return this.type === other.type && writeSpki(this.#key).equals(writeSpki(other.#key));
  }

  export(options: { format: 'jwk' }): webcrypto.JsonWebKey;
  export(options: { format: 'pem'; type: DerType }): string;
  export(options: { format: 'der'; type: DerType }): Buffer;
  export(options: { format: string; type?: DerType }): webcrypto.JsonWebKey | string | Buffer {
    refuseOtherOptions('KeyObject.export', options, ['format', 'type']);
    if (options.format === 'jwk') return writeJwk(this.#key);

    const { label, der } = encodeKey(this.#key, options.type);
    if (options.format === 'der') return der;
    if (options.format === 'pem') return writePemBlock(label, der);
    throw invalidOption('format', options.format);
  }
}

/** Reads a key in any form, and returns the wanted half. Throws if it is invalid, or has no such half. */
export function readKeyMaterial(input: KeyInput, type: 'public' | 'private'): KeyMaterial {
  const key = decodeKey(toKeyOptions(input), type);
  if (type === 'public') return { ...key, secret: undefined };
  if (key.secret !== undefined) return key;
  throw cryptoError(
    'ERR_CRYPTO_INVALID_KEY_OBJECT_TYPE',
    'Invalid key object type public, expected private.',
    TypeError,
  );
}

/** Wraps a bare key in options. */
export function toKeyOptions<Options extends KeyOptions>(
  input: BinaryLike | KeyObject | Options,
): Options | KeyOptions {
  return typeof input === 'object' && 'key' in input ? input : { key: input };
}

function decodeKey(options: KeyOptions, wanted: 'public' | 'private'): KeyMaterial {
  refuseOtherOptions('a key', options, ['key', 'format', 'type', 'encoding']);
  const { key, format = 'pem', type, encoding } = options;
  if (key instanceof KeyObject) return KeyObject.materialOf(key);
  if (format === 'jwk') return readJwk(key as webcrypto.JsonWebKey, wanted);

  const bytes = toBuffer(key as BinaryLike, encoding);
  if (format === 'der') {
    if (!derReaders.has(type)) throw invalidOption('type', type);
    return decodeDer(derReaders.get(type)!, bytes);
  }
  if (format !== 'pem') throw invalidOption('format', format);

  for (const labels of wanted === 'public' ? publicLabels : [privateLabels]) {
    const block = findPemBlock(bytes, labels);
    if (block !== undefined) return decodeDer(pemReaders.get(block.label)!, block.der);
  }
  throw undecodable();
}

function decodeDer(read: KeyReader, der: Uint8Array): KeyMaterial {
  try {
    return read(der);
  } catch (cause) {
    throw Object.assign(undecodable(), { cause });
  }
}

function encodeKey(key: KeyMaterial, type: DerType | undefined): { label: string; der: Buffer } {
  const isPrivate = key.secret !== undefined;
  if (type === 'spki' && !isPrivate) return { label: 'PUBLIC KEY', der: writeSpki(key) };
  if (type === 'pkcs8' && isPrivate) return { label: 'PRIVATE KEY', der: writePkcs8(key) };
  if (type === 'pkcs1') {
    if (key.type !== 'rsa') throw incompatible(type, 'RSA');
    return { label: isPrivate ? 'RSA PRIVATE KEY' : 'RSA PUBLIC KEY', der: writePkcs1(key) };
  }
  if (type !== 'sec1' || !isPrivate) throw invalidOption('type', type);
  if (key.type !== 'ec') throw incompatible(type, 'EC');
  return { label: 'EC PRIVATE KEY', der: writeSec1(key, 'with curve') };
}

function undecodable(): Error {
  return cryptoError('ERR_OSSL_UNSUPPORTED', 'error:1E08010C:DECODER routines::unsupported');
}

function incompatible(type: DerType, keyType: string): Error {
  const message = `The selected key encoding ${type} can only be used for ${keyType} keys.`;
  return cryptoError('ERR_CRYPTO_INCOMPATIBLE_KEY_OPTIONS', message);
}

function invalidOption(name: string, value: string | undefined): Error {
  return cryptoError(
    'ERR_INVALID_ARG_VALUE',
    `The property 'options.${name}' is invalid. Received '${value}'`,
    TypeError,
  );
}
