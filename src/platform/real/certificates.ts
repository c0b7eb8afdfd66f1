import {
  createHash,
  createPrivateKey,
  createPublicKey,
  generateKeyPair,
  type KeyObject,
  randomBytes,
  sign,
  X509Certificate,
} from 'node:crypto';
import { isIP, isIPv4 } from 'node:net';
import { promisify } from 'node:util';
import { createMutex, encodeDer as der } from '../../base/index.ts';
import { type Certificate, type CertificateSpec, type KeyKind, type Tls, TlsError } from '../tls.ts';

const dayMs = 24 * 60 * 60 * 1000;
/** The last moment that a certificate can name. */
const lastMs = Date.UTC(9999, 11, 31);
/** The last numbers of the object identifiers 2.5.4.x. */
const attributes: Readonly<Record<string, number>> = { CN: 3, C: 6, L: 7, ST: 8, O: 10, OU: 11 };
/** How each type of key signs: sha256WithRSAEncryption, ecdsa-with-SHA256, Ed25519. */
const algorithms: Readonly<Record<string, string>> = {
  rsa: '300d06092a864886f70d01010b0500',
  ec: '300a06082a8648ce3d040302',
  ed25519: '300506032b6570',
};
/** How the extension with the identifier of a certificate's key begins. 20 bytes follow. */
const keyIdStart = '0603551d0e04160414';
const curveBits: Readonly<Record<string, number>> = { prime256v1: 256, secp384r1: 384, secp521r1: 521 };

/** See Tls.readCertificate. */
export function readCertificate(pem: string | Uint8Array): Certificate | undefined {
  const parsed = attempt(() => new X509Certificate(pem));
  const publicKey = attempt(() => parsed?.publicKey);
  if (parsed === undefined || publicKey === undefined) return undefined;
  const { modulusLength, namedCurve = '' } = publicKey.asymmetricKeyDetails ?? {};
  return {
    subject: parsed.subject?.split('\n') ?? [],
    issuer: parsed.issuer?.split('\n') ?? [],
    alternativeNames: parsed.subjectAltName?.split(', ') ?? [],
    notBeforeMs: Date.parse(parsed.validFrom),
    notAfterMs: Date.parse(parsed.validTo),
    serialNumber: parsed.serialNumber,
    fingerprint: parsed.fingerprint256,
    key: { type: publicKey.asymmetricKeyType ?? '', bits: modulusLength ?? curveBits[namedCurve] ?? 256 },
    isAuthority: parsed.ca,
    pem: parsed.toString(),
    nameFor: (host) => attempt(() => (isIP(host) === 0 ? parsed.checkHost(host) : parsed.checkIP(host))),
  };
}

/** See Tls.checkIdentity. */
export const checkIdentity: Tls['checkIdentity'] = ({ certificatePem, keyPem }) => {
  const certificate = attempt(() => new X509Certificate(certificatePem));
  if (certificate === undefined) return 'certificate';
  const key = attempt(() => createPrivateKey(keyPem));
  if (key === undefined) return 'key';
  return attempt(() => certificate.checkPrivateKey(key)) === true ? undefined : 'mismatch';
};

/** Keys are made one after the other: the threads that make them also serve the disk. */
const inTurn = createMutex();

/** See Tls.makeKey. */
export function makeKey(kind: KeyKind = 'P-256'): Promise<string> {
  return inTurn(() => generateKey(kind));
}

async function generateKey(kind: KeyKind): Promise<string> {
  const generate = promisify(generateKeyPair);
  const { privateKey } = await (typeof kind === 'number'
    ? generate('rsa', { modulusLength: kind })
    : kind === 'ed25519'
      ? generate(kind)
      : generate('ec', { namedCurve: kind }));
  return privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
}

/** See Tls.makeCertificate. As with `openssl req -x509`, the certificate is its own authority. */
export function makeCertificate({ keyPem, subject, alternativeNames, days }: CertificateSpec): string {
  const key = attempt(() => createPrivateKey(keyPem));
  if (key?.asymmetricKeyType !== 'rsa' && key?.asymmetricKeyType !== 'ec') throw new TlsError('unsupported key');
  const nowMs = Date.now();
  return writeCertificate({
    key,
    subject,
    hosts: alternativeNames.filter((name) => !isIPv4(name)),
    addresses: alternativeNames.filter(isIPv4).map((name) => name.split('.').map(Number)),
    fromMs: nowMs,
    untilMs: nowMs + days * dayMs,
    isAuthority: true,
  });
}

