import { type JsonAttributeAndObjectValue, Name } from '@peculiar/x509';
import { serverText } from '../../../../base/index.ts';
import { UsageError } from '../../../lib/command/index.ts';
import type { PkiHost } from './host.ts';

/** One attribute of a subject, such as CN=jane. */
export interface SubjectField {
  readonly name: string;
  readonly value: string;
  /** It follows a `+`, and so shares a relative distinguished name with the one before. */
  readonly isJoined?: boolean;
}

const attributeTypes = (
  [
    ['C', 'countryName', '2.5.4.6', 2, 'printableString'],
    ['ST', 'stateOrProvinceName', '2.5.4.8', 128, 'utf8String'],
    ['L', 'localityName', '2.5.4.7', 128, 'utf8String'],
    ['O', 'organizationName', '2.5.4.10', 64, 'utf8String'],
    ['OU', 'organizationalUnitName', '2.5.4.11', 64, 'utf8String'],
    ['CN', 'commonName', '2.5.4.3', 64, 'utf8String'],
    ['SN', 'surname', '2.5.4.4', 256, 'utf8String'],
    ['GN', 'givenName', '2.5.4.42', 256, 'utf8String'],
    ['title', 'title', '2.5.4.12', 256, 'utf8String'],
    ['street', 'streetAddress', '2.5.4.9', 256, 'utf8String'],
    ['postalCode', 'postalCode', '2.5.4.17', 256, 'utf8String'],
    ['serialNumber', 'serialNumber', '2.5.4.5', 64, 'printableString'],
    ['emailAddress', 'emailAddress', '1.2.840.113549.1.9.1', 128, 'ia5String'],
    ['DC', 'domainComponent', '0.9.2342.19200300.100.1.25', 256, 'ia5String'],
    ['UID', 'userId', '0.9.2342.19200300.100.1.1', 256, 'utf8String'],
  ] as const
).map(([short, long, oid, lengthMax, encoding]) => ({ short, long, oid, lengthMax, encoding }));

const subjectLengthMax = 4096;

/** Parses the value of -subj, and warns of empty attributes. Throws UsageError. */
export async function parseSubject(host: PkiHost, text: string): Promise<SubjectField[]> {
  if (text.length > subjectLengthMax) throw new UsageError(`the subject has over ${subjectLengthMax} characters`);
  if (!/^\/(?:\\.|[^\\])*$/s.test(text))
    throw new UsageError(serverText("Give a subject such as -subj /CN=jane/O=developers, not '{0}'", text));
  const fields: SubjectField[] = [];
  for (const [, separator, part = ''] of text.matchAll(/([/+])((?:\\.|[^\\/+])+)/gs)) {
    const [name = '', value] = part.replace(/\\(.)/gs, '$1').split(/=(.*)/s);
    if (value === undefined) throw new UsageError(`Missing '=' after RDN type string '${name}' in subject name string`);
    if (value === '') await host.tell(`req warning: No value provided for subject name attribute "${name}", skipped`);
    else fields.push({ name, value, isJoined: separator === '+' });
  }
  return fields;
}

/** Encodes a subject with the string types that OpenSSL chooses. Throws UsageError. */
export function encodeSubject(fields: readonly SubjectField[]): Name {
  const groups: JsonAttributeAndObjectValue[] = [];
  for (const field of fields) {
    const { oid, encoding } = checkedType(field);
    const group = (field.isJoined ? groups.pop() : undefined) ?? {};
    groups.push({ ...group, [oid]: [...(group[oid] ?? []), { [encoding]: field.value }] });
  }
  return new Name(groups);
}

/** A name as OpenSSL prints it since 3.2, except that Hangul and other letters stay readable. */
export function formatSubject(name: Name, separator = ', '): string {
  const shortNames = Object.fromEntries(attributeTypes.map(({ oid, short }) => [oid, short]));
  const formatGroup = (group: Record<string, string[]>) =>
    Object.entries(group).flatMap(([type, values]) => values.map((value) => `${type}=${quote(unescaped(value))}`));
  return new Name(name.toArrayBuffer(), shortNames)
    .toJSON()
    .map((group) => formatGroup(group).join(' + '))
    .join(separator);
}

/** The library escapes a backslash, and a leading # or quote. */
const unescaped = (value: string): string => value.replace(/\\(.)/gs, '$1');

function quote(value: string): string {
  const escaped = value
    .replace(/["\\]/g, '\\$&')
    .replace(/\p{Cc}/gu, (control) => encodeURIComponent(control).replaceAll('%', '\\'));
  return /[,+<>;]|^[# ]| $/.test(value) ? `"${escaped}"` : escaped;
}

function checkedType({ name, value }: SubjectField): (typeof attributeTypes)[number] {
  const type = attributeTypes.find(({ short, long }) => name === short || name === long);
  if (type === undefined) {
    const known = attributeTypes.map(({ short }) => short).join(', ');
    throw new UsageError(serverText('Unknown subject name attribute "{0}". The lab\'s openssl has: {1}', name, known));
  }
  const refusal = (reason: string) =>
    new UsageError(`Error adding subject name attribute "/${name}=${value}": ${reason}`);
  if (type.short === 'C' && value.length !== 2) throw refusal('a country has two letters, such as KR');
  if ([...value].length > type.lengthMax) throw refusal(`it has over ${type.lengthMax} characters`);
  if (type.encoding === 'printableString' && !Name.isPrintableString(value)) throw refusal('illegal characters');
  if (type.encoding === 'ia5String' && /\P{ASCII}/u.test(value)) throw refusal('it must be ASCII');
  return type;
}
