import { DesktopOnlyError } from '../refusals.ts';
import { checkInteger, cryptoError, refuseOtherOptions } from './errors.ts';
import { generateRsaKey } from './generate-rsa.ts';
import { readPkcs8 } from './key-der.ts';
import { createEcKey, createEd25519PrivateKey, curves, type KeyMaterial } from './key-material.ts';
import { KeyObject } from './key-object.ts';
import { randomBytes } from './random.ts';
import { rsaBitsMax } from './rsa.ts';

interface GenerateOptions {
  readonly modulusLength?: number;
  readonly namedCurve?: string;
}

interface KeyPair {
  readonly publicKey: KeyObject;
  readonly privateKey: KeyObject;
}

type Callback = (error: Error | null, publicKey?: KeyObject, privateKey?: KeyObject) => void;

const rsaBitsMin = 512;
/** The size of helm's genPrivateKey. Making such a key already blocks the tab for seconds. */
const blockingRsaBitsMax = 4096;

/** Node.js' generateKeyPairSync, for rsa, ec and ed25519. It returns KeyObjects only. */
export function generateKeyPairSync(type: string, options: GenerateOptions = {}): KeyPair {
  refuseOtherOptions('generateKeyPair', options, ['modulusLength', 'namedCurve']);
  if (type === 'rsa') return toKeyPair(generateRsaKey(readRsaBits(options, blockingRsaBitsMax)));
  if (type === 'ed25519') return toKeyPair(createEd25519PrivateKey(randomBytes(32)));
  if (type !== 'ec') throw new DesktopOnlyError(`A key of the type ${type}`);

  const { namedCurve } = options;
  const curve = curves.find(({ nistName, opensslName }) => namedCurve === nistName || namedCurve === opensslName);
  if (curve === undefined) throw cryptoError('ERR_CRYPTO_INVALID_CURVE', 'Invalid EC curve name', TypeError);
  return toKeyPair(createEcKey(curve, undefined, curve.ecdsa.utils.randomSecretKey()));
}

/** Node.js' generateKeyPair. The browser makes RSA keys on another thread. Invalid options also go to the callback. */
export const generateKeyPair = Object.assign(
  (type: string, ...rest: [Callback] | [GenerateOptions | undefined, Callback]): void => {
    const [options, callback] = rest.length === 1 ? [undefined, rest[0]] : rest;
    generateInBackground(type, options).then(
      ({ publicKey, privateKey }) => process.nextTick(callback, null, publicKey, privateKey),
      (error: unknown) => process.nextTick(callback, error),
    );
  },
  { [Symbol.for('nodejs.util.promisify.custom')]: generateInBackground },
);

async function generateInBackground(type: string, options: GenerateOptions = {}): Promise<KeyPair> {
  if (type !== 'rsa') return generateKeyPairSync(type, options); // it takes milliseconds
  refuseOtherOptions('generateKeyPair', options, ['modulusLength']);
  const modulusLength = readRsaBits(options, rsaBitsMax);

  const algorithm = {
    name: 'RSASSA-PKCS1-v1_5',
    hash: 'SHA-256',
    modulusLength,
    publicExponent: Uint8Array.of(1, 0, 1),
  };
  const keys = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify']).catch(() => undefined);
  // Browsers refuse unusual sizes.
  if (keys === undefined) return generateKeyPairSync(type, options);
  return toKeyPair(readPkcs8(new Uint8Array(await crypto.subtle.exportKey('pkcs8', keys.privateKey))));
}

function readRsaBits({ modulusLength }: GenerateOptions, bitsMax: number): number {
  const bits = modulusLength as number;
  checkInteger('options.modulusLength', bits, 0);
  if (bits < rsaBitsMin)
    throw cryptoError('ERR_OSSL_KEY_SIZE_TOO_SMALL', 'error:1C8000AB:Provider routines::key size too small');
  if (bits > bitsMax) throw new DesktopOnlyError(`An RSA key of ${bits} bits`);
  return bits;
}

function toKeyPair(key: KeyMaterial): KeyPair {
  return { publicKey: new KeyObject({ ...key, secret: undefined }), privateKey: new KeyObject(key) };
}
