import { expect, it } from 'vitest';
import { crc32c, encodeText } from '../../src/base/index.ts';
import { crc32, createSha256, md5, sha256 } from '../../src/platform/index.ts';

// Files on disk hold these checksums, so the values must never change.

it('gives the check values of CRC-32 and CRC-32C', () => {
  const digits = encodeText('123456789');
  expect([crc32(digits), crc32(new Uint8Array())]).toEqual([0xcbf43926, 0]);
  expect([crc32c(digits), crc32c(digits, 4, 9, crc32c(digits, 0, 4))]).toEqual([0xe3069283, 0xe3069283]);
});

it('gives the hashes of "abc" from FIPS 180-4 and RFC 1321, whole and in parts', () => {
  const expected = 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad';
  const digest = createSha256();
  for (const part of ['a', 'bc']) digest.add(encodeText(part));
  expect([sha256(encodeText('abc')), digest.end()]).toEqual([expected, expected]);
  expect(md5(encodeText('a'), encodeText('bc'))).toBe('900150983cd24fb0d6963f7d28e17f72');
});
