import { describe, expect, it } from 'vitest';
import { difflibSteps } from '../../../src/kubernetes/api/core/difflib.ts';

describe('the difference in the message about a refused change', () => {
  const lines = (count: number, lineOf: (index: number) => string) =>
    Array.from({ length: count }, (_, at) => lineOf(at));

  it.each([
    ['equal lines', lines(100_000, () => 'a'), lines(100_001, () => 'a')],
    ['every second line changed', lines(100_000, String), lines(100_000, (at) => (at % 2 ? `${at}` : 'x'))],
    ['a few hundred lines that repeat', lines(100_000, (at) => `${at % 200}`), lines(100_000, (at) => `${at % 201}`)],
  ])('has both texts in it, also if they are huge: %s', (_, before, after) => {
    const steps = difflibSteps(before, after);
    const without = (sign: string) => steps.flatMap((step) => (step[0] === sign ? [] : step.slice(1))).join();
    expect([without('+') === before.join(), without('-') === after.join()]).toEqual([true, true]);
  });
});
