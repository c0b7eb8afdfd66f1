import { webcrypto } from 'node:crypto';
import { quotedList } from '../../../../base/index.ts';
import { type CertificateRequest, formatTime } from '../../../../kubernetes/api/index.ts';
import type { Clock, Random } from '../../../../platform/index.ts';
import { algorithm, type KeyPair, serialNumber } from './certificates.ts';
import type * as X509 from './x509.ts';

/** Signs certificate requests with the cluster's authority. */
export interface AuthoritySigner {
  /**
   * Returns a certificate (PEM) for the request's subject, names and key. Rejects if the authority has expired.
   */
  sign(request: CertificateRequest, usages: readonly string[], durationMs: number): Promise<string>;
}

const minuteMs = 60_000;
/** Certificates are valid from this time before now, because some clients have slow clocks. */
const backdateMs = 5 * minuteMs;
/** Only longer certificates end earlier by the same time, so that their total duration is as requested. */
const shortMs = 8 * 60 * minuteMs;

const keyUsageFlags: ReadonlyMap<string, keyof typeof X509.KeyUsageFlags> = new Map([
  ['signing', 'digitalSignature'],
  ['digital signature', 'digitalSignature'],
  ['content commitment', 'nonRepudiation'],
  ['key encipherment', 'keyEncipherment'],
  ['key agreement', 'keyAgreement'],
  ['data encipherment', 'dataEncipherment'],
  ['cert sign', 'keyCertSign'],
  ['crl sign', 'cRLSign'],
  ['encipher only', 'encipherOnly'],
  ['decipher only', 'decipherOnly'],
]);

/** The order in which Go writes them. */
const extendedKeyUsages: ReadonlyMap<string, string> = new Map([
  ['any', '2.5.29.37.0'],
  ['server auth', '1.3.6.1.5.5.7.3.1'],
  ['client auth', '1.3.6.1.5.5.7.3.2'],
  ['code signing', '1.3.6.1.5.5.7.3.3'],
  ['email protection', '1.3.6.1.5.5.7.3.4'],
  ['s/mime', '1.3.6.1.5.5.7.3.4'],
  ['ipsec end system', '1.3.6.1.5.5.7.3.5'],
  ['ipsec tunnel', '1.3.6.1.5.5.7.3.6'],
  ['ipsec user', '1.3.6.1.5.5.7.3.7'],
  ['timestamping', '1.3.6.1.5.5.7.3.8'],
  ['ocsp signing', '1.3.6.1.5.5.7.3.9'],
  ['microsoft sgc', '1.3.6.1.4.1.311.10.3.3'],
  ['netscape sgc', '2.16.840.1.113730.4.1'],
]);

/** Accepts all requested names, but no other extensions. Kubernetes: authority, PermissiveSigningPolicy. */
export function createCertificateSigner(
  authority: KeyPair,
  port: { readonly clock: Clock; readonly random: Random },
): AuthoritySigner {
  return {
    async sign(request, usages, durationMs) {
      const x509 = await import('./x509.ts');
      const issuer = new x509.X509Certificate(authority.certificatePem);
      const key = await webcrypto.subtle.importKey(
        'pkcs8',
        x509.PemConverter.decodeFirst(authority.keyPem),
        algorithm,
        false,
        ['sign'],
      );
      const certificate = await x509.X509CertificateGenerator.create({
        serialNumber: serialNumber(port.random),
        subject: subjectOf(x509, request),
        issuer: issuer.subjectName,
        ...validity(port.clock.nowMs(), durationMs, issuer.notAfter.getTime()),
        signingKey: key,
        publicKey: ownBuffer(request.publicKey),
        signingAlgorithm: algorithm,
        extensions: extensionsOf(x509, request, usages, issuer),
      });
      return `${certificate.toString('pem')}\n`;
    },
  };
}

