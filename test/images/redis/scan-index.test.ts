import { expect, it } from 'vitest';
import { finishWork } from '../../../src/images/prometheus/storage/index.ts';
import { readPage, ScanSet } from '../../../src/images/redis/scan-index.ts';

const namesOf = (prefix: string, count: number): string[] => Array.from({ length: count }, (_, at) => prefix + at);

function scan(set: ScanSet, afterPage: (count: number) => void = () => undefined): (readonly string[])[] {
  const pages: (readonly string[])[] = [];
  let cursor = 0;
  do {
    const page = finishWork(readPage(set, cursor, 10));
    afterPage(pages.push(page.names));
    cursor = page.cursor;
  } while (cursor !== 0);
  return pages;
}

it('gives each name once, in pages of about the wanted size', () => {
  const names = namesOf('user:', 600);
  const pages = scan(new ScanSet(names));
  expect(pages.flat().sort()).toEqual(names.sort());
  expect(Math.max(...pages.map(({ length }) => length))).toBeLessThan(20);
});

it.each([1, 5, 17])('finds each name that stays, although others come and go after page %i', (turn) => {
  const staying = namesOf('stays', 200);
  const others = namesOf('other', 5000);
  const set = new ScanSet(staying);
  const pages = scan(set, (count) => {
    if (count === turn) for (const name of others) set.add(name);
    if (count === 3 * turn) for (const name of others) set.delete(name);
  });
  const found = new Set(pages.flat());
  expect(staying.filter((name) => !found.has(name))).toEqual([]);
  expect(others.filter((name) => pages.slice(3 * turn).some((page) => page.includes(name)))).toEqual([]);
});

it('keeps its index from page to page while each page is deleted', () => {
  const set = new ScanSet(namesOf('a', 4000));
  const indexes = new Set<unknown>();
  for (let cursor = -1; cursor !== 0;) {
    const page = finishWork(readPage(set, Math.max(0, cursor), 10));
    indexes.add(set.index);
    for (const name of page.names) set.delete(name);
    cursor = page.cursor;
  }
  expect(set.size).toBe(0);
  expect(indexes.size).toBeLessThan(8);
});
