import { formatAge } from '../../../formats/index.ts';
import {
  type CertificateRequest,
  type CertificateSigningRequest,
  formatIp,
  formatLabels,
  parseCertificateRequest,
} from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';

/** Parts of the subject that can occur several times, with their object identifiers. */
const subjectLists = [
  ['Organization', '2.5.4.10'],
  ['Organizational Unit', '2.5.4.11'],
  ['Country', '2.5.4.6'],
  ['Locality', '2.5.4.7'],
  ['Province', '2.5.4.8'],
  ['StreetAddress', '2.5.4.9'],
  ['PostalCode', '2.5.4.17'],
] as const;
const oidSerialNumber = '2.5.4.5';

/** Kubernetes: describeCertificateSigningRequest. */
export function describeCertificateRequest(
  out: Description,
  { metadata, spec, status }: CertificateSigningRequest,
): void {
  const parsed = parseCertificateRequest(spec.request);
  if ('problem' in parsed) throw new Error(`Error parsing CSR: ${parsed.problem}`);
  out.field(0, 'Name', metadata.name);
  out.field(0, 'Labels', formatLabels(metadata.labels));
  out.field(0, 'Annotations', formatLabels(metadata.annotations));
  out.field(0, 'CreationTimestamp', out.times.long(metadata.creationTimestamp));
  out.field(0, 'Requesting User', spec.username);
  if (spec.signerName) out.field(0, 'Signer', spec.signerName);
  if (spec.expirationSeconds !== undefined)
    out.field(0, 'Requested Duration', formatAge(spec.expirationSeconds * 1000));
  out.field(0, 'Status', statusText(status));
  writeSubject(out, parsed.request);
  writeAlternativeNames(out, parsed.request);
}

/** Kubernetes: extractCSRStatus. */
function statusText(status: CertificateSigningRequest['status']): string {
  const has = (type: string) => status?.conditions?.some((condition) => condition.type === type) === true;
  const verdict = has('Denied') ? 'Denied' : has('Approved') ? 'Approved' : 'Pending';
  return `${verdict}${has('Failed') ? ',Failed' : ''}${status?.certificate ? ',Issued' : ''}`;
}

function writeSubject(out: Description, { commonName, subjectNames }: CertificateRequest): void {
  out.line(0, 'Subject:');
  writeList(out, 'Common Name', [commonName]);
  writeList(out, 'Serial Number', [subjectNames.get(oidSerialNumber)?.at(-1) ?? '']);
  for (const [title, id] of subjectLists) writeList(out, title, subjectNames.get(id) ?? []);
}

function writeAlternativeNames(out: Description, request: CertificateRequest): void {
  const { dnsNames, emailAddresses, uris, ipAddresses } = request;
  if (dnsNames.length + emailAddresses.length + uris.length + ipAddresses.length === 0) return;
  out.line(0, 'Subject Alternative Names:');
  writeList(out, 'DNS Names', dnsNames);
  writeList(out, 'Email Addresses', emailAddresses);
  writeList(out, 'URIs', uris);
  writeList(
    out,
    'IP Addresses',
    ipAddresses.map((bytes) => formatIp({ family: bytes.length === 4 ? 4 : 6, bytes: [...bytes] })),
  );
}

/** Writes a list. Here upstream indents it with a column of its own. */
function writeList(out: Description, title: string, values: readonly string[]): void {
  for (const [index, value] of values.entries()) out.line(0, '', index === 0 ? `${title}:` : '', value);
}
