// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import * as vscode from 'vscode';
import { openLessonFile } from '../../../../../src/editor/extension/course/workplace/lesson-workplace.ts';
import type { Lesson } from '../../../../../src/editor/lessons/index.ts';

/** A position is an offset in the text. */
vi.mock('vscode', () => ({
  Range: class {
    readonly start: number;
    readonly end: number;
    constructor(start: number, end: number) {
      this.start = start;
      this.end = end;
    }
    union = () => this;
  },
  Uri: { file: (path: string) => ({ path }) },
  window: { visibleTextEditors: [] },
  workspace: {},
}));

it.each([
  ['kind: Pod\nreplicas: 1\n', 'replicas', 'kind: Pod\nreplicas: 3\n'],
  ['kind: Pod\nreplicas:\n', 'replicas', 'kind: Pod\nreplicas: 3\n'],
  ['kind: Pod\nreplicas: ___\n', undefined, 'kind: Pod\nreplicas: 3\n'],
])('a key that is typed the moment that %j gets the focus replaces its mark', async (before, lineWith, after) => {
  let text = before;
  const replace = (start: number, end: number, typed: string) => {
    text = text.slice(0, start) + typed + text.slice(end);
  };
  const document = { uri: { path: '/a.yaml' }, getText: () => text, positionAt: Number, lineAt: () => ({}) };
  const editor = {
    visibleRanges: [],
    revealRange: () => undefined,
    edit: async (change: (edit: object) => void) =>
      change({ insert: (at: number, typed: string) => replace(at, at, typed) }),
  };
  Object.assign(vscode.workspace, { openTextDocument: async () => document });
  Object.assign(vscode.window, {
    async showTextDocument(_: unknown, { preserveFocus, selection }: vscode.TextDocumentShowOptions) {
      if (!preserveFocus) replace(Number(selection?.start ?? 0), Number(selection?.end ?? 0), '3');
      return editor;
    },
  });
  const tools = { library: { folderOf: async () => '/' }, layout: { showFile: (show: () => unknown) => show() } };
  const lesson = { steps: [{ files: ['a.yaml'] }] } as unknown as Lesson;
  await openLessonFile(tools as never, lesson, { path: 'a.yaml', lineWith }, 2);
  expect(text).toBe(after);
});
