import { readdirSync, rmSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { createFileCache } from '../../src/platform/real/index.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const bytesOf = (fill: number): Buffer => Buffer.alloc(1000, fill);

function openCache() {
  const folder = path.join(temporaryFolder(), 'cache');
  const files = (): string[] => readdirSync(folder).map((name) => path.join(folder, name));
  const age = (file: string): void => utimesSync(file, new Date(0), new Date(0));
  return { folder, files, age, cache: createFileCache(folder, 2500) };
}

it('drops the entry that was unused for longest, and takes none above its limit', async () => {
  const { cache, files, age } = openCache();
  await cache.write('a', bytesOf(1));
  await cache.write('b', bytesOf(2));
  for (const file of files()) age(file);
  await cache.read('a');
  await cache.write('c', bytesOf(3));
  await cache.write('huge', Buffer.alloc(2500));
  const found = await Promise.all(['a', 'b', 'c', 'huge'].map(cache.read));
  expect(found).toEqual([bytesOf(1), undefined, bytesOf(3), undefined]);
});

it.each<[string, (file: string) => void]>([
  ['cut off', (file) => truncateSync(file, 500)],
  ['empty', (file) => truncateSync(file, 0)],
  ['deleted with its folder', (file) => rmSync(path.dirname(file), { recursive: true })],
])('misses an entry that is %s, and takes it again', async (_, damage) => {
  const { cache, files } = openCache();
  await cache.write('a', bytesOf(1));
  damage(files()[0] ?? '');
  expect(await cache.read('a')).toBeUndefined();
  await cache.write('a', bytesOf(1));
  expect(await cache.read('a')).toEqual(bytesOf(1));
});

it('keeps one whole entry of two writers, and removes what a killed one has left', async () => {
  const { cache, folder, files, age } = openCache();
  await Promise.all([cache.write('a', bytesOf(1)), createFileCache(folder, 2500).write('a', bytesOf(2))]);
  expect([bytesOf(1), bytesOf(2)]).toContainEqual(await cache.read('a'));
  writeFileSync(path.join(folder, 'killed.tmp'), 'half');
  age(path.join(folder, 'killed.tmp'));
  await cache.write('a', bytesOf(3));
  expect(files()).toHaveLength(1);
});

it('works as an empty cache where it has no folder', async () => {
  const { cache, folder } = openCache();
  writeFileSync(folder, 'a file is in the way');
  await cache.write('a', bytesOf(1));
  expect(await cache.read('a')).toBeUndefined();
});