/** What a certificate says. */
interface CertificateContent {
  readonly key: KeyObject;
  /** Hexadecimal, positive and without leading zeros. Default: a random one. */
  readonly serialNumber?: string;
  /** Its attributes, or the whole name in DER. */
  readonly subject: CertificateSpec['subject'] | Uint8Array;
  readonly hosts: readonly string[];
  readonly addresses: readonly (readonly number[])[];
  readonly fromMs: number;
  readonly untilMs: number;
  readonly isAuthority: boolean;
  /** More extensions, in DER. */
  readonly extensions?: Uint8Array;
  /** Who signs it, with the certificate (raw) and its subject (name) in DER. Default: the certificate's own key. */
  readonly issuer?: { readonly raw: Buffer; readonly name: Uint8Array; readonly key: KeyObject };
}

/**
 * Signs a certificate and returns it in PEM. Throws a TlsError. RFC 5280, 4.1. apiserver/http/crypto/x509.ts says why
 * the certificates for CertificateSigningRequests come from a library instead.
 */
export function writeCertificate({ key, subject, hosts, addresses, issuer, ...rest }: CertificateContent): string {
  const signer = issuer?.key ?? key;
  const algorithm = hex(algorithms[signer.asymmetricKeyType ?? ''] ?? '');
  if (algorithm.length === 0) throw new TlsError('unsupported key');
  const attribute = ([type, value]: readonly [string, string]) =>
    sequence(der(0x06, Buffer.of(0x55, 4, attributes[type] ?? 3)), der(type === 'C' ? 0x13 : 0x0c, Buffer.from(value)));
  const name = subject instanceof Uint8Array ? subject : sequence(...subject.map((pair) => der(0x31, attribute(pair))));
  const names = [
    ...hosts.map((host) => der(0x82, Buffer.from(host))),
    ...addresses.map((bytes) => der(0x87, Buffer.from(bytes))),
  ];
  // basicConstraints, critical
  const extensions = [hex(rest.isAuthority ? '300f0603551d130101ff040530030101ff' : '300c0603551d130101ff04023000')];
  if (names.length > 0) extensions.push(sequence(hex('0603551d11'), der(0x04, sequence(...names))));
  const publicKey = createPublicKey(key).export({ type: 'spki', format: 'der' });
  // Strict verification, which is Python's default since 3.13, needs the identifiers of the authority's key.
  const issuerId = issuer?.raw.toString('hex').split(keyIdStart)[1]?.slice(0, 40);
  if (issuerId !== undefined) extensions.push(hex(`301f0603551d23041830168014${issuerId}`));
  if (rest.isAuthority)
    extensions.push(sequence(hex(keyIdStart), createHash('sha256').update(publicKey).digest().subarray(0, 20)));
  const content = sequence(
    hex('a003020102'), // version 3
    der(0x02, hex(rest.serialNumber ?? `40${randomBytes(19).toString('hex')}`)),
    algorithm,
    issuer?.name ?? name,
    sequence(time(rest.fromMs), time(Math.min(lastMs, rest.untilMs))),
    name,
    publicKey,
    der(0xa3, sequence(...extensions, rest.extensions ?? hex(''))),
  );
  const signature = sign(signer.asymmetricKeyType === 'ed25519' ? null : 'sha256', content, signer);
  return new X509Certificate(sequence(content, algorithm, der(0x03, Buffer.of(0), signature))).toString();
}

function time(ms: number): Uint8Array {
  const digits = `${new Date(ms).toISOString().replace(/\D/g, '').slice(0, 14)}Z`;
  return digits < '2050' ? der(0x17, Buffer.from(digits.slice(2))) : der(0x18, Buffer.from(digits));
}

function sequence(...parts: Uint8Array[]): Uint8Array {
  return der(0x30, ...parts);
}

function hex(text: string): Uint8Array {
  return Buffer.from(text, 'hex');
}

function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