/** The attributes that Go keeps of a subject, in its order: C, ST, L, street, postal code, O, OU, CN, serial number. */
const subjectAttributes = [6, 8, 7, 9, 17, 10, 11, 3, 5].map((last) => `2.5.4.${last}`);
/** Of the common name and the serial number, only the last value counts. */
const singleAttributes = new Set(['2.5.4.3', '2.5.4.5']);

/** Go: pkix.Name, ToRDNSequence. Several values of one attribute are written one after the other, not as a set. */
function subjectOf(x509: typeof X509, request: CertificateRequest): X509.Name {
  return new x509.Name(
    subjectAttributes.flatMap((type) => {
      const values = request.subjectNames.get(type) ?? [];
      const kept = singleAttributes.has(type) ? values.slice(-1).filter((value) => value !== '') : values;
      // With the type of string given, the library takes a value as it is, even with quotes or a leading #.
      return kept.map((value) => ({
        [type]: [/^[A-Za-z0-9 '()+,./:=?-]*$/.test(value) ? { printableString: value } : { utf8String: value }],
      }));
    }),
  );
}

function validity(nowMs: number, durationMs: number, authorityEndMs: number): { notBefore: Date; notAfter: Date } {
  const endMs = Math.min(nowMs + durationMs - (durationMs < shortMs ? 0 : backdateMs), authorityEndMs);
  if (nowMs - backdateMs >= authorityEndMs)
    throw new Error(`the signer has expired: NotAfter=${formatTime(authorityEndMs)}`);
  if (nowMs >= authorityEndMs)
    throw new Error(`refusing to sign a certificate that expired in the past: NotAfter=${formatTime(authorityEndMs)}`);
  return { notBefore: new Date(nowMs - backdateMs), notAfter: new Date(endMs) };
}

function extensionsOf(
  x509: typeof X509,
  request: CertificateRequest,
  usages: readonly string[],
  issuer: X509.X509Certificate,
): X509.Extension[] {
  const unknown = usages.filter((usage) => !keyUsageFlags.has(usage) && !extendedKeyUsages.has(usage));
  if (unknown.length > 0) throw new Error(`unrecognized usage values: ${quotedList(unknown)}`);
  let flags = 0;
  for (const [usage, flag] of keyUsageFlags) if (usages.includes(usage)) flags |= x509.KeyUsageFlags[flag];
  const purposes = new Set(
    [...extendedKeyUsages].filter(([usage]) => usages.includes(usage)).map(([, purpose]) => purpose),
  );
  const authorityKey = issuer.getExtension(x509.SubjectKeyIdentifierExtension)?.keyId;
  const names = [
    ...request.dnsNames.map((value) => ({ type: 'dns' as const, value })),
    ...request.emailAddresses.map((value) => ({ type: 'email' as const, value })),
    ...request.ipAddresses.map((bytes) => ({ type: 'ip' as const, value: ipText(bytes) })),
    ...request.uris.map((value) => ({ type: 'url' as const, value })),
  ];
  const isNameless = request.subject.length <= 2;
  return [
    ...(flags === 0 ? [] : [new x509.KeyUsagesExtension(flags, true)]),
    ...(purposes.size === 0 ? [] : [new x509.ExtendedKeyUsageExtension([...purposes])]),
    new x509.BasicConstraintsExtension(false, undefined, true),
    ...(authorityKey === undefined ? [] : [new x509.AuthorityKeyIdentifierExtension(authorityKey)]),
    ...(names.length === 0 ? [] : [new x509.SubjectAlternativeNameExtension(names, isNameless)]),
  ];
}

function ipText(bytes: Uint8Array): string {
  if (bytes.length === 4) return bytes.join('.');
  const groups: string[] = [];
  for (let index = 0; index < bytes.length; index += 2)
    groups.push((((bytes[index] ?? 0) << 8) | (bytes[index + 1] ?? 0)).toString(16));
  return groups.join(':');
}

/** A copy, because the library keeps the buffer. */
function ownBuffer(bytes: Uint8Array): ArrayBuffer {
  return new Uint8Array(bytes).buffer;
}
