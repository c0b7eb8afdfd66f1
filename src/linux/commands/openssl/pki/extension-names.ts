import { serverText } from '../../../../base/index.ts';
import { UsageError } from '../../../lib/command/index.ts';

/** The extensions that the lab knows: the name in a configuration, the object identifier, and the title in -text. */
export const extensionTypes = [
  { name: 'subjectAltName', oid: '2.5.29.17', title: 'X509v3 Subject Alternative Name' },
  { name: 'basicConstraints', oid: '2.5.29.19', title: 'X509v3 Basic Constraints' },
  { name: 'keyUsage', oid: '2.5.29.15', title: 'X509v3 Key Usage' },
  { name: 'extendedKeyUsage', oid: '2.5.29.37', title: 'X509v3 Extended Key Usage' },
  { name: 'subjectKeyIdentifier', oid: '2.5.29.14', title: 'X509v3 Subject Key Identifier' },
  { name: 'authorityKeyIdentifier', oid: '2.5.29.35', title: 'X509v3 Authority Key Identifier' },
] as const;

/** The values of keyUsage. */
export const keyUsageTypes = [
  { name: 'digitalSignature', bit: 1, title: 'Digital Signature' },
  { name: 'nonRepudiation', bit: 2, title: 'Non Repudiation' },
  { name: 'keyEncipherment', bit: 4, title: 'Key Encipherment' },
  { name: 'dataEncipherment', bit: 8, title: 'Data Encipherment' },
  { name: 'keyAgreement', bit: 16, title: 'Key Agreement' },
  { name: 'keyCertSign', bit: 32, title: 'Certificate Sign' },
  { name: 'cRLSign', bit: 64, title: 'CRL Sign' },
  { name: 'encipherOnly', bit: 128, title: 'Encipher Only' },
  { name: 'decipherOnly', bit: 256, title: 'Decipher Only' },
] as const;

/** The values of extendedKeyUsage. */
export const purposeTypes = [
  { name: 'serverAuth', oid: '1.3.6.1.5.5.7.3.1', title: 'TLS Web Server Authentication' },
  { name: 'clientAuth', oid: '1.3.6.1.5.5.7.3.2', title: 'TLS Web Client Authentication' },
  { name: 'codeSigning', oid: '1.3.6.1.5.5.7.3.3', title: 'Code Signing' },
  { name: 'emailProtection', oid: '1.3.6.1.5.5.7.3.4', title: 'E-mail Protection' },
  { name: 'timeStamping', oid: '1.3.6.1.5.5.7.3.8', title: 'Time Stamping' },
  { name: 'OCSPSigning', oid: '1.3.6.1.5.5.7.3.9', title: 'OCSP Signing' },
] as const;

/** The kinds of names in subjectAltName, with the library's type. */
export const alternativeNameTypes = [
  { name: 'DNS', type: 'dns', title: 'DNS' },
  { name: 'IP', type: 'ip', title: 'IP Address' },
  { name: 'email', type: 'email', title: 'email' },
  { name: 'URI', type: 'url', title: 'URI' },
] as const;

/** The attributes of a request besides its extensions. */
export const requestAttributeTypes = [
  { name: 'challengePassword', oid: '1.2.840.113549.1.9.7' },
  { name: 'unstructuredName', oid: '1.2.840.113549.1.9.2' },
] as const;

/** Finds an entry in one of these tables. Throws a UsageError that lists the known names. */
export function typeNamed<T extends { readonly name: string }>(table: readonly T[], name: string): T {
  const found = table.find((entry) => entry.name === name);
  if (found !== undefined) return found;
  throw new UsageError(
    serverText('{0} is not supported in this lab. Use {1}', name, table.map((entry) => entry.name).join(', ')),
  );
}
