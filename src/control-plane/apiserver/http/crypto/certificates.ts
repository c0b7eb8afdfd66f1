import { createPublicKey, webcrypto, type X509Certificate } from 'node:crypto';
import type { Extension } from '@peculiar/x509';
import type { Clock, Random } from '../../../../platform/index.ts';

/** A certificate and its private key, both as PEM. */
export interface KeyPair {
  readonly certificatePem: string;
  readonly keyPem: string;
}

/** All certificates and keys of a cluster's API server. */
export interface Certificates {
  readonly authority: KeyPair;
  readonly server: KeyPair;
  /** CN=kubernetes-admin, O=system:masters. */
  readonly admin: KeyPair;
  /** The P-256 key that signs service account tokens (PKCS #8 PEM). */
  readonly tokenKeyPem: string;
  /** The certificates with which this server calls aggregated ones. */
  readonly frontProxy: FrontProxy;
}

/** Its own authority, so that no other client certificate is accepted as the front proxy's, as with kubeadm. */
export interface FrontProxy {
  readonly authority: KeyPair;
  /** CN=front-proxy-client. */
  readonly client: KeyPair;
}

export interface Port {
  readonly clock: Clock;
  readonly random: Random;
}

/** The algorithm of all keys that Drydock makes. */
export const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
const serverAuth = '1.3.6.1.5.5.7.3.1';
const clientAuth = '1.3.6.1.5.5.7.3.2';
const dayMs = 24 * 60 * 60 * 1000;
/** Certificates are valid from this time before now, so that clients with slow clocks accept them. */
const backdateMs = dayMs;
const authorityDays = 3650;
const leafDays = 3650;
const serverDnsNames = [
  'localhost',
  'kubernetes',
  'kubernetes.default',
  'kubernetes.default.svc',
  'kubernetes.default.svc.cluster.local',
];
/** The machine, the Service default/kubernetes, and its endpoint. That is the first node, also with 3 or 5 control planes. */
const serverIps = ['127.0.0.1', '10.96.0.1', '172.18.0.2'];

/** Makes a new authority, and server, admin and token keys. This takes about 30 ms. */
export async function createCertificates(port: Port): Promise<Certificates> {
  const authority = await createAuthority('kubernetes', port);
  const [server, admin, tokenKeyPem, frontProxy] = await Promise.all([
    issueOwnCertificate(authority, port),
    issueAdminCertificate(authority, port),
    createKeyPem(),
    createFrontProxy(port),
  ]);
  return { authority, server, admin, tokenKeyPem, frontProxy };
}

/** Signs the API server's certificate. */
export function issueOwnCertificate(authority: KeyPair, port: Port): Promise<KeyPair> {
  return issueServerCertificate(authority, 'kube-apiserver', serverDnsNames, serverIps, port);
}

/** An older lab's certificate lacks an address. */
export const hasServerAddresses = (certificate: X509Certificate): boolean =>
  serverIps.every((ip) => certificate.checkIP(ip));

/** Signs the administrator's certificate. */
export const issueAdminCertificate = (authority: KeyPair, port: Port): Promise<KeyPair> =>
  issueClientCertificate(authority, 'kubernetes-admin', ['system:masters'], port);

/** Signs the certificate with which the API server calls aggregated ones. */
export const issueFrontProxyCertificate = (authority: KeyPair, port: Port): Promise<KeyPair> =>
  issueClientCertificate(authority, 'front-proxy-client', [], port);

/** Makes a private key, as PEM. */
export const createKeyPem = async (): Promise<string> => privateKeyPem(await newKeys());

async function createFrontProxy(port: Port): Promise<FrontProxy> {
  const authority = await createAuthority('front-proxy-ca', port);
  return { authority, client: await issueFrontProxyCertificate(authority, port) };
}

