import { constants, createPublicKey, verify, type webcrypto } from 'node:crypto';
import { ownValue } from '../../../../base/index.ts';
import type { JsonWebSignatures } from '../../authentication/index.ts';

interface Algorithm {
  readonly key: 'rsa' | 'ec';
  readonly hash: string;
  readonly curve?: string;
  readonly pss?: true;
}

/** Only algorithms with a public key. RFC 7518, section 3.1. Upstream does not allow EdDSA. */
const algorithms: Readonly<Record<string, Algorithm>> = {
  RS256: { key: 'rsa', hash: 'sha256' },
  RS384: { key: 'rsa', hash: 'sha384' },
  RS512: { key: 'rsa', hash: 'sha512' },
  PS256: { key: 'rsa', hash: 'sha256', pss: true },
  PS384: { key: 'rsa', hash: 'sha384', pss: true },
  PS512: { key: 'rsa', hash: 'sha512', pss: true },
  ES256: { key: 'ec', hash: 'sha256', curve: 'prime256v1' },
  ES384: { key: 'ec', hash: 'sha384', curve: 'secp384r1' },
  ES512: { key: 'ec', hash: 'sha512', curve: 'secp521r1' },
};

const ecdsa = { dsaEncoding: 'ieee-p1363' } as const;
const rsaPkcs1 = { padding: constants.RSA_PKCS1_PADDING };
const rsaPss = { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: constants.RSA_PSS_SALTLEN_AUTO };

/** Checks JSON Web Signatures with Node.js' crypto. The key decides which algorithm is possible, not the token. */
export const jsonWebSignatures: JsonWebSignatures = {
  verify(name, jsonWebKey, signed, signature) {
    const algorithm = ownValue(algorithms, name);
    const { alg } = jsonWebKey;
    if (algorithm === undefined || (typeof alg === 'string' && alg !== '' && alg !== name)) return false;
    try {
      const key = createPublicKey({ key: jsonWebKey as webcrypto.JsonWebKey, format: 'jwk' });
      const { key: type, hash, curve, pss } = algorithm;
      if (key.asymmetricKeyType !== type || (curve !== undefined && key.asymmetricKeyDetails?.namedCurve !== curve))
        return false;
      const options = type === 'ec' ? ecdsa : pss ? rsaPss : rsaPkcs1;
      return verify(hash, Buffer.from(signed, 'utf8'), { key, ...options }, signature);
    } catch {
      return false; // the key or the signature is malformed
    }
  },
};
