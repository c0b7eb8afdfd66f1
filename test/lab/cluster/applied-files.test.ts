import { expect, it } from 'vitest';
import { type AppliedFile, suppliedMark } from '../../../src/formats/messages/index.ts';
import { AppliedFiles } from '../../../src/lab/cluster/applied-files.ts';

const solution = 'kind: Pod\n# the answer\n';
const file = { id: 'a', name: 'a', namespace: 'shop', objects: [], error: '', appliedAtMs: 1, isSolution: false };

function keptOf(...files: readonly Partial<AppliedFile>[]): readonly AppliedFile[] {
  const lab = new AppliedFiles();
  for (const each of files) lab.receive([{ ...file, ...each }]);
  return lab.list();
}

it('recognises a solution that an editor has saved with CRLF and a byte order mark', () => {
  const saved = (text: string): string => `\ufeff${text.replaceAll('\n', '\r\n')}`;
  const withheld = [{ ...file, text: undefined, isSolution: true }];
  expect(keptOf({ text: saved(suppliedMark + solution) })).toEqual(withheld);
  expect(keptOf({ text: solution, isSolution: true }, { text: saved(solution) })).toEqual(withheld);
});

it('keeps that a solution has failed, but not the error, which may quote it', () => {
  const kept = keptOf({ text: suppliedMark + solution, error: `error when applying patch:\n${solution}` });
  expect(kept).toMatchObject([{ text: undefined, error: '[…]' }]);
});
