import type { PeerCertificate } from 'node:tls';
import { type CertificateFields, readCertificateFields } from './certificate-fields.ts';
import {
  formatDistinguishedName,
  formatGeneralName,
  isSameDistinguishedName,
  toLegacyName,
} from './certificate-names.ts';
import {
  type BinaryLike,
  bigIntToBytes,
  bitLength,
  bytesToBigInt,
  findPemBlock,
  toBuffer,
  writePemBlock,
} from './encodings.ts';
import { cryptoError } from './errors.ts';
import { createHash } from './hashes.ts';
import type { KeyMaterial } from './key-material.ts';
import { createPublicKey, KeyObject } from './key-object.ts';
import { type HostOptions, matchAddress, matchHost } from './match-host.ts';
import { verify } from './signatures.ts';

/** By object identifier. A certificate with another signature, such as RSA-PSS, is never verified. */
const signatureAlgorithms = new Map<string, { readonly key: KeyMaterial['type']; readonly hash: string | null }>([
  ['1.2.840.113549.1.1.4', { key: 'rsa', hash: 'md5' }],
  ['1.2.840.113549.1.1.5', { key: 'rsa', hash: 'sha1' }],
  ['1.2.840.113549.1.1.11', { key: 'rsa', hash: 'sha256' }],
  ['1.2.840.113549.1.1.12', { key: 'rsa', hash: 'sha384' }],
  ['1.2.840.113549.1.1.13', { key: 'rsa', hash: 'sha512' }],
  ['1.2.840.113549.1.1.14', { key: 'rsa', hash: 'sha224' }],
  ['1.2.840.10045.4.1', { key: 'ec', hash: 'sha1' }],
  ['1.2.840.10045.4.3.1', { key: 'ec', hash: 'sha224' }],
  ['1.2.840.10045.4.3.2', { key: 'ec', hash: 'sha256' }],
  ['1.2.840.10045.4.3.3', { key: 'ec', hash: 'sha384' }],
  ['1.2.840.10045.4.3.4', { key: 'ec', hash: 'sha512' }],
  ['1.3.101.112', { key: 'ed25519', hash: null }],
]);

/** Node.js' X509Certificate. It takes DER, or the first certificate of a PEM text. */
export class X509Certificate {
  readonly #fields: CertificateFields;
  #publicKey: KeyObject | undefined;

  constructor(pemOrDer: BinaryLike) {
    const bytes = toBuffer(pemOrDer);
    try {
      this.#fields = readCertificateFields(findPemBlock(bytes, ['CERTIFICATE'])?.der ?? bytes);
    } catch (cause) {
      throw Object.assign(cryptoError('ERR_OSSL_PEM_NO_START_LINE', 'error:0480006C:PEM routines::no start line'), {
        cause,
      });
    }
  }

  get raw(): Buffer {
    return this.#fields.raw;
  }

