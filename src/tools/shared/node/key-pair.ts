import { createPrivateKey, X509Certificate } from 'node:crypto';

/** Checks if a private key fits a certificate. Returns Go's error text, or undefined if it does. Go: tls.X509KeyPair. */
export function keyPairProblem(certificate: string, key: string): string | undefined {
  const types = (text: string) => [...text.matchAll(/^-----BEGIN (.+)-----$/gm)].map(([, type = '']) => type);
  const certificates = types(certificate);
  const keys = types(key);
  const skipped = (block: string, input: string, found: readonly string[]) =>
    `tls: failed to find ${block} in ${input} input after skipping PEM blocks of the following types: [${found.join(' ')}]`;
  if (certificates.length === 0) return 'tls: failed to find any PEM data in certificate input';
  if (certificates.every((type) => type.endsWith('PRIVATE KEY')))
    return 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched';
  if (!certificates.includes('CERTIFICATE')) return skipped('"CERTIFICATE" PEM block', 'certificate', certificates);
  if (keys.length === 0) return 'tls: failed to find any PEM data in key input';
  if (keys.every((type) => type === 'CERTIFICATE'))
    return 'tls: found a certificate rather than a key in the PEM for the private key';
  if (!keys.some((type) => type.endsWith('PRIVATE KEY')))
    return skipped('PEM block with type ending in "PRIVATE KEY"', 'key', keys);
  try {
    const fits = new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key));
    return fits ? undefined : 'tls: private key does not match public key';
  } catch {
    return 'tls: failed to parse private key';
  }
}
