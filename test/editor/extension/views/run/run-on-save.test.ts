// @module-tag mocks-vscode
import { mkdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import * as vscode from 'vscode';
import { Emitter } from '../../../../../src/base/index.ts';
import { showInformation } from '../../../../../src/editor/extension/ui/notifications.ts';
import { RunOnSave } from '../../../../../src/editor/extension/views/run/run-on-save.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('vscode', () => ({
  StatusBarAlignment: {},
  ThemeColor: class {},
  window: {},
  workspace: {},
  l10n: { t: (...words: string[]) => words.join(' ') },
}));
vi.mock('../../../../../src/editor/extension/ui/notifications.ts', () => ({ showInformation: vi.fn() }));
vi.mock('../../../../../src/editor/extension/ui/local-files.ts', () => ({ isLocalFile: () => true }));

function startRunOnSave(root: string) {
  const saves = new Emitter<object>();
  const never = new Emitter<never>().event;
  const item = { tooltip: '', show() {}, dispose() {} };
  Object.assign(vscode.window, { createStatusBarItem: () => item });
  Object.assign(vscode.workspace, {
    textDocuments: [],
    onDidSaveTextDocument: saves.event,
    onDidCreateFiles: never,
    onDidDeleteFiles: never,
    onDidRenameFiles: never,
    onDidChangeConfiguration: never,
  });
  const tools = { lessonMode: { onDidChange: never }, cluster: { own: { onDidChange: never } } };
  const run = vi.fn();
  const onSave = new RunOnSave(tools as never, { root }, run);
  onTestFinished(() => onSave.dispose());
  const endRun = (start: string, inputs: readonly string[], name = 'web') =>
    onSave.endRun(
      { root, start },
      {
        outcome: { type: 'ready', hasChanged: true, addresses: [] },
        inputs,
        workloads: [{ kind: 'Deployment', name, namespace: 'default' }],
      },
    );
  return { run, item, endRun, save: (fsPath: string) => saves.fire({ uri: { fsPath } }) };
}

it.each([
  ['behind a link', 'real/api', 'link/api/app.js'],
  ['that an input links to', 'link/api', 'real/api/app.js'],
  ['in a folder whose Hangul is decomposed', '가게', `${'가게'.normalize('NFD')}/app.js`],
])('runs after the save of a file %s', async (_, input, saved) => {
  const root = temporaryFolder();
  mkdirSync(path.join(root, 'real/api'), { recursive: true });
  symlinkSync(path.join(root, 'real'), path.join(root, 'link'), 'junction');
  const { run, endRun, save } = startRunOnSave(root);
  endRun('a', [path.join(root, input)]);
  save(path.join(root, saved));
  await expect.poll(() => run.mock.calls).toEqual([[{ root, start: 'a' }]]);
});

it('says when it moves to another app, and names the app in the status bar', () => {
  const { item, endRun } = startRunOnSave(temporaryFolder());
  endRun('shop/Dockerfile', [], 'shop');
  endRun('shop/k8s', [], 'shop');
  expect(showInformation).not.toHaveBeenCalled();

  endRun('blog/k8s', [], 'blog');
  expect(showInformation).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/blog.*shop/));
  expect(item.tooltip).toContain('blog');
});
