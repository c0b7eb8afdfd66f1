import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stepsBetween, unifiedDiff } from '../../src/base/index.ts';
import { needsPrograms } from '../support/needs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const numbers = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => `${from + index}\n`);
const text = numbers(1, 30).join('');
const long = numbers(1, 5000);

const pairs = {
  'one line': [text, text.replace('10\n', 'ten\n')],
  'two that are near': [text, text.replace('10\n', 'ten\n').replace('16\n', 'more\n')],
  'two whose surroundings touch': [text, text.replace('10\n', 'ten\n').replace('17\n', 'more\n')],
  'two whose surroundings are one line apart': [text, text.replace('10\n', 'ten\n').replace('18\n', 'more\n')],
  'two that are far': [text, text.replace('5\n', 'five\n').replace('25\n', '')],
  'at the ends': [text, `zero\n${text}more\n`],
  'a new file': ['', 'a\nb\n'],
  'a file that goes': ['a\n', ''],
  'many changes in a long text': [long.join(''), long.join('').replaceAll('7\n', 'seven\n')],
  'a long block that moves': [long.join(''), [...long.slice(600), ...long.slice(0, 600)].join('')],
  nothing: [text, text],
} as const;

describe('the difference of two texts, where there is no diff', () => {
  it('is what diff -u prints', needsPrograms('diff'), () => {
    const folder = temporaryFolder();
    for (const [name, [before, after]] of Object.entries(pairs)) {
      writeFileSync(path.join(folder, 'a'), before);
      writeFileSync(path.join(folder, 'b'), after);
      const expected = spawnSync('diff', ['-u', 'a', 'b'], { cwd: folder, encoding: 'utf8' }).stdout;
      expect(unifiedDiff(before, after), name).toBe(expected.replace(/^---.*\n\+\+\+.*\n/, ''));
    }
  });
});

it('gives steps that contain both texts, however much they differ', async () => {
  const lines = (kinds: number) => fc.array(fc.nat(kinds).map(String), { maxLength: 500, size: 'max' });
  const texts = fc.constantFrom(1, 20, 900).chain((kinds) => fc.tuple(lines(kinds), lines(kinds)));
  await fc.assert(
    fc.property(texts, ([before, after]) => {
      const work = stepsBetween(before, after);
      let part = work.next();
      while (part.done !== true) part = work.next();
      const steps = part.value;
      const without = (sign: string) => steps.filter((step) => step[0] !== sign).map((step) => step.slice(1));
      expect([without('+'), without('-')]).toEqual([before, after]);
    }),
    { numRuns: 15 },
  );
});
