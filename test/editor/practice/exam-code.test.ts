import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  formatCode,
  formatExamCode,
  parseCode,
  parseExamCode,
  recipesOfExam,
} from '../../../src/editor/practice/index.ts';

const plan = { tasks: [1, 12, 30, 47, 71], minutes: 45, seed: 2026 };

it('reads every exam as it was written, and never as one exercise', async () => {
  const plans = fc.record({
    tasks: fc.uniqueArray(fc.integer({ min: 1, max: 255 }), { minLength: 1, maxLength: 20, size: 'max' }),
    minutes: fc.integer({ min: 1, max: 240 }),
    seed: fc.nat(4095),
  });
  const largest = { ...plan, tasks: Array.from({ length: 20 }, (_, index) => 255 - index) };
  const roundTrip = (one: typeof plan) => {
    const copied = formatExamCode(one).toLowerCase().replaceAll('-', ' ');
    expect(parseExamCode(copied)).toEqual({ ...one, tasks: one.tasks.toSorted((a, b) => a - b) });
    expect(parseCode(copied)).toBeUndefined();
  };
  await fc.assert(fc.property(plans, roundTrip), { seed: 1, examples: [[largest]] });
});

it('names the same tasks, values and order in every release', () =>
  expect([formatExamCode(plan), ...recipesOfExam(plan).map(formatCode)].join(' ')).toBe(
    'QCWN-8ABB-YNK8 WS9P-21KE J1N4-5NMP CG53-PXKR Q1QM-WS40 C934-D950',
  ));

it('refuses typos, and plans that no exam can have', () => {
  const code = formatExamCode(plan);
  const typos = [...code].map((digit, at) => `${code.slice(0, at)}${digit === 'X' ? 'Y' : 'X'}${code.slice(at + 1)}`);
  const impossible = [{ tasks: [] }, { tasks: [256] }, { minutes: 0 }].map((wrong) =>
    formatExamCode({ ...plan, ...wrong }),
  );
  expect([...typos, ...impossible, '', '1E35-2HNK', code.slice(0, -1)].filter(parseExamCode)).toEqual([]);
});

it('refuses every code with one wrong digit', () => {
  const typos = Array.from({ length: 30 }, (_, seed) => formatExamCode({ ...plan, seed }).replaceAll('-', '')).flatMap(
    (code) =>
      [...code].flatMap((right, at) =>
        [...'0123456789ABCDEFGHJKMNPQRSTVWXYZ'.replace(right, '')].map(
          (wrong) => code.slice(0, at) + wrong + code.slice(at + 1),
        ),
      ),
  );
  expect(typos.filter(parseExamCode)).toEqual([]);
});
