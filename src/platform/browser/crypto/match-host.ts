// Decides whether a certificate is for a host. OpenSSL: X509_check_host and X509_check_ip_asc.
import type { CertificateFields } from './certificate-fields.ts';
import { formatAddress, generalNameTag } from './certificate-names.ts';
import { toBuffer } from './encodings.ts';
import { cryptoError, refuseOtherOptions } from './errors.ts';

/** The options of `checkHost` that we implement. */
export interface HostOptions {
  readonly subject?: 'always' | 'default' | 'never';
  readonly wildcards?: boolean;
  readonly partialWildcards?: boolean;
}

/** A star at the start or the end of the first label, and at least two more labels: `*.example.com`, `web*.a.b`. */
const wildcardName = /^(?:\*([a-z\d-]*)|([a-z\d-]+)\*)((?:\.[a-z\d](?:[a-z\d-]*[a-z\d])?){2,})$/;
const ipv4Address = /^\d{1,3}(?:\.\d{1,3}){3}$/;

/** Returns the certificate's name that fits the host. By default, the CN counts only if there is no DNS name. */
export function matchHost(fields: CertificateFields, host: string, options: HostOptions): string | undefined {
  refuseOtherOptions('checkHost', options, ['subject', 'wildcards', 'partialWildcards']);
  const names = namesWithTag(fields, generalNameTag.dns).map((name) => name.toString('latin1'));
  const usesSubject = options.subject === 'always' || (options.subject !== 'never' && names.length === 0);
  if (usesSubject) names.push(...fields.subject.flat().flatMap(({ type, value }) => (type === 'CN' ? value : [])));
  return names.find((name) => fitsHost(name.toLowerCase(), host.toLowerCase(), options));
}

/** Returns the address if the certificate has it. Throws if it is no IP address. */
export function matchAddress(fields: CertificateFields, address: string): string | undefined {
  const wanted = normalizeAddress(address);
  if (wanted === undefined) throw cryptoError('ERR_INVALID_ARG_VALUE', 'Invalid IP', TypeError);
  const addresses = namesWithTag(fields, generalNameTag.ip).map((bytes) => normalizeAddress(formatAddress(bytes)));
  return addresses.includes(wanted) ? address : undefined;
}

function fitsHost(name: string, host: string, { wildcards = true, partialWildcards = true }: HostOptions): boolean {
  // A host with a dot in front stands for any name below it.
  if (host.startsWith('.')) return name.endsWith(host);
  if (name === host) return true;

  const [, end = '', start = '', domain] = wildcardName.exec(name) ?? [];
  if (!wildcards || domain === undefined || !host.endsWith(domain)) return false;
  const label = host.slice(0, -domain.length);
  if (!/^[a-z\d-]+$/.test(label)) return false;
  if (start === '' && end === '') return true;
  return partialWildcards && !label.startsWith('xn--') && label.startsWith(start) && label.endsWith(end);
}

function normalizeAddress(address: string): string | undefined {
  if (ipv4Address.test(address)) {
    const bytes = address.split('.').map(Number);
    return bytes.every((byte) => byte < 256) ? bytes.join('.') : undefined;
  }
  const url = `http://[${address}]`;
  return /^[\da-f:.]+$/i.test(address) && URL.canParse(url) ? new URL(url).hostname : undefined;
}

function namesWithTag({ alternativeNames = [] }: CertificateFields, wanted: number): Buffer[] {
  return alternativeNames.filter(({ tag }) => tag === wanted).map(({ content }) => toBuffer(content));
}
