import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openFileState } from '../../../src/editor/web/files/file-state.ts';

function stateFile(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'state-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return path.join(folder, 'state.json');
}

describe("a tab's global state", () => {
  it('is in its file as soon as it is updated', () => {
    const file = stateFile();
    const state = openFileState(file);
    void state.update('lesson.pods', { done: ['a'] });
    void state.update('gone', 1);
    void state.update('gone', undefined);

    const again = openFileState(file);
    expect([again.keys(), again.get('lesson.pods'), again.get('gone', 2)]).toEqual([
      ['lesson.pods'],
      { done: ['a'] },
      2,
    ]);
  });

  it('puts a damaged file aside', () => {
    const file = stateFile();
    writeFileSync(file, '{"a');
    expect([openFileState(file).keys(), readFileSync(`${file}.damaged`, 'utf8')]).toEqual([[], '{"a']);
  });
});