  /** Undefined if the name is empty. Node.js does the same, and its types also hide it. */
  get subject(): string {
    return formatDistinguishedName(this.#fields.subject) as string;
  }

  /** Undefined if the name is empty, like `subject`. */
  get issuer(): string {
    return formatDistinguishedName(this.#fields.issuer) as string;
  }

  get subjectAltName(): string | undefined {
    return this.#fields.alternativeNames?.map(formatGeneralName).join(', ');
  }

  get validFrom(): string {
    return formatValidity(this.validFromDate);
  }

  get validTo(): string {
    return formatValidity(this.validToDate);
  }

  get validFromDate(): Date {
    return new Date(this.#fields.notBeforeMs);
  }

  get validToDate(): Date {
    return new Date(this.#fields.notAfterMs);
  }

  get ca(): boolean {
    return this.#fields.isAuthority && this.#fields.maySignCertificates;
  }

  /** The extended key usages, despite the name. */
  get keyUsage(): string[] | undefined {
    return this.#fields.extendedKeyUsages?.slice();
  }

  get serialNumber(): string {
    const bytes = this.#fields.serialNumber;
    const number = BigInt.asIntN(8 * bytes.length, bytesToBigInt(bytes));
    if (number === 0n) return '0';
    return number < 0n ? `-${formatHex(-number)}` : formatHex(number);
  }

  /** Throws for a type of key that we don't implement. */
  get publicKey(): KeyObject {
    this.#publicKey ??= createPublicKey({ key: this.#fields.spki, format: 'der', type: 'spki' });
    return this.#publicKey;
  }

  get fingerprint(): string {
    return this.#fingerprint('sha1');
  }

  get fingerprint256(): string {
    return this.#fingerprint('sha256');
  }

  get fingerprint512(): string {
    return this.#fingerprint('sha512');
  }

  /** Checks the signature, and nothing else. */
  verify(publicKey: KeyObject): boolean {
    checkKeyType(publicKey, 'public');
    const { signed, signature, signatureAlgorithm } = this.#fields;
    const algorithm = signatureAlgorithms.get(signatureAlgorithm);
    return algorithm?.key === publicKey.asymmetricKeyType && verify(algorithm.hash, signed, publicKey, signature);
  }

  /** Checks the names, the keys' identifiers and type, and the issuer's key usage. It does not check the signature. */
  checkIssued(issuer: X509Certificate): boolean {
    const { authorityKeyId, signatureAlgorithm } = this.#fields;
    const { subject, subjectKeyId, maySignCertificates } = issuer.#fields;
    if (!maySignCertificates || !isSameDistinguishedName(this.#fields.issuer, subject)) return false;
    if (authorityKeyId && subjectKeyId && !authorityKeyId.equals(subjectKeyId)) return false;
    const keyType = issuer.#knownKey()?.type;
    return keyType !== undefined && keyType === signatureAlgorithms.get(signatureAlgorithm)?.key;
  }

  checkHost(name: string, options: HostOptions = {}): string | undefined {
    return matchHost(this.#fields, name, options);
  }

  checkIP(address: string): string | undefined {
    return matchAddress(this.#fields, address);
  }

  checkPrivateKey(privateKey: KeyObject): boolean {
    checkKeyType(privateKey, 'private');
    return this.#knownKey() !== undefined && this.publicKey.equals(createPublicKey(privateKey));
  }

  /** What a TLS socket's getPeerCertificate returns, without `infoAccess`. */
  toLegacyObject(): PeerCertificate {
    const { subjectAltName, keyUsage } = this;
    return {
      subject: toLegacyName(this.#fields.subject),
      issuer: toLegacyName(this.#fields.issuer),
      ...(subjectAltName !== undefined && { subjectaltname: subjectAltName }),
      ca: this.ca,
      ...describeKey(this.#knownKey(), this.#fields.spki),
      valid_from: this.validFrom,
      valid_to: this.validTo,
      fingerprint: this.fingerprint,
      fingerprint256: this.fingerprint256,
      fingerprint512: this.fingerprint512,
      ...(keyUsage && { ext_key_usage: keyUsage }),
      serialNumber: this.serialNumber,
      raw: this.raw,
    } as PeerCertificate;
  }

  toString(): string {
    return writePemBlock('CERTIFICATE', this.raw);
  }

  toJSON(): string {
    return this.toString();
  }

  #fingerprint(hash: string): string {
    return createHash(hash)
      .update(this.raw)
      .digest('hex')
      .toUpperCase()
      .replace(/..(?!$)/g, '$&:');
  }

  #knownKey(): KeyMaterial | undefined {
    try {
      return KeyObject.materialOf(this.publicKey);
    } catch {
      return undefined;
    }
  }
}

function describeKey(key: KeyMaterial | undefined, spki: Uint8Array): object {
  if (key?.type === 'ec') {
    const { bits, opensslName, nistName } = key.curve;
    return { bits, pubkey: Buffer.from(key.point), asn1Curve: opensslName, nistCurve: nistName };
  }
  if (key?.type !== 'rsa') return {};
  const exponent = `0x${key.e.toString(16).toUpperCase()}`;
  return { modulus: formatHex(key.n), bits: bitLength(key.n), exponent, pubkey: Buffer.from(spki) };
}

function checkKeyType(key: KeyObject, type: KeyObject['type']): void {
  if (key.type !== type) throw cryptoError('ERR_INVALID_ARG_VALUE', "The argument 'pkey' is invalid", TypeError);
}

/** OpenSSL's form: `Jan  4 01:02:03 2027 GMT`. */
function formatValidity(date: Date): string {
  const [, , month, , time] = date.toUTCString().split(' ');
  return `${month} ${String(date.getUTCDate()).padStart(2)} ${time} ${date.getUTCFullYear()} GMT`;
}

function formatHex(number: bigint): string {
  return bigIntToBytes(number).toString('hex').toUpperCase();
}
