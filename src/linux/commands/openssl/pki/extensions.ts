import { isIP } from 'node:net';
import {
  BasicConstraintsExtension,
  ExtendedKeyUsageExtension,
  Extension,
  type JsonGeneralName,
  KeyUsagesExtension,
  type Name,
  type PublicKey,
  SubjectAlternativeNameExtension,
  SubjectKeyIdentifierExtension,
} from '@peculiar/x509';
import { decodeHex, encodeDer } from '../../../../base/index.ts';
import { UsageError, unsupported } from '../../../lib/command/index.ts';
import { type ConfigSection, namedSection, type OpensslConfig, splitSetting } from './config.ts';
import { alternativeNameTypes, extensionTypes, keyUsageTypes, purposeTypes, typeNamed } from './extension-names.ts';

/** What identifies the certificate of the signer. Numbers are hexadecimal. */
interface AuthorityId {
  readonly keyId: string | undefined;
  readonly issuerName: Name;
  readonly serialNumber: string;
}

/** What the settings of extensions may refer to. */
export interface ExtensionContext {
  readonly config: OpensslConfig;
  readonly publicKey: PublicKey;
  /** A request has none. */
  readonly authority?: AuthorityId;
}

/** One item of a list such as `DNS:a, IP:10.0.0.1`. The value is empty if it has no colon. */
type Item = readonly [name: string, value: string];

const itemsMax = 1000;
const settingLengthMax = 32 * 1024;

/** Makes extensions of settings such as `keyUsage = critical, keyCertSign`. Throws UsageError. */
export async function buildExtensions(settings: ConfigSection, context: ExtensionContext): Promise<Extension[]> {
  const extensions: Extension[] = [];
  for (const [name, value] of settings)
    if (value !== 'none' || !name.endsWith('KeyIdentifier'))
      extensions.push(await buildExtension(name, value, context));
  return extensions;
}

async function buildExtension(name: string, value: string, context: ExtensionContext): Promise<Extension> {
  const type = typeNamed(extensionTypes, name);
  const list = value.replace(/^critical\s*,\s*/, '');
  const isCritical = list !== value;
  const items = parseItems(name, list, context.config);
  switch (type.name) {
    case 'subjectAltName':
      return new SubjectAlternativeNameExtension(items.map(alternativeName), isCritical);
    case 'basicConstraints':
      return basicConstraints(items, isCritical);
    case 'keyUsage': {
      const bits = items.reduce((sum, [usage]) => sum | typeNamed(keyUsageTypes, usage).bit, 0);
      return new KeyUsagesExtension(bits, isCritical);
    }
    case 'extendedKeyUsage': {
      const purposes = items.map(([purpose]) => typeNamed(purposeTypes, purpose).oid);
      return new ExtendedKeyUsageExtension(purposes, isCritical);
    }
    case 'subjectKeyIdentifier':
      if (list !== 'hash') throw unsupported(`${name}=${value}`);
      return SubjectKeyIdentifierExtension.create(context.publicKey, isCritical);
    case 'authorityKeyIdentifier':
      if (context.authority === undefined) throw new UsageError(`${name} needs an issuer, and a request has none`);
      return new Extension(type.oid, isCritical, new Uint8Array(encodeAuthorityId(items, context.authority)));
  }
}

function parseItems(name: string, list: string, config: OpensslConfig): Item[] {
  if (list === '' || list.length > settingLengthMax) throw new UsageError(`${name} is empty or over 32 KiB`);
  const items = list.startsWith('@')
    ? [...namedSection(config, list.slice(1))].map(([key, value]): Item => [key.replace(/\..*/, ''), value])
    : list.split(',').map((item): Item => splitSetting(item, ':') ?? [item.trim(), '']);
  if (items.length === 0 || items.length > itemsMax) throw new UsageError(`${name} needs 1 to ${itemsMax} values`);
  return items;
}

function alternativeName([name, value]: Item): JsonGeneralName {
  const { type } = typeNamed(alternativeNameTypes, name);
  if (!/^[ -~]+$/.test(value)) throw new UsageError(`subjectAltName needs a name in ASCII: ${name}:${value}`);
  if (type === 'email' && ['copy', 'move'].includes(value)) throw unsupported(`email:${value}`);
  if (type !== 'ip' || isIP(value) === 4) return { type, value };
  if (!URL.canParse(`http://[${value}]`)) throw new UsageError(`subjectAltName has a bad ip address: ${value}`);
  // The library reads only groups of hexadecimal digits, not ::ffff:10.0.0.1.
  return { type, value: new URL(`http://[${value}]`).hostname.slice(1, -1) };
}

function basicConstraints(items: readonly Item[], isCritical: boolean): Extension {
  let isAuthority = false;
  let pathLength: number | undefined;
  for (const [name, value] of items) {
    if (name === 'CA' && /^(?:true|false|yes|no)$/i.test(value)) isAuthority = /^[ty]/i.test(value);
    else if (name === 'pathlen' && /^\d{1,6}$/.test(value)) pathLength = Number(value);
    else throw new UsageError(`basicConstraints takes CA:TRUE, CA:FALSE and pathlen:N, not ${name}:${value}`);
  }
  return new BasicConstraintsExtension(isAuthority, pathLength, isCritical);
}

/** RFC 5280, 4.2.1.1. The library writes either the key's identifier or the issuer, but not both. */
function encodeAuthorityId(items: readonly Item[], { keyId, issuerName, serialNumber }: AuthorityId): Uint8Array {
  if (!items.every((item) => /^(?:keyid|issuer):(?:always)?$/.test(item.join(':'))))
    throw new UsageError('authorityKeyIdentifier takes keyid[:always] and issuer[:always]');
  const wanted = new Map(items);
  if (wanted.get('keyid') === 'always' && keyId === undefined) throw new UsageError('unable to get issuer keyid');
  const parts = wanted.has('keyid') && keyId !== undefined ? [encodeDer(0x80, decodeHex(keyId))] : [];
  if (wanted.get('issuer') === 'always' || parts.length === 0) {
    const positiveSerial = decodeHex(serialNumber.replace(/^[89a-f]/i, '00$&'));
    parts.push(
      encodeDer(0xa1, encodeDer(0xa4, new Uint8Array(issuerName.toArrayBuffer()))),
      encodeDer(0x82, positiveSerial),
    );
  }
  return encodeDer(0x30, ...parts);
}
