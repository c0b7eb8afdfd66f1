// Keys in DER. SPKI: RFC 5280. PKCS #8: RFC 5208. PKCS #1: RFC 8017. SEC 1: RFC 5915. Ed25519: RFC 8410.
// The readers throw for anything that is not a key of a type that we implement.
import {
  bitStringBytes,
  type DerElement,
  derTag,
  encodeDer,
  expectTag,
  readElement,
  readElements,
} from '../../../base/index.ts';
import { bigIntToBytes, bytesToBigInt, toBuffer } from './encodings.ts';
import {
  createEcKey,
  createEd25519PrivateKey,
  createEd25519PublicKey,
  type Curve,
  curves,
  type EcKey,
  type KeyMaterial,
  type RsaKey,
} from './key-material.ts';

const algorithmIds = { rsa: '2a864886f70d010101', ec: '2a8648ce3d0201', ed25519: '2b6570' } as const;
const sec1Tag = { curve: 0xa0, point: 0xa1 } as const;
const derNull = Uint8Array.of(5, 0);

/** Reads the elements of the SEQUENCE at the start of the bytes. */
export function readSequence(bytes: Uint8Array): DerElement[] {
  return readElements(expectTag(readElement(bytes).element, derTag.sequence, 'sequence').content);
}

/** Reads a SubjectPublicKeyInfo. */
export function readSpki(der: Uint8Array): KeyMaterial {
  const [identifier, bits] = readSequence(der);
  const algorithm = readAlgorithm(identifier);
  const key = bitStringBytes(expectTag(bits, derTag.bitString, 'key'));
  if (algorithm === 'rsa') return readPkcs1(key);
  return algorithm === 'ed25519' ? createEd25519PublicKey(key) : createEcKey(algorithm, key);
}

/** Reads a private key in PKCS #8. */
export function readPkcs8(der: Uint8Array): KeyMaterial {
  const [, identifier, octets] = readSequence(der);
  const algorithm = readAlgorithm(identifier);
  const key = expectTag(octets, derTag.octetString, 'key').content;
  if (algorithm === 'rsa') return readPkcs1(key);
  if (algorithm !== 'ed25519') return readSec1(key, algorithm);
  return createEd25519PrivateKey(expectTag(readElement(key).element, derTag.octetString, 'key').content);
}

/** Reads a public or private RSA key in PKCS #1. */
export function readPkcs1(der: Uint8Array): RsaKey {
  const fields = readSequence(der);
  const at = (index: number) => bytesToBigInt(expectTag(fields[index], derTag.integer, 'number').content);
  if (fields.length === 2) return { type: 'rsa', n: at(0), e: at(1), secret: undefined };
  if (at(0) !== 0n) throw new Error('The RSA key has more than two primes');
  return { type: 'rsa', n: at(1), e: at(2), secret: { d: at(3), p: at(4), q: at(5), dp: at(6), dq: at(7), qi: at(8) } };
}

/** Reads a private key in SEC 1. Inside PKCS #8, the curve is named outside. */
export function readSec1(der: Uint8Array, outerCurve?: Curve): EcKey {
  const [, secret, ...optional] = readSequence(der);
  const inside = (tag: number) => readElements(optional.find((field) => field.tag === tag)?.content ?? Buffer.of())[0];
  const point = inside(sec1Tag.point);
  const curve = outerCurve ?? readCurve(inside(sec1Tag.curve));
  return createEcKey(curve, point && bitStringBytes(point), expectTag(secret, derTag.octetString, 'key').content);
}

/** Writes the public half as a SubjectPublicKeyInfo. */
export function writeSpki(key: KeyMaterial): Buffer {
  const bytes = key.type === 'rsa' ? writePkcs1({ ...key, secret: undefined }) : key.point;
  return sequence(writeAlgorithm(key), bitString(bytes));
}

/** Writes a private key in PKCS #8. */
export function writePkcs8(key: KeyMaterial): Buffer {
  const wrap = (inner: Uint8Array) => sequence(integer(0n), writeAlgorithm(key), encodeDer(derTag.octetString, inner));
  if (key.type === 'rsa') return wrap(writePkcs1(key));
  return wrap(key.type === 'ec' ? writeSec1(key, 'without curve') : encodeDer(derTag.octetString, key.secret!));
}

/** Writes a public or private RSA key in PKCS #1. */
export function writePkcs1({ n, e, secret }: RsaKey): Buffer {
  if (secret === undefined) return sequence(integer(n), integer(e));
  const { d, p, q, dp, dq, qi } = secret;
  return sequence(...[0n, n, e, d, p, q, dp, dq, qi].map(integer));
}

/** Writes a private key in SEC 1. */
export function writeSec1({ curve, point, secret }: EcKey, form: 'with curve' | 'without curve'): Buffer {
  const name = form === 'with curve' ? [encodeDer(sec1Tag.curve, writeId(curve.id))] : [];
  return sequence(
    integer(1n),
    encodeDer(derTag.octetString, secret!),
    ...name,
    encodeDer(sec1Tag.point, bitString(point)),
  );
}

function readAlgorithm(identifier: DerElement | undefined): 'rsa' | 'ed25519' | Curve {
  const [name, parameters] = readElements(expectTag(identifier, derTag.sequence, 'algorithm').content);
  const id = readId(name);
  if (id === algorithmIds.rsa) return 'rsa';
  if (id === algorithmIds.ed25519) return 'ed25519';
  if (id === algorithmIds.ec) return readCurve(parameters);
  throw new Error('Unknown type of key');
}

function writeAlgorithm(key: KeyMaterial): Buffer {
  const id = writeId(algorithmIds[key.type]);
  if (key.type === 'ed25519') return sequence(id);
  return sequence(id, key.type === 'rsa' ? derNull : writeId(key.curve.id));
}

function readCurve(name: DerElement | undefined): Curve {
  const curve = curves.find(({ id }) => id === readId(name));
  if (curve === undefined) throw new Error('Unknown curve');
  return curve;
}

function readId(element: DerElement | undefined): string {
  return toBuffer(expectTag(element, derTag.objectIdentifier, 'identifier').content).toString('hex');
}

function writeId(hex: string): Uint8Array {
  return encodeDer(derTag.objectIdentifier, Buffer.from(hex, 'hex'));
}

function integer(value: bigint): Uint8Array {
  const bytes = bigIntToBytes(value);
  // Without a zero in front, the highest bit would make the number negative.
  return encodeDer(derTag.integer, Buffer.alloc(bytes[0]! >> 7), bytes);
}

function bitString(bytes: Uint8Array): Uint8Array {
  return encodeDer(derTag.bitString, Uint8Array.of(0), bytes);
}

function sequence(...parts: Uint8Array[]): Buffer {
  return toBuffer(encodeDer(derTag.sequence, ...parts));
}
