import { createPrivateKey, generateKeyPairSync, type KeyObject, X509Certificate } from 'node:crypto';
import { certificateSubject } from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import { writeCertificate } from '../../../platform/real/index.ts';
import type { ChartHost, KeyPair } from '../chart/host.ts';

/** Keys and certificates in the forms that sprig gives them. */
export const certificateMaker: Pick<ChartHost, 'makeKey' | 'issue' | 'checkPair'> = {
  makeKey(kind) {
    if (kind === 'ed25519') return keyText(generateKeyPairSync(kind).privateKey);
    if (kind === 'ecdsa') return keyText(generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey);
    return keyText(generateKeyPairSync('rsa', { modulusLength: kind === 'rsa4096' ? 4096 : 2048 }).privateKey);
  },
  checkPair: readPair,
  issue({ name, isAuthority, issuer, key: pem, ...rest }) {
    const key = readKey(pem, 'parsing private key');
    const signer = issuer && readPair(issuer);
    const extensions = [
      isAuthority ? '300e0603551d0f0101ff0404030202a4' : '300e0603551d0f0101ff0404030205a0', // keyUsage
      '301d0603551d250416301406082b0601050507030106082b06010505070302', // for servers and clients
    ];
    const certificate = writeCertificate({
      ...rest,
      key,
      subject: name === '' ? [] : [['CN', name]],
      isAuthority,
      extensions: Buffer.from(extensions.join(''), 'hex'),
      ...(signer && { issuer: signer }),
    });
    return { certificate, key: keyText(key) };
  },
};

function keyText(key: KeyObject): string {
  const type = key.asymmetricKeyType === 'rsa' ? 'pkcs1' : key.asymmetricKeyType === 'ec' ? 'sec1' : 'pkcs8';
  return key.export({ type, format: 'pem' }).toString();
}

function readKey(pem: string, words: string): KeyObject {
  try {
    return createPrivateKey(pem);
  } catch (error) {
    throw new Error(`${words}: ${pem.includes('-----BEGIN ') ? messageOf(error) : 'no PEM data in input'}`);
  }
}

function readPair({ certificate, key }: KeyPair): { raw: Buffer; name: Uint8Array; key: KeyObject } {
  if (!certificate.includes('-----BEGIN ')) throw new Error('unable to decode certificate');
  const { raw } = new X509Certificate(certificate);
  return { raw, name: certificateSubject(raw), key: readKey(key, 'error parsing private key') };
}
