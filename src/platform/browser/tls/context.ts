import { codedError } from '../net/driver.ts';
import { createPrivateKey, X509Certificate } from '../node/crypto.ts';
import { DesktopOnlyError } from '../refusals.ts';

type Pem = string | Uint8Array | readonly (string | Uint8Array)[] | undefined;

/** Ciphers, curves, versions and sessions have no meaning here, because nothing is encrypted. */
export interface ContextOptions {
  readonly ca?: Pem;
  readonly cert?: Pem;
  readonly key?: Pem;
  readonly pfx?: unknown;
  readonly crl?: unknown;
}

/** What one end shows, and whom it trusts. A tab knows no authorities of the internet. */
export interface SecureContext {
  /** The own certificate first. It is empty without the certificate's key. */
  readonly chain: readonly X509Certificate[];
  readonly authorities: readonly X509Certificate[];
}

const certificateBlock = /-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g;
const rememberedMax = 256;
/** By their base64. Each connection shows the same few, and checking them in JavaScript takes milliseconds. */
const remembered = new Map<string, X509Certificate>();
const provenKeys = new WeakMap<X509Certificate, string>();

/** Throws if the certificate or the key is broken, or if they are no pair. */
export function createSecureContext({ ca, cert, key, pfx, crl }: ContextOptions = {}): SecureContext {
  if (pfx || crl) throw new DesktopOnlyError('TLS with pfx or crl');
  const authorities = certificatesIn(ca);
  const chain = certificatesIn(cert);
  const [own] = chain;
  const keyText = textOf(key);
  if (own === undefined && textOf(cert) !== '')
    throw codedError('ERR_OSSL_PEM_NO_START_LINE', 'error:0480006C:PEM routines::no start line');
  if (keyText === '') return { chain: [], authorities };
  if (own === undefined || provenKeys.get(own) !== keyText) {
    const privateKey = createPrivateKey(keyText);
    if (own === undefined) return { chain: [], authorities };
    if (!own.checkPrivateKey(privateKey))
      throw codedError(
        'ERR_OSSL_X509_KEY_VALUES_MISMATCH',
        'error:05800074:x509 certificate routines::key values mismatch',
      );
    provenKeys.set(own, keyText);
  }
  // OpenSSL completes a lone certificate from the authorities.
  const issuer = chain.length === 1 ? authorities.find((one) => one !== own && own.checkIssued(one)) : undefined;
  return { chain: issuer === undefined ? chain : [own, issuer], authorities };
}

/** The certificate with this base64 of its DER. Equal texts mostly give the same object. */
export function certificateOf(base64: string): X509Certificate {
  const certificate = remembered.get(base64) ?? new X509Certificate(Buffer.from(base64, 'base64'));
  if (remembered.size >= rememberedMax) remembered.clear();
  remembered.set(base64, certificate);
  return certificate;
}

/** Like OpenSSL, it stops at the first one that is broken. */
function certificatesIn(pem: Pem): X509Certificate[] {
  const certificates: X509Certificate[] = [];
  for (const [, base64 = ''] of textOf(pem).matchAll(certificateBlock)) {
    try {
      certificates.push(certificateOf(base64.replace(/\s/g, '')));
    } catch {
      break;
    }
  }
  return certificates;
}

function textOf(pem: Pem): string {
  return [pem ?? []]
    .flat()
    .map((part) => (typeof part === 'string' ? part : Buffer.from(part).toString()))
    .join('\n');
}
