import { createPrivateKey, webcrypto, X509Certificate } from 'node:crypto';
import type { Extension } from '@peculiar/x509';
import { assertDefined, decodeText, encodeText } from '../../../../base/index.ts';
import type { Clock, Disk, Random } from '../../../../platform/index.ts';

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
/** If a certificate ends within this time, the next start makes new ones. */
const renewBeforeMs = 30 * dayMs;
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
  const [server, admin, tokenKeys, frontProxy] = await Promise.all([
    issueOwnCertificate(authority, port),
    issueClientCertificate(authority, 'kubernetes-admin', ['system:masters'], port),
    newKeys(),
    createFrontProxy(port),
  ]);
  return { authority, server, admin, tokenKeyPem: await privateKeyPem(tokenKeys), frontProxy };
}

function issueOwnCertificate(authority: KeyPair, port: Port): Promise<KeyPair> {
  return issueServerCertificate(authority, 'kube-apiserver', serverDnsNames, serverIps, port);
}

async function createFrontProxy(port: Port): Promise<FrontProxy> {
  const authority = await createAuthority('front-proxy-ca', port);
  return { authority, client: await issueClientCertificate(authority, 'front-proxy-client', [], port) };
}

/** Makes a certificate that signs others. */
export async function createAuthority(name: string, port: Port): Promise<KeyPair> {
  const x509 = await import('./x509.ts');
  const keys = await newKeys();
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
  return { certificatePem: certificate.toString('pem'), keyPem: await privateKeyPem(keys) };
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

const files = {
  'ca.crt': (all: Certificates) => all.authority.certificatePem,
  'ca.key': (all: Certificates) => all.authority.keyPem,
  'apiserver.crt': (all: Certificates) => all.server.certificatePem,
  'apiserver.key': (all: Certificates) => all.server.keyPem,
  'admin.crt': (all: Certificates) => all.admin.certificatePem,
  'admin.key': (all: Certificates) => all.admin.keyPem,
  'sa.key': (all: Certificates) => all.tokenKeyPem,
} as const;

const frontProxyFiles = {
  'front-proxy-ca.crt': (all: FrontProxy) => all.authority.certificatePem,
  'front-proxy-ca.key': (all: FrontProxy) => all.authority.keyPem,
  'front-proxy-client.crt': (all: FrontProxy) => all.client.certificatePem,
  'front-proxy-client.key': (all: FrontProxy) => all.client.keyPem,
} as const;

/**
 * Reads the certificates in a folder, so that a kubeconfig stays valid after a restart. If a file is missing, broken,
 * expires soon or is not valid yet (the machine's date was wrong), makes all of them new. The front proxy's certificates are checked separately. The disk writes files
 * with mode 0600.
 */
export async function loadOrCreateCertificates(disk: Disk, folder: string, port: Port): Promise<Certificates> {
  const known = await loadCertificates(disk, folder, port);
  const frontProxy = await loadFrontProxy(disk, folder, port.clock);
  if (known !== undefined && frontProxy !== undefined) return { ...known, frontProxy };
  if (known !== undefined) {
    const created = await createFrontProxy(port);
    await writeAll(disk, folder, frontProxyFiles, created);
    return { ...known, frontProxy: created };
  }
  const created = await createCertificates(port);
  // The authority's certificate is written last. So after a crash in between, the next start makes all files again.
  await disk.remove(`${folder}/ca.crt`);
  await writeAll(disk, folder, frontProxyFiles, created.frontProxy);
  await writeAll(disk, folder, files, created);
  return created;
}

/** Writes the files in reverse order, so that the first one in the table comes last. */
export async function writeAll<T>(
  disk: Disk,
  folder: string,
  files: Readonly<Record<string, (all: T) => string>>,
  all: T,
): Promise<void> {
  for (const [name, text] of Object.entries(files).reverse())
    await disk.writeAtomic(`${folder}/${name}`, encodeText(text(all)));
}

/** The texts of all files. Returns undefined if a file is missing or a certificate is not valid now and for some time. */
export async function readAll(
  disk: Disk,
  folder: string,
  files: Readonly<Record<string, unknown>>,
  clock: Clock,
): Promise<((name: string) => string) | undefined> {
  const texts = new Map<string, string>();
  const names = Object.keys(files);
  const contents = await Promise.all(names.map((name) => disk.read(`${folder}/${name}`)));
  for (const [index, name] of names.entries()) {
    const bytes = contents[index];
    if (bytes === undefined || bytes.length === 0) return undefined;
    const text = decodeText(bytes);
    if (name.endsWith('.crt') && !isCurrent(text, clock)) return undefined;
    texts.set(name, text);
  }
  return (name) => assertDefined(texts.get(name), name);
}

/** Renews only the server's certificate if it is not usable, so that kubeconfigs and tokens stay valid. */
async function loadCertificates(
  disk: Disk,
  folder: string,
  port: Port,
): Promise<Omit<Certificates, 'frontProxy'> | undefined> {
  const text = await readAll(disk, folder, files, port.clock);
  if (text === undefined) return undefined;
  const pair = (name: string) => ({ certificatePem: text(`${name}.crt`), keyPem: text(`${name}.key`) });
  const known = { authority: pair('ca'), server: pair('apiserver'), admin: pair('admin'), tokenKeyPem: text('sa.key') };
  if (isUsable(known.server)) return known;
  const server = await issueOwnCertificate(known.authority, port);
  await disk.writeAtomic(`${folder}/apiserver.key`, encodeText(server.keyPem));
  await disk.writeAtomic(`${folder}/apiserver.crt`, encodeText(server.certificatePem));
  return { ...known, server };
}

/** An older lab's certificate lacks an address. After a crash in a renewal, the key may be another one. */
function isUsable({ certificatePem, keyPem }: KeyPair): boolean {
  try {
    const certificate = new X509Certificate(certificatePem);
    return serverIps.every((ip) => certificate.checkIP(ip)) && certificate.checkPrivateKey(createPrivateKey(keyPem));
  } catch {
    return false;
  }
}

async function loadFrontProxy(disk: Disk, folder: string, clock: Clock): Promise<FrontProxy | undefined> {
  const text = await readAll(disk, folder, frontProxyFiles, clock);
  return text === undefined
    ? undefined
    : {
        authority: { certificatePem: text('front-proxy-ca.crt'), keyPem: text('front-proxy-ca.key') },
        client: { certificatePem: text('front-proxy-client.crt'), keyPem: text('front-proxy-client.key') },
      };
}

function isCurrent(certificatePem: string, clock: Clock): boolean {
  try {
    const { validFrom, validTo } = new X509Certificate(certificatePem);
    const nowMs = clock.nowMs();
    return Date.parse(validFrom) <= nowMs && nowMs + renewBeforeMs < Date.parse(validTo);
  } catch {
    return false;
  }
}

function newKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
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
