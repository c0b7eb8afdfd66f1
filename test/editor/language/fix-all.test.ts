import { expect, it } from 'vitest';
import { fixAll } from '../../../src/editor/language/fixes/fix-all.ts';
import type { Problem } from '../../../src/editor/language/problem.ts';

it('mending everything mends errors, and leaves warnings, which may be on purpose', () => {
  const problemsOf = (text: string): readonly Problem[] =>
    (['error', 'warning'] as const).flatMap((severity) => {
      const start = text.indexOf(severity);
      const range = { start, end: start + severity.length };
      const fix = { title: '', edits: [{ range, newText: 'mended' }] };
      return start < 0 ? [] : [{ range, severity, code: 'rule', message: '', fix }];
    });
  expect(fixAll('an error, a warning, another error', problemsOf, () => true)).toBe(
    'an mended, a warning, another mended',
  );
});
