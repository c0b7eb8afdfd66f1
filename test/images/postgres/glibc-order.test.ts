import { expect, it } from 'vitest';
import { compareAsGlibc } from '../../../src/images/postgres/server/glibc-order.ts';

// Sorted by strcoll of glibc 2.36 in en_US.UTF-8. Stored indexes have this order.
const sorted = [
  ...'|가|나|하|가나|다라|가가가|—|😀|$a|€|-1|1|1-1|11|가a|나a|-a|a|a가|a-|A|a$c|a1|a10|a2|-ab|a b|a--b|a-b|ab'.split(
    '|',
  ),
  ...'ab-|aB|Ab|a c|a.c|a—c|a😀c|a_d|ae|æ|af|가b|b|B|cote|coté|côte|côté|e|E|é|ef|ł|lz|ø|oz|ss|ß|st|_z|z'.split('|'),
  ...'α|я|Я|あ|ア|一|中'.split('|'),
].map((text) => Buffer.from(text));

it('orders each pair of texts as glibc does', () => {
  // PostgreSQL decides a tie by the bytes.
  const compare = (one: Buffer, other: Buffer) => Math.sign(compareAsGlibc(one, other) || Buffer.compare(one, other));
  const wrong = sorted.flatMap((one, at) =>
    sorted
      .filter((other, otherAt) => compare(one, other) !== Math.sign(at - otherAt))
      .map((other) => `${one} ${other}`),
  );
  expect(wrong).toEqual([]);
});
