import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeOutput, InputDecoder } from '../../../src/linux/kernel/process/byte-text.ts';

function decode(chunks: readonly Uint8Array[]) {
  const decoder = new InputDecoder();
  return chunks.map((chunk) => decoder.decode(chunk)).join('') + decoder.end();
}

describe('The text that a program reads', () => {
  it('gives back any bytes, however they arrive', async () => {
    const byte = fc.constantFrom(0x41, 0x80, 0x90, 0xa0, 0xbf, 0xc0, 0xc7, 0xe0, 0xed, 0xf0, 0xf4, 0xff);
    await fc.assert(
      fc.property(fc.array(fc.array(byte)), (chunks) => {
        expect([...encodeOutput(decode(chunks.map((chunk) => Uint8Array.from(chunk))))]).toEqual(chunks.flat());
      }),
    );
  });

  it('has whole letters, also if they arrive byte by byte after a byte that is no letter', () => {
    const bytes = [0xff, ...new TextEncoder().encode('é한😀')];
    expect(decode(bytes.map((byte) => Uint8Array.of(byte)))).toBe('\udcffé한😀');
    expect(decode([Uint8Array.from(bytes)])).toBe('\udcffé한😀');
  });
});
