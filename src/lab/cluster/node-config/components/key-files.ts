import { identityErrors } from '../../../../base/index.ts';
import { readText, type Run, wrapped } from './run.ts';

/** Checks the certificate and key of two flags, and returns the certificate, or '' without both. Go: tls.LoadX509KeyPair. */
export function readKeyPair(run: Run, certificateFlag: string, keyFlag: string): string {
  const [certificate = '', key = ''] = [run.flags.get(certificateFlag), run.flags.get(keyFlag)];
  if (certificate === '' && key === '') return '';
  const identity = { certificatePem: readText(run, certificate), keyPem: readText(run, key) };
  const problem = run.cluster.world.tls.checkIdentity(identity);
  if (problem !== undefined) throw new Error(identityErrors[problem]);
  return identity.certificatePem;
}

/** Checks the files of the secure port. Components that delegate their authentication word the errors differently. */
export function checkServingFiles(run: Run): void {
  readKeyPair(run, 'tls-cert-file', 'tls-private-key-file');
  for (const [flag, bundle, context] of [
    ['client-ca-file', 'client-ca-bundle', 'unable to load client CA provider: '],
    ['requestheader-client-ca-file', 'request-header', 'unable to create request header authentication config: '],
  ] as const)
    wrapped(run.name === 'kube-apiserver' ? '' : context, () =>
      checkAuthority(run, flag, `error loading CA bundle for "${bundle}::${run.flags.get(flag)}": `),
    );
}

/** Checks that a flag's file, if it names one, has a certificate. */
export function checkAuthority(run: Run, flag: string, context = ''): void {
  const path = run.flags.get(flag);
  if (path && run.cluster.world.tls.readCertificate(readText(run, path)) === undefined)
    throw new Error(`${context}data does not contain any valid RSA or ECDSA certificates`);
}

/** Checks that a flag's file, if it names one, has a private key. */
export function checkPrivateKey(run: Run, flag: string): void {
  const path = run.flags.get(flag);
  if (path && !readText(run, path).includes('PRIVATE KEY-----'))
    throw new Error(`error reading private key file ${path}: data does not contain a valid RSA or ECDSA private key`);
}
