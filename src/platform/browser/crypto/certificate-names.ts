// The names in a certificate, and how Node.js prints them.
import {
  type DerElement,
  derTag,
  expectTag,
  objectIdentifier,
  readElement,
  readElements,
} from '../../../base/index.ts';
import { toBuffer } from './encodings.ts';

/** A subject or an issuer: sets of attributes, of which nearly all have one member. */
export type DistinguishedName = readonly (readonly { readonly type: string; readonly value: string }[])[];

/** The kinds of alternative names. RFC 5280, 4.2.1.6. */
export const generalNameTag = { email: 0x81, dns: 0x82, directory: 0xa4, uri: 0x86, ip: 0x87, id: 0x88 } as const;

/** OpenSSL's short names. Other attributes are shown by their numbers. */
const attributeNames = new Map([
  ['2.5.4.3', 'CN'],
  ['2.5.4.4', 'SN'],
  ['2.5.4.5', 'serialNumber'],
  ['2.5.4.6', 'C'],
  ['2.5.4.7', 'L'],
  ['2.5.4.8', 'ST'],
  ['2.5.4.9', 'street'],
  ['2.5.4.10', 'O'],
  ['2.5.4.11', 'OU'],
  ['2.5.4.12', 'title'],
  ['2.5.4.17', 'postalCode'],
  ['2.5.4.42', 'GN'],
  ['1.2.840.113549.1.9.1', 'emailAddress'],
  ['0.9.2342.19200300.100.1.1', 'UID'],
  ['0.9.2342.19200300.100.1.25', 'DC'],
]);

/** Reads a subject or an issuer. Throws if it is invalid. */
export function readDistinguishedName(name: DerElement | undefined): DistinguishedName {
  return readElements(expectTag(name, derTag.sequence, 'name').content).map((set) =>
    readElements(expectTag(set, derTag.set, 'name').content).map((attribute) => {
      const [type, value] = readElements(attribute.content);
      const id = objectIdentifier(expectTag(type, derTag.objectIdentifier, 'type').content);
      if (value === undefined) throw new Error('An attribute has no value');
      return { type: attributeNames.get(id) ?? id, value: readString(value) };
    }),
  );
}

/** Prints one line for each set, with the escapes of RFC 2253. Undefined for an empty name, as in Node.js. */
export function formatDistinguishedName(name: DistinguishedName): string | undefined {
  const lines = name.map((set) => set.map(({ type, value }) => `${type}=${escapeAttribute(value)}`).join(' + '));
  return lines.length === 0 ? undefined : lines.join('\n');
}

/** Compares as OpenSSL does: the type of string, the case of ASCII letters and extra spaces do not count. */
export function isSameDistinguishedName(left: DistinguishedName, right: DistinguishedName): boolean {
  const fold = (text: string) =>
    text
      .trim()
      .replace(/\s+/g, ' ')
      .replace(/[A-Z]/g, (letter) => letter.toLowerCase());
  const canonical = (name: DistinguishedName) =>
    JSON.stringify(name.map((set) => set.map(({ type, value }) => `${type}=${fold(value)}`).sort()));
  return canonical(left) === canonical(right);
}

/** The form of `toLegacyObject`: an attribute that occurs several times has a list. */
export function toLegacyName(name: DistinguishedName): Record<string, string | string[]> {
  const attributes: Record<string, string | string[]> = Object.create(null);
  for (const { type, value } of name.flat()) {
    const earlier = attributes[type];
    attributes[type] = earlier === undefined ? value : [earlier, value].flat();
  }
  return attributes;
}

/** Prints one item of `subjectAltName`, such as `DNS:localhost`. */
export function formatGeneralName({ tag, content }: DerElement): string {
  const text = toBuffer(content).toString('latin1');
  if (tag === generalNameTag.dns) return `DNS:${quoteIfUnsafe(text)}`;
  if (tag === generalNameTag.email) return `email:${quoteIfUnsafe(text)}`;
  if (tag === generalNameTag.uri) return `URI:${quoteIfUnsafe(text)}`;
  if (tag === generalNameTag.ip) return `IP Address:${formatAddress(content)}`;
  if (tag === generalNameTag.id) return `Registered ID:${objectIdentifier(content)}`;
  if (tag !== generalNameTag.directory) return 'othername:<unsupported>';

  const lines = formatDistinguishedName(readDistinguishedName(readElement(content).element))?.split('\n') ?? [];
  return `DirName:${quoteIfUnsafe(lines.reverse().join(','))}`;
}

/** Prints an IP address. One of IPv6 has capitals and all of its eight groups. */
export function formatAddress(bytes: Uint8Array): string {
  if (bytes.length === 4) return bytes.join('.');
  if (bytes.length !== 16) return `<invalid length=${bytes.length}>`;
  const groups = Array.from({ length: 8 }, (_, index) =>
    toBuffer(bytes)
      .readUInt16BE(2 * index)
      .toString(16),
  );
  return groups.join(':').toUpperCase();
}

function readString({ tag, content }: DerElement): string {
  if (tag === derTag.bmpString) return Buffer.from(content).swap16().toString('utf16le');
  return toBuffer(content).toString(tag === derTag.utf8String ? 'utf8' : 'latin1');
}

function escapeAttribute(value: string): string {
  return value
    .replace(/[,+"\\<>;]|^[# ]| $/g, '\\$&')
    .replace(/[\x00-\x1f\x7f]/g, (control) => `\\${hexCode(control, 2).toUpperCase()}`);
}

/** A name with a comma must not look like two names. */
function quoteIfUnsafe(name: string): string {
  if (!/["\\,']|[^ -~]/.test(name)) return name;
  return `"${name.replace(/["\\]/g, '\\$&').replace(/,|[^ -~]/g, (character) => `\\u${hexCode(character, 4)}`)}"`;
}

function hexCode(character: string, digits: number): string {
  return character.charCodeAt(0).toString(16).padStart(digits, '0');
}
