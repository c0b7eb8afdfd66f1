import { createPrivateKey, createPublicKey, type webcrypto } from 'node:crypto';
import { PublicKey } from '@peculiar/x509';
import { serverText } from '../../../../base/index.ts';
import { OpensslError } from '../errors.ts';

type CryptoKey = Awaited<ReturnType<typeof crypto.subtle.importKey>>;

/** A private key that is ready to sign. */
export interface SigningKey {
  readonly keys: { readonly privateKey: CryptoKey; readonly publicKey: CryptoKey };
  readonly algorithm: { readonly name: string; readonly hash: string };
  readonly publicKey: PublicKey;
}

/** Imports a PEM key in PKCS #8, PKCS #1 or SEC 1. `path` is for the message of the OpensslError. */
export async function importSigningKey(pem: string, path: string, hash: string): Promise<SigningKey> {
  const failure = `Could not read private key from ${path}`;
  if (/BEGIN ENCRYPTED|Proc-Type: 4,ENCRYPTED/.test(pem))
    throw new OpensslError(serverText('{0}: keys with a pass phrase are not supported in this lab', failure));
  try {
    const key = createPrivateKey(pem);
    const { kty, crv = '' } = key.export({ format: 'jwk' });
    const name = kty === 'RSA' ? 'RSASSA-PKCS1-v1_5' : kty === 'EC' ? 'ECDSA' : 'Ed25519';
    const algorithm = { name, hash, namedCurve: crv };
    const pkcs8 = new Uint8Array(key.export({ type: 'pkcs8', format: 'der' }));
    const spki = new Uint8Array(createPublicKey(key).export({ type: 'spki', format: 'der' }));
    const keys = {
      privateKey: await crypto.subtle.importKey('pkcs8', pkcs8, algorithm, false, ['sign']),
      publicKey: await crypto.subtle.importKey('spki', spki, algorithm, true, ['verify']),
    };
    return { keys, algorithm, publicKey: new PublicKey(spki) };
  } catch {
    throw new OpensslError(`${failure}: expected an RSA, P-256, P-384, P-521 or Ed25519 key in PEM`);
  }
}

/** The numbers of a public key. Empty for an algorithm that JSON Web Keys lack. */
export function publicKeyNumbers({ rawData }: PublicKey): webcrypto.JsonWebKey {
  try {
    return createPublicKey({ key: Buffer.from(rawData), type: 'spki', format: 'der' }).export({ format: 'jwk' });
  } catch {
    return {};
  }
}
