import { createPrivateKey, createPublicKey, webcrypto, X509Certificate } from 'node:crypto';
import type { UserInfo } from '../../attributes.ts';
import { certificateUser } from '../authentication.ts';
import { algorithm, clientAuth, issue, type KeyPair, type Port, serverAuth, signatureUsage } from './certificates.ts';

const serverAndClientAuth = '301d0603551d250416301406082b0601050507030106082b06010505070302';
const purposes = { client: clientAuth, server: serverAuth, peer: serverAndClientAuth };
const clientPurposes = ['1.3.6.1.5.5.7.3.2', '2.5.29.37.0'];

/** A certificate as kubeadm describes it. A peer is both server and client. */
export interface LeafSpec {
  readonly commonName: string;
  readonly organization?: string;
  readonly purpose: keyof typeof purposes;
  readonly dnsNames?: readonly string[];
  readonly ips?: readonly string[];
}

/** Signs a certificate for one year, for a new key or the given one. */
export function issueLeaf(authority: KeyPair, spec: LeafSpec, port: Port, keyPem?: string): Promise<KeyPair> {
  const { commonName, organization, purpose, ...names } = spec;
  const subject = [...(organization === undefined ? [] : [['O', organization] as const]), ['CN', commonName] as const];
  return issue(authority, { ...names, subject, usage: signatureUsage + purposes[purpose], days: 365 }, port, keyPem);
}

/** The public half of a private key, as PEM. */
export const publicKeyPem = (keyPem: string): string =>
  createPublicKey(keyPem).export({ type: 'spki', format: 'pem' }).toString();

/**
 * The user in a client certificate that this authority has signed itself, or else undefined. The caller checks that the
 * client has the key. Without nowMs, the dates are not checked.
 */
export function verifyClientCertificate(
  pemOrDer: string | Uint8Array,
  authorityPem: string,
  nowMs?: number,
): UserInfo | undefined {
  try {
    const certificate = new X509Certificate(pemOrDer);
    const { validFrom, validTo, keyUsage = clientPurposes } = certificate;
    const isValid =
      certificate.verify(new X509Certificate(authorityPem).publicKey) &&
      keyUsage.some((purpose) => clientPurposes.includes(purpose)) &&
      (nowMs === undefined || (Date.parse(validFrom) <= nowMs && nowMs <= Date.parse(validTo)));
    return isValid ? certificateUser(certificate.toLegacyObject()) : undefined;
  } catch {
    return undefined;
  }
}

/** Makes a key, and a request for a certificate with this subject. */
export async function createCertificateRequest({
  commonName,
  organization,
}: LeafSpec): Promise<{ requestPem: string; keyPem: string }> {
  const x509 = await import('./x509.ts');
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  const name = [...(organization === undefined ? [] : [{ O: [organization] }]), { CN: [commonName] }];
  const request = await x509.Pkcs10CertificateRequestGenerator.create({ name, keys, signingAlgorithm: algorithm });
  const key = Buffer.from(await webcrypto.subtle.exportKey('pkcs8', keys.privateKey));
  const keyPem = createPrivateKey({ key, format: 'der', type: 'pkcs8' })
    .export({ type: 'pkcs8', format: 'pem' })
    .toString();
  return { requestPem: `${request.toString('pem')}\n`, keyPem };
}
