import { encodeBase64, encodeText } from '../../../base/index.ts';
import type { Tls } from '../../../platform/index.ts';
import { defaultCertificate } from './ingress-site.ts';

/** Files of a site: their names, and their contents in base64. */
export type SiteFiles = readonly (readonly [string, string])[];

/** The files of the certificate for hosts that have none, from its two parts in base64. */
export function defaultCertificateFiles(certificate: string, key: string): SiteFiles {
  return [
    [`${defaultCertificate}.crt`, certificate],
    [`${defaultCertificate}.key`, key],
  ];
}

/** Makes the self-signed certificate that ingress-nginx shows for hosts that have none. */
export async function makeDefaultCertificate(tls: Tls): Promise<SiteFiles> {
  const keyPem = await tls.makeKey();
  const subject = [
    ['O', 'Acme Co'],
    ['CN', 'Kubernetes Ingress Controller Fake Certificate'],
  ] as const;
  const pem = tls.makeCertificate({ keyPem, subject, alternativeNames: ['ingress.local'], days: 365 });
  return defaultCertificateFiles(encodeBase64(encodeText(pem)), encodeBase64(encodeText(keyPem)));
}
