// Reads the parts of an X.509 certificate. RFC 5280, section 4.
import {
  bitStringBytes,
  type DerElement,
  derTag,
  expectTag,
  objectIdentifier,
  readElement,
  readElements,
} from '../../../base/index.ts';
import { type DistinguishedName, readDistinguishedName } from './certificate-names.ts';
import { toBuffer } from './encodings.ts';
import { readSequence } from './key-der.ts';

/** What a certificate says. */
export interface CertificateFields {
  readonly raw: Buffer;
  /** The bytes that the signature covers. */
  readonly signed: Uint8Array;
  readonly signature: Uint8Array;
  readonly signatureAlgorithm: string;
  readonly serialNumber: Uint8Array;
  readonly issuer: DistinguishedName;
  readonly subject: DistinguishedName;
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
  readonly spki: Uint8Array;
  readonly alternativeNames: readonly DerElement[] | undefined;
  readonly extendedKeyUsages: readonly string[] | undefined;
  /** The flag cA of basicConstraints. */
  readonly isAuthority: boolean;
  /** False if there is a keyUsage without keyCertSign. */
  readonly maySignCertificates: boolean;
  readonly subjectKeyId: Buffer | undefined;
  readonly authorityKeyId: Buffer | undefined;
}

const tags = { boolean: 0x01, version: 0xa0, extensions: 0xa3, keyIdentifier: 0x80 } as const;
const extensionIds = {
  subjectKeyId: '2.5.29.14',
  keyUsage: '2.5.29.15',
  alternativeNames: '2.5.29.17',
  basicConstraints: '2.5.29.19',
  authorityKeyId: '2.5.29.35',
  extendedKeyUsage: '2.5.29.37',
} as const;
const keyCertSign = 0x04;

/** Reads a certificate in DER, and copies its bytes. Throws if it is invalid. */
export function readCertificateFields(der: Uint8Array): CertificateFields {
  const raw = Buffer.from(readElement(der).element.bytes);
  const [content, , signature] = readSequence(raw);
  const fields = childrenOf(content);
  if (fields[0]?.tag === tags.version) fields.shift();
  const [serialNumber, algorithm, issuer, validity, subject, spki, ...optional] = fields;
  const [notBefore, notAfter] = childrenOf(validity);

  return {
    raw,
    signed: content!.bytes,
    signature: bitStringBytes(expectTag(signature, derTag.bitString, 'signature')),
    signatureAlgorithm: readDottedId(childrenOf(algorithm)[0]),
    serialNumber: expectTag(serialNumber, derTag.integer, 'serialNumber').content,
    issuer: readDistinguishedName(issuer),
    subject: readDistinguishedName(subject),
    notBeforeMs: readTimeMs(notBefore),
    notAfterMs: readTimeMs(notAfter),
    spki: expectTag(spki, derTag.sequence, 'publicKey').bytes,
    ...readExtensions(optional.find(({ tag }) => tag === tags.extensions)),
  };
}

function readExtensions(list: DerElement | undefined) {
  const values = new Map<string, Uint8Array>();
  for (const extension of list === undefined ? [] : readSequence(list.content)) {
    const parts = childrenOf(extension);
    values.set(readDottedId(parts[0]), expectTag(parts.at(-1), derTag.octetString, 'value').content);
  }
  const element = (id: string) => (values.has(id) ? readElement(values.get(id)!).element : undefined);
  const sequence = (id: string) => (values.has(id) ? readSequence(values.get(id)!) : undefined);

  const authorityFlag = sequence(extensionIds.basicConstraints)?.[0];
  const usage = element(extensionIds.keyUsage);
  const subjectKeyId = element(extensionIds.subjectKeyId);
  const authorityKeyId = sequence(extensionIds.authorityKeyId)?.find(({ tag }) => tag === tags.keyIdentifier);
  return {
    alternativeNames: sequence(extensionIds.alternativeNames),
    extendedKeyUsages: sequence(extensionIds.extendedKeyUsage)?.map(readDottedId),
    isAuthority: authorityFlag?.tag === tags.boolean && authorityFlag.content[0] !== 0,
    maySignCertificates: usage === undefined || ((bitStringBytes(usage)[0] ?? 0) & keyCertSign) !== 0,
    subjectKeyId: subjectKeyId && toBuffer(subjectKeyId.content),
    authorityKeyId: authorityKeyId && toBuffer(authorityKeyId.content),
  };
}

function readTimeMs(time: DerElement | undefined): number {
  const isShort = time?.tag === derTag.utcTime;
  const text = toBuffer(isShort ? time.content : expectTag(time, derTag.generalizedTime, 'time').content).toString();
  const century = text < '50' ? '20' : '19';
  const digits = isShort ? century + text : text;
  const ms = Date.parse(digits.replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z'));
  if (Number.isNaN(ms)) throw new Error('Invalid time in a certificate');
  return ms;
}

function childrenOf(sequence: DerElement | undefined): DerElement[] {
  return readElements(expectTag(sequence, derTag.sequence, 'certificate').content);
}

function readDottedId(element: DerElement | undefined): string {
  return objectIdentifier(expectTag(element, derTag.objectIdentifier, 'identifier').content);
}
