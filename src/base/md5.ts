import { encodeHex } from './bytes.ts';
import { type Digest, createBlockDigest } from './digest.ts';

const shifts = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];
const sines = Uint32Array.from({ length: 64 }, (_, index) => Math.floor(Math.abs(Math.sin(index + 1)) * 0x1_0000_0000));

/** Computes MD5, for md5sum, old passwords and Prometheus' hashmod. RFC 1321. */
export function createMd5(): Digest {
  const state = new Uint32Array([0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476]);
  return createBlockDigest({
    isLittleEndian: true,
    mix: (view, offset) => mix(state, view, offset),
    text() {
      const out = new DataView(new ArrayBuffer(16));
      state.forEach((word, index) => out.setUint32(index * 4, word, true));
      return encodeHex(new Uint8Array(out.buffer));
    },
  });
}

/** The MD5 of some parts, one after the other, in hexadecimal digits. */
export function md5(...parts: readonly Uint8Array[]): string {
  const digest = createMd5();
  for (const part of parts) digest.add(part);
  return digest.end();
}

function mix(state: Uint32Array, view: DataView, offset: number): void {
  let [a, b, c, d] = state as unknown as [number, number, number, number];
  for (let index = 0; index < 64; index++) {
    const round = index >> 4;
    const mixed =
      round === 0 ? (b & c) | (~b & d) : round === 1 ? (d & b) | (~d & c) : round === 2 ? b ^ c ^ d : c ^ (b | ~d);
    const word =
      round === 0 ? index : round === 1 ? (5 * index + 1) & 15 : round === 2 ? (3 * index + 5) & 15 : (7 * index) & 15;
    const sum = (a + mixed + (sines[index] as number) + view.getUint32(offset + word * 4, true)) | 0;
    const shift = shifts[round * 4 + (index & 3)] as number;
    const next = (b + ((sum << shift) | (sum >>> (32 - shift)))) | 0;
    a = d;
    d = c;
    c = b;
    b = next;
  }
  const sums = [a, b, c, d];
  for (let index = 0; index < 4; index++) state[index] = ((state[index] as number) + (sums[index] as number)) | 0;
}
