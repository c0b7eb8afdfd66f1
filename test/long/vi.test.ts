import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { drawFrame, followCursor } from '../../src/linux/commands/vi/screen.ts';
import { randomCase } from '../linux/commands/vi/random-keys.ts';
import { runInVim } from '../linux/commands/vi/real-vim.ts';
import { runInLab, typeKeys } from '../linux/commands/vi/type-keys.ts';
import { needs } from '../support/needs.ts';

const hasVim = /IMproved 9\..*\+eval/s.test(spawnSync('vim', ['--version'], { encoding: 'utf8' }).stdout ?? '');
/** Never a sample, whose rate would miss its limit by chance. */
const cases = Array.from({ length: 10_000 }, (_, index) => randomCase(100_000 + index));

it('agrees with Vim on 98% of random key sequences', { ...needs(hasVim, 'Vim 9'), timeout: 600_000 }, async () => {
  const results = runInVim(cases);
  const differing = [];
  for (const [index, each] of cases.entries()) if ((await runInLab(each)) !== results[index]) differing.push(each);
  console.log(`vi agrees with Vim in ${cases.length - differing.length} of ${cases.length} cases`);
  const shortest = differing.sort((one, other) => one.keys.length - other.keys.length).slice(0, 10);
  expect(differing.length, JSON.stringify(shortest, null, 1)).toBeLessThan(0.02 * cases.length);
});

it('survives keys in any order, and undoes all that they did', { timeout: 600_000 }, async () => {
  for (const each of cases) {
    const scrambled = [...each.keys].reverse().join('') + each.keys.replaceAll('\x1b', '\x0f');
    const keys = scrambled.replaceAll('@', ''); // a macro could call itself without end
    const editor = await typeKeys({ ...each, keys });
    followCursor(editor, 5);
    expect(drawFrame(editor, 20).rows).toHaveLength(5);
    while (editor.buffer.travel('undo'));
    expect(editor.buffer.text(), JSON.stringify(keys)).toBe(`${each.text}\n`);
  }
});
