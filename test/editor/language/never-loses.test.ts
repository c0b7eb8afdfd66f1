// @module-tag cpu-bound
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyEdits } from '../../../src/editor/language/index.ts';
import { inEditor } from './editor.ts';
import { fileSlips, goodFiles, lineSlips, type Slip } from './slips.ts';

const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/[a-z]+|\d+|[가-힣]+/g) ?? [];

/** The words of `written` that `text` has less often. */
function lostWords(written: readonly string[], text: string): readonly string[] {
  const left = [...wordsOf(text)];
  return written.filter((word) => !left.includes(word) || left.splice(left.indexOf(word), 1).length === 0);
}

/** Checks the law for one slip. */
function checkSlip(good: string, slip: Slip, at: number): void {
  const lines = good.trimEnd().split('\n');
  const text = `${slip.make(lines, at).join('\n')}\n`;
  const kept = lines.filter((line, index) => !line.startsWith('#') && !(slip.losesLine && index === at));
  const written = wordsOf(kept.join('\n'));
  const editor = inEditor(text);
  const about = `${slip.name} at line ${at + 1} of\n${text}`;

  for (const { fix } of editor.problems())
    if (fix !== undefined && !/^(Remove the second|Change to|Move everything)/.test(fix.title))
      expect(lostWords(written, applyEdits(text, fix.edits)), `${fix.title}: ${about}`).toEqual([]);

  const mended = editor.fixAll();
  expect(lostWords(written, mended), `Fix all: ${about}`).toEqual([]);
  expect(inEditor(text.replaceAll('\n', '\r\n')).fixAll(), `CRLF: ${about}`).toBe(mended.replaceAll('\n', '\r\n'));

  for (const result of [editor, inEditor(mended)]) {
    if (result.problems().length > 0) continue;
    const sent = JSON.stringify(result.bodies()).replaceAll('\\n', ' ');
    expect(lostWords(written, sent), `Apply: ${about}`).toEqual([]);
    expect(result.contents().skipped, `skipped: ${about}`).toEqual([]);
  }
  if (!slip.isUndone) return;
  expect(inEditor(mended).said(), `left: ${about}`).toEqual([]);
  expect(inEditor(mended).bodies(), `undone: ${about}`).toEqual(inEditor(good).bodies());
}

describe('after a slip, no fix drops a key or a value in silence, and Apply sends all that has no problem', () => {
  it.each(fileSlips)('$name', (slip) => {
    for (const good of goodFiles) checkSlip(good, slip, 0);
  });

  it('a slip on any line', async () => {
    const cases = goodFiles.flatMap((good) => {
      const lines = good.trimEnd().split('\n');
      return lineSlips.flatMap((slip) =>
        lines.flatMap((_, at) => (slip.make(lines, at).join() === lines.join() ? [] : [{ good, slip, at }])),
      );
    });
    await fc.assert(
      fc.property(fc.noBias(fc.constantFrom(...cases)), ({ good, slip, at }) => checkSlip(good, slip, at)),
      { seed: 31, numRuns: 120, endOnFailure: true },
    );
  });
});