/** Makes a certificate that signs others, for a new key or the given one. */
export async function createAuthority(name: string, port: Port, keyPem?: string): Promise<KeyPair> {
  const x509 = await import('./x509.ts');
  const keys = await (keyPem === undefined ? newKeys() : importKeys(keyPem));
  const subject = `CN=${name}`;
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    serialNumber: serialNumber(port.random),
    name: subject,
    ...validity(port.clock, authorityDays),
    signingAlgorithm: algorithm,
    keys,
    extensions: [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(
        x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.digitalSignature | x509.KeyUsageFlags.keyEncipherment,
        true,
      ),
    ],
  });
  return { certificatePem: certificate.toString('pem'), keyPem: keyPem ?? (await privateKeyPem(keys)) };
}

/** Signs a client certificate. CN is the user's name, and each O is a group. */
export async function issueClientCertificate(
  authority: KeyPair,
  userName: string,
  groups: readonly string[],
  port: Port,
): Promise<KeyPair> {
  const x509 = await import('./x509.ts');
  return issue(
    authority,
    [...groups.map((group) => ({ O: [group] })), { CN: [userName] }],
    [new x509.ExtendedKeyUsageExtension([clientAuth])],
    port,
  );
}

/** Signs a certificate for a server with these names and addresses. */
export async function issueServerCertificate(
  authority: KeyPair,
  name: string,
  dnsNames: readonly string[],
  ips: readonly string[],
  port: Port,
): Promise<KeyPair> {
  const x509 = await import('./x509.ts');
  return issue(
    authority,
    [{ CN: [name] }],
    [
      new x509.ExtendedKeyUsageExtension([serverAuth]),
      new x509.SubjectAlternativeNameExtension([
        ...dnsNames.map((value) => ({ type: 'dns' as const, value })),
        ...ips.map((value) => ({ type: 'ip' as const, value })),
      ]),
    ],
    port,
  );
}

async function issue(
  authority: KeyPair,
  subject: Record<string, string[]>[],
  extensions: readonly Extension[],
  port: Port,
): Promise<KeyPair> {
  const x509 = await import('./x509.ts');
  const keys = await newKeys();
  const der = x509.PemConverter.decodeFirst(authority.keyPem);
  const signingKey = await webcrypto.subtle.importKey('pkcs8', der, algorithm, false, ['sign']);
  const certificate = await x509.X509CertificateGenerator.create({
    serialNumber: serialNumber(port.random),
    subject,
    issuer: new x509.X509Certificate(authority.certificatePem).subjectName,
    ...validity(port.clock, leafDays),
    signingKey,
    publicKey: keys.publicKey,
    signingAlgorithm: algorithm,
    extensions: [new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true), ...extensions],
  });
  return { certificatePem: certificate.toString('pem'), keyPem: await privateKeyPem(keys) };
}

function newKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
}

async function importKeys(keyPem: string): Promise<webcrypto.CryptoKeyPair> {
  const x509 = await import('./x509.ts');
  const [pkcs8, spki] = [
    x509.PemConverter.decodeFirst(keyPem),
    createPublicKey(keyPem).export({ type: 'spki', format: 'der' }),
  ];
  return {
    privateKey: await webcrypto.subtle.importKey('pkcs8', pkcs8, algorithm, false, ['sign']),
    publicKey: await webcrypto.subtle.importKey('spki', spki, algorithm, true, ['verify']),
  };
}

async function privateKeyPem(keys: webcrypto.CryptoKeyPair): Promise<string> {
  const x509 = await import('./x509.ts');
  const bytes = await webcrypto.subtle.exportKey('pkcs8', keys.privateKey);
  return `${x509.PemConverter.encode(bytes, 'PRIVATE KEY')}\n`;
}

function validity(clock: Clock, days: number): { notBefore: Date; notAfter: Date } {
  const nowMs = clock.nowMs();
  return { notBefore: new Date(nowMs - backdateMs), notAfter: new Date(nowMs + days * dayMs) };
}

/** A new certificate's number (hexadecimal): 16 random bytes, positive and without leading zeros, as DER requires. */
export function serialNumber(random: Random): string {
  const bytes = Buffer.from(random.bytes(16));
  bytes[0] = ((bytes[0] ?? 0) & 0x3f) | 0x40;
  return bytes.toString('hex');
}
