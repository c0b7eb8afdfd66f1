import { expect, it } from 'vitest';
import { displayWidth } from '../../src/base/index.ts';

it.each([
  ['Latin letters', 'café', 4],
  ['Korean syllables', 'a한글', 5],
  ['a leading Korean consonant', '\u1112', 2],
  ['a full-width letter', '\uff21', 2],
  ['a compatibility ideograph', '\uf900', 2],
  ['an ideograph above U+FFFF', '\u{20000}', 2],
  ['an emoji', '🚢', 2],
  ['a narrow letter between the Chinese and the Korean blocks', '\ua730', 1],
  ['a narrow letter above U+FFFF', '\u{1d400}', 1],
])('counts the columns of %s', (_, text, columns) => {
  expect(displayWidth(text)).toBe(columns);
});
