import { decodeBase64, decodeText } from '../../../base/index.ts';

const certificate = /-----BEGIN CERTIFICATE-----\r?\n([A-Za-z0-9+/=\r\n]+)-----END CERTIFICATE-----/g;
/** The first byte of a sequence in DER. Every certificate is a sequence. */
const sequence = 0x30;

/** Checks a CA bundle in base64. Returns an error message if it has no certificate. Kubernetes: ValidateCABundle. */
export function caBundleProblem(bundle: string | undefined): string | undefined {
  if (bundle === undefined || bundle === '') return undefined;
  const bytes = decodeBase64(bundle);
  const blocks = bytes === undefined ? [] : [...decodeText(bytes).matchAll(certificate)];
  if (blocks.some(([, body = '']) => decodeBase64(body.replace(/\s/g, ''))?.[0] === sequence)) return undefined;
  return 'unable to load root certificates: unable to parse bytes as PEM block';
}
