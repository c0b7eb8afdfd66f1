import { concatBytes } from '../../../base/index.ts';

// NaCl's secretbox: XSalsa20 and Poly1305. Node.js has neither.

const tagBytes = 16;
/** The first bytes of the stream are the key for the tag. */
const tagKeyBytes = 32;
/** "expand 32-byte k" */
const [c0, c1, c2, c3] = [0x61707865, 0x3320646e, 0x79622d32, 0x6b206574] as const;
/** The words that each quarter round mixes: four columns, then four rows. */
const quarters = [
  [0, 4, 8, 12],
  [5, 9, 13, 1],
  [10, 14, 2, 6],
  [15, 3, 7, 11],
  [0, 1, 2, 3],
  [5, 6, 7, 4],
  [10, 11, 8, 9],
  [15, 12, 13, 14],
] as const;

/** The tag, and then the encrypted bytes. The secret has 32 bytes, the nonce 24. */
export function sealBox(secret: Uint8Array, nonce: Uint8Array, plain: Uint8Array): Uint8Array {
  const { tagKey, mixed } = mix(secret, nonce, plain);
  return concatBytes([poly1305(tagKey, mixed), mixed]);
}

/** Throws if the secret is wrong or the box was changed. */
export function openBox(secret: Uint8Array, nonce: Uint8Array, box: Uint8Array): Uint8Array {
  const sealed = box.subarray(tagBytes);
  const { tagKey, mixed } = mix(secret, nonce, sealed);
  if (numberOf(poly1305(tagKey, sealed)) !== numberOf(box.subarray(0, tagBytes))) throw new Error('the tag is wrong');
  return mixed;
}

function mix(secret: Uint8Array, nonce: Uint8Array, bytes: Uint8Array) {
  const nonceWords = wordsOf(nonce);
  const derived = rounds(stateOf(wordsOf(secret), nonceWords.slice(0, 4)));
  const key = [0, 5, 10, 15, 6, 7, 8, 9].map((index) => derived[index] as number);
  const stream = new DataView(new ArrayBuffer(Math.ceil((tagKeyBytes + bytes.length) / 64) * 64));
  for (let block = 0; block * 64 < stream.byteLength; block++) {
    const state = stateOf(key, [...nonceWords.slice(4), block, 0]);
    for (const [index, word] of rounds(state).entries())
      stream.setUint32(block * 64 + index * 4, word + (state[index] as number), true);
  }
  const mixed = Uint8Array.from(bytes, (byte, index) => byte ^ stream.getUint8(tagKeyBytes + index));
  return { tagKey: new Uint8Array(stream.buffer, 0, tagKeyBytes), mixed };
}

function stateOf(key: readonly number[], input: readonly number[]): number[] {
  return [c0, ...key.slice(0, 4), c1, ...input, c2, ...key.slice(4), c3];
}

function rounds(state: readonly number[]): Uint32Array {
  const words = Uint32Array.from(state);
  const step = (target: number, a: number, b: number, bits: number) => {
    const sum = (words[a] as number) + (words[b] as number);
    words[target] = (words[target] as number) ^ ((sum << bits) | (sum >>> (32 - bits)));
  };
  for (let round = 0; round < 10; round++) {
    for (const [a, b, c, d] of quarters) {
      step(b, a, d, 7);
      step(c, b, a, 9);
      step(d, c, b, 13);
      step(a, d, c, 18);
    }
  }
  return words;
}

function poly1305(key: Uint8Array, bytes: Uint8Array): Uint8Array {
  const factor = numberOf(key.subarray(0, 16)) & 0x0ffffffc0ffffffc0ffffffc0fffffffn;
  let sum = 0n;
  for (let from = 0; from < bytes.length; from += 16) {
    const block = bytes.subarray(from, from + 16);
    sum = ((sum + numberOf(block) + (1n << BigInt(8 * block.length))) * factor) % ((1n << 130n) - 5n);
  }
  sum += numberOf(key.subarray(16));
  return Uint8Array.from({ length: tagBytes }, (_, index) => Number((sum >> BigInt(8 * index)) & 0xffn));
}

/** The lowest byte comes first. */
function numberOf(bytes: Uint8Array): bigint {
  return bytes.reduceRight((number, byte) => (number << 8n) | BigInt(byte), 0n);
}

function wordsOf(bytes: Uint8Array): number[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return Array.from({ length: bytes.length / 4 }, (_, index) => view.getUint32(index * 4, true));
}
