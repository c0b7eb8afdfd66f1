import { hash } from 'node:crypto';
import { Readable } from 'node:stream';
import { extract } from 'tar-stream';
import { expect, it } from 'vitest';
import {
  concatBytes,
  readTarEntries,
  readTarHeader,
  streamTar,
  tarEnd,
  type TarHeader,
  writeTarHeader,
} from '../../src/base/index.ts';

const link: TarHeader = { name: 'a', flag: '2', sizeBytes: 0, mode: 0o777, modifiedMs: 1000, target: 'b' };

it.each(['pax', 'gnu'] as const)('%s keeps a long name and a long target, also for another reader', async (format) => {
  const [name, target] = ['배'.repeat(40), 'x'.repeat(150)];
  const archive = concatBytes([writeTarHeader({ ...link, name, target }, format), tarEnd]);
  expect(readTarEntries(archive)).toMatchObject([{ name, type: 'link', target }]);
  const other = extract();
  other.end(Buffer.from(archive));
  expect((await other[Symbol.asyncIterator]().next()).value.header).toMatchObject({ name, linkname: target });
});

it('refuses a header with a wrong checksum', () => {
  const block = writeTarHeader(link, 'pax');
  expect(readTarHeader(block)).toEqual({ ...link, owner: { uid: 0, gid: 0, user: '', group: '' } });
  expect(() => readTarEntries(block.fill(0x62, 0, 1))).toThrow('archive/tar: invalid tar header');
});

it('writes a time before 1970 as 0', () => {
  expect(readTarHeader(writeTarHeader({ ...link, modifiedMs: -5000 }, 'pax'))?.modifiedMs).toBe(0);
});

// The digests are those of tar-stream 3.3.0, which wrote the layers of earlier releases.
it.each([
  ['short names', {}, 'a0e524435e615c8b'],
  ['a long path', { name: `${'folder/'.repeat(20)}a` }, '78ba4e0d87365970'],
  ['Korean and a line break', { name: '배\n포' }, '361b93c5d2d31d22'],
  ['a long target', { target: 'x'.repeat(150) }, '5d123ceb16b79a28'],
  ['a time before 1970', { modifiedMs: -5000 }, '766c246bd985d4e0'],
  ['a time after 2242', { modifiedMs: 9e12 }, '7429661f8e825c37'],
])('a layer with %s keeps its digest, and reads back', (_, change, digest) => {
  const archive = concatBytes([writeTarHeader({ ...link, ...change }, 'layer'), tarEnd]);
  expect(hash('sha256', archive).slice(0, 16)).toBe(digest);
  expect(readTarEntries(archive)).toMatchObject([change]);
});

it('streams the start of a huge file before the rest has come', async () => {
  const header = writeTarHeader({ ...link, flag: '0', sizeBytes: 2 ** 40 }, 'layer');
  const { value: member } = await streamTar(Readable.from([header, Uint8Array.of(1, 2)])).next();
  expect(member.sizeBytes).toBe(2 ** 40);
  expect((await member.content.next()).value).toEqual(Uint8Array.of(1, 2));
  await expect(member.content.next()).rejects.toThrow('unexpected EOF');
});

it('refuses a huge long name at its header', () => {
  const header = writeTarHeader({ ...link, flag: 'L', sizeBytes: 2 ** 23 }, 'gnu');
  expect(() => readTarEntries(header)).toThrow('archive/tar: invalid tar header');
});
