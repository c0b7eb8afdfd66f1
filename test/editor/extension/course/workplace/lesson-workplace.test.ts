// @module-tag mocks-vscode
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import * as vscode from 'vscode';
import {
  lessonLayout,
  withoutRows,
  withTerminalGroups,
} from '../../../../../src/editor/extension/course/layout/layout-sizes.ts';
import type { LessonLibrary } from '../../../../../src/editor/extension/course/library/lesson-library.ts';
import {
  closeLessonFiles,
  createSummaryFile,
  isDoneWithFile,
  showsOneOf,
  terminalPlaceOf,
} from '../../../../../src/editor/extension/course/workplace/lesson-workplace.ts';
import type { Lesson } from '../../../../../src/editor/lessons/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('vscode', () => ({ TabInputText: class {}, Uri: { file: (file: string) => file }, window: {} }));

const show = (file: string, isDirty = false) =>
  Object.assign(vscode.window, { visibleTextEditors: [{ document: { uri: { path: file }, isDirty } }] });

it('a file has done its work when it is saved and applied', () => {
  show('/jobs/files/a.yaml');
  expect(['kubectl apply -f files/a.yaml', 'kubectl logs -f pi'].map(isDoneWithFile)).toEqual([true, false]);
  for (const flag of ['-k files', '--kustomize=files', '--filename files/a.yaml'])
    expect(isDoneWithFile(`kubectl apply ${flag}`), flag).toBe(true);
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
  const tabs = [
    tab('/jobs/a.yaml'),
    tab('/jobs/draft.yaml'),
    tab('/jobs/b.yaml', true),
    tab('/jobs-2/a.yaml'),
    { isDirty: false, input: {} },
  ];
  const close = vi.fn();
  Object.assign(vscode.window, { tabGroups: { all: [{ tabs }], close } });
  const library = { folderOf: async () => '/jobs' } as unknown as LessonLibrary;
  await closeLessonFiles({ library }, { steps: [{ files: ['a.yaml', 'b.yaml'] }] } as unknown as Lesson);
  expect(close.mock.calls).toEqual([[tabs.slice(0, 2), true]]);
});

it('after the clean-up, a terminal no longer gets the kubeconfig of the deleted namespace', async () => {
  const folder = temporaryFolder();
  const inDefault = path.join(folder, '.kubeconfig-default');
  writeFileSync(inDefault, '');
  const library = { folderOf: async () => folder, progressOf: () => ({ isCleanedUp: true }) } as never;
  const credentials = { server: 'https://127.0.0.1:1', certificateAuthority: 'lab' };
  const cluster = { start: async () => ({ kubeconfigPath: path.join(folder, 'lab'), credentials }) } as never;
  const place = await terminalPlaceOf({ cluster, library }, { id: 'jobs', title: 'Jobs', namespace: 'jobs' } as Lesson);
  expect(place.kubeconfig?.split(path.delimiter)[0]).toBe(inDefault);
});

it('a summary’s file is created, and never overwritten', async () => {
  const folder = temporaryFolder();
  const library = { folderOf: async () => folder } as never;
  for (const content of ['first', 'second'])
    await createSummaryFile({ library }, {} as Lesson, { name: 'a.yaml', content });
  expect(readFileSync(path.join(folder, 'a.yaml'), 'utf8')).toBe('first\n');
  await createSummaryFile({ library }, {} as Lesson, { name: 'b.yaml', content: '/path/of/this/folder' });
  expect(readFileSync(path.join(folder, 'b.yaml'), 'utf8')).toContain(path.basename(folder));
});

it('terminals split and join at the same height, but only in the lesson’s layout', () => {
  const layout = lessonLayout({ width: 1300, height: 1000 }, 320, 500);
  const split = withTerminalGroups(layout, 2);
  expect(split?.groups[1]?.groups).toEqual([{ size: 680 }, { size: 320, groups: [{ size: 400 }, { size: 400 }] }]);
  expect(split && withTerminalGroups(split, 1)).toEqual(layout);
  for (const other of [withoutRows(layout), { ...layout, groups: [...layout.groups, {}] }])
    expect(withTerminalGroups(other, 2)).toBeUndefined();
});
