import path from 'node:path';
import { expect, it, vi } from 'vitest';
import * as vscode from 'vscode';
import type { LessonLibrary } from '../../../../src/editor/extension/lessons/lesson-library.ts';
import {
  closeLessonFiles,
  isDoneWithFile,
  showsOneOf,
} from '../../../../src/editor/extension/lessons/lesson-workplace.ts';
import type { Lesson } from '../../../../src/editor/lessons/index.ts';

vi.mock('vscode', () => ({ TabInputText: class {}, Uri: { file: (file: string) => file }, window: {} }));

const show = (file: string, isDirty = false) =>
  Object.assign(vscode.window, { visibleTextEditors: [{ document: { uri: { path: file }, isDirty } }] });

it('a file has done its work when it is saved and applied', () => {
  show('/jobs/files/a.yaml');
  expect(['kubectl apply -f files/a.yaml', 'kubectl logs -f pi'].map(isDoneWithFile)).toEqual([true, false]);
  show('/jobs/files/a.yaml', true);
  expect(isDoneWithFile('kubectl apply -f files/a.yaml')).toBe(false);
});

it('a step keeps only its own file in sight', () => {
  show('/jobs/files/a.yaml');
  expect([['files/a.yaml'], ['files/b.yaml'], []].map(showsOneOf)).toEqual([true, false, false]);
});

it('leaving a lesson closes its saved files, and nothing else', async () => {
  const tab = (file: string, isDirty = false) => ({
    isDirty,
    input: Object.assign(new vscode.TabInputText(vscode.Uri.file('')), { uri: path.join(file) }),
  });
  const tabs = [tab('/jobs/a.yaml'), tab('/jobs/b.yaml', true), tab('/mine/a.yaml'), { isDirty: false, input: {} }];
  const close = vi.fn();
  Object.assign(vscode.window, { tabGroups: { all: [{ tabs }], close } });
  const library = { folderOf: async () => '/jobs' } as unknown as LessonLibrary;
  await closeLessonFiles({ library }, { steps: [{ files: ['a.yaml', 'b.yaml'] }] } as unknown as Lesson);
  expect(close.mock.calls).toEqual([[[tabs[0]], true]]);
});
