import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { platform } from '../systems/index.ts';

/** Where Linux distributions keep their authorities: Debian, Fedora, openSUSE, RHEL, Alpine. The first that exists counts. */
const bundleFiles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
];
const certificateFolders = ['/etc/ssl/certs', '/etc/pki/tls/certs'];

/** Reading blocks the process, and one installation makes many requests. A CA that was just installed counts soon. */
const keptMs = 10_000;
let kept: { readonly places: string; readonly untilMs: number; readonly authorities: string[] } | undefined;

/**
 * The authorities, as PEM, for a server whose settings name none: the system's and those of Node.js. On Linux,
 * SSL_CERT_FILE and SSL_CERT_DIR replace the system's places, as in Go's crypto/x509. The stores of Windows and macOS
 * can be read only with Node.js 22.15 or later.
 */
export function trustedAuthorities(environment: NodeJS.ProcessEnv): string[] {
  const places = ['SSL_CERT_FILE', 'SSL_CERT_DIR', 'NODE_EXTRA_CA_CERTS'].map((name) => environment[name]).join('\n');
  if (kept?.places !== places || Date.now() > kept.untilMs)
    kept = { places, authorities: readSystemAuthorities(environment), untilMs: Date.now() + keptMs };
  return kept.authorities;
}

function readSystemAuthorities(environment: NodeJS.ProcessEnv): string[] {
  const tls = process.getBuiltinModule('node:tls');
  const { getCACertificates } = tls as Partial<typeof tls>;
  const hasStore = platform === 'win32' || platform === 'darwin';
  const system = hasStore ? (getCACertificates?.('system') ?? []) : authoritiesInFiles(environment);
  const ofNode = getCACertificates?.('default') ?? tls.rootCertificates;
  const extra = certificatesIn(environment['NODE_EXTRA_CA_CERTS'] ?? '');
  return [...new Set([...system, ...ofNode, ...extra].map((pem) => pem.trim()))];
}

function authoritiesInFiles({ SSL_CERT_FILE: file, SSL_CERT_DIR: folders }: NodeJS.ProcessEnv): readonly string[] {
  let bundle: readonly string[] = [];
  for (const candidate of file ? [file] : bundleFiles) if (bundle.length === 0) bundle = certificatesIn(candidate);
  return [...bundle, ...(folders ? folders.split(':') : certificateFolders).flatMap(filesIn).flatMap(certificatesIn)];
}

/** Empty if the folder can't be read. */
function filesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).map((name) => path.join(folder, name));
  } catch {
    return [];
  }
}

/** Empty if the file can't be read. */
function certificatesIn(file: string): readonly string[] {
  try {
    return readFileSync(file, 'latin1').match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  } catch {
    return [];
  }
}
