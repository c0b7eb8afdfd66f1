import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { drawFrame, followCursor } from '../../../../src/linux/commands/vi/screen.ts';
import { habits } from './habits.ts';
import { randomCase } from './random-keys.ts';
import { runInLab, typeKeys } from './type-keys.ts';

const edit = (text: string, keys: string, options = '') => typeKeys({ text, keys, options });

it('leaves the text and the cursor that Vim 9.0 left', async () => {
  const cases = [...habits, ...Array.from({ length: 150 }, (_, seed) => randomCase(seed + 1))];
  const file = new URL('testdata/vim-results.json', import.meta.url);
  if (process.env['UPDATE'])
    writeFileSync(file, `${JSON.stringify((await import('./real-vim.ts')).runInVim(cases), null, 1)}\n`);
  const recorded: string[] = JSON.parse(readFileSync(file, 'utf8'));
  /** Vim changes text here, and the lab does not: `p` of an empty register over a selection, and `g~0` in column 0. */
  const differingSeeds = [8, 47];
  for (const [index, each] of cases.entries()) {
    const seed = index - habits.length + 1;
    if (!differingSeeds.includes(seed))
      expect.soft(await runInLab(each), `${seed} ${JSON.stringify(each.keys)}`).toBe(recorded[index]);
  }
});

it.each([
  '=ip',
  'gqap',
  'gcc',
  'zo',
  ']p',
  '\x17x',
  'grx',
  'das',
  'citdd\x1b',
  '"+dd',
  '!!sort\r',
  'V=',
  'U',
  ':%!sort\r',
  ':dx\r',
  ':w !tee\r',
  ':set zz\r',
  ':%s/\\n//\r',
  ':s/a/\\=1/\r',
  'd/b/e\r',
  'i\x0e',
])('changes nothing for %j, and says so', async (keys) => {
  const { buffer, message } = await edit('b a\n  a b', `yy${keys}`);
  expect([buffer.text(), message]).toEqual(['b a\n  a b\n', expect.stringMatching(/^This lab's vi does not have/)]);
});

it.each(['yy999999p', 'y$99999999999p', '\x16$y999999P', ':s/.*/&&&&&&&&&/\r', 'V999999>', 'qa"Ayyq9@a'])(
  'refuses to fill the memory with %j',
  async (keys) => {
    const { buffer, message } = await edit('x'.repeat(100_000), keys);
    expect([buffer.text().length, message]).toEqual([100_001, "The text is too long for this lab's vi"]);
  },
);

it.each([
  [':s/[/x/\r', 'ab [c[a\n'],
  [':s/\\[/x/\r', 'ax/x/b [c[a\n'],
  [':s/[c[[:alpha:]\r', 'a[/x/b \n'],
])('reads an unclosed [ in %j as Vim does', async (keys, text) => {
  expect((await edit('a[/x/b [c[a', keys)).buffer.text()).toBe(text);
});

it.each(['@al', ':norm @a'])('ends the recursion of the macro %j', async (macro) => {
  expect((await edit(macro, '"ayy@a')).message).toBe('E169: Command too recursive');
});

it('shares nothing between editors', async () => {
  await edit('one', ':set et\r/w\r"ayyx');
  expect((await edit('two', '.n"appi\t')).buffer.text()).toBe('\ttwo\n');
});

it.each([
  ['nu list', 'a\tb\n\x1b[', 'j', ['  1 a^Ib$', '  2 ^[[$', '~'], [1, 4]],
  ['', '가나다라마바사\nb', '$', ['가나다라마', '바사', 'b'], [1, 2]],
  ['', 'a\nb\nc\n0123456789abc', 'G', ['c', '0123456789a', 'bc'], [1, 0]],
  ['', `${'x'.repeat(90)}end`, '$', ['end', '~', '~'], [0, 2]],
  ['nowrap', '0123456789abc\nb', '$', ['abc', '', '~'], [0, 2]],
  ['', 'abcd\nefgh', 'l\x16jl', ['a\x1b[7mbc\x1b[27md', 'e\x1b[7mfg\x1b[27mh', '~'], [1, 2]],
])('draws with the options %j the text %j', async (options, text, keys, rows, cursor) => {
  const editor = await edit(text, keys, options);
  followCursor(editor, 4);
  const frame = drawFrame(editor, 12);
  expect([frame.rows.slice(0, -1), frame.cursor]).toEqual([rows, cursor]);
});
