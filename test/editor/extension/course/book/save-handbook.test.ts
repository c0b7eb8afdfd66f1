// @module-tag mocks-vscode
import { EventEmitter } from 'node:events';
import { beforeEach, expect, it, vi } from 'vitest';
import type { Uri } from 'vscode';
import { saveHandbookFile } from '../../../../../src/editor/extension/course/book/save-handbook.ts';
import { openSavedFile } from '../../../../../src/editor/extension/ui/open-saved-file.ts';

const { window, env, spawn } = vi.hoisted(() => ({
  spawn: vi.fn(),
  window: { showSaveDialog: vi.fn(), showInformationMessage: vi.fn() },
  env: { remoteName: undefined as string | undefined, openExternal: vi.fn() },
}));
vi.mock('node:child_process', () => ({ spawn }));
vi.mock('vscode', () => ({ window, env, Uri: { joinPath: vi.fn() }, workspace: { fs: { writeFile: vi.fn() } } }));
vi.mock('../../../../../src/editor/extension/course/book/read-view.ts', () => ({}));
vi.mock('../../../../../src/editor/extension/ui/save-as.ts', () => ({ usualFolder: vi.fn() }));
vi.mock('../../../../../src/editor/extension/ui/l10n.ts', () => ({
  currentLanguage: () => ({ language: 'en' }),
  t: (text: string, value: string) => text.replace('{0}', value),
}));

beforeEach(() => void vi.resetAllMocks());

it.each([
  [undefined, ['Open in Browser']],
  ['ssh-remote', []],
])('tells the path of the handbook, and with the remote %s offers %j', async (remoteName, buttons) => {
  env.remoteName = remoteName;
  window.showSaveDialog.mockResolvedValue({ scheme: 'file', fsPath: '/study/book.html' });
  window.showInformationMessage.mockResolvedValue(buttons[0]);
  await saveHandbookFile('');
  expect(window.showSaveDialog.mock.lastCall?.[0].title).toBe('Save the course as a handbook');
  expect(window.showInformationMessage).toHaveBeenCalledWith('Saved: /study/book.html', ...buttons);
  expect(env.openExternal).toHaveBeenCalledTimes(buttons.length);
});

it.each([
  ['win32', 'c:\\Users\\김철수\\a,b&%OS%.html', [['"c:\\Users\\김철수\\a,b&%OS%.html"']]],
  ['win32', 'c:\\Users\\kim\\book.html', []],
  ['darwin', '/Users/김철수/book.html', []],
] as const)('on %s, opens %s with these calls of Explorer: %j', async (platform, fsPath, calls) => {
  const child = new EventEmitter();
  spawn.mockReturnValue(child);
  const opened = openSavedFile({ scheme: 'file', fsPath } as Uri, platform);
  child.emit('spawn');
  await opened;
  const options = { windowsVerbatimArguments: true, stdio: 'ignore' };
  expect(spawn.mock.calls).toEqual(calls.map((args) => [expect.stringMatching(/\\explorer\.exe$/), args, options]));
  expect(env.openExternal).toHaveBeenCalledTimes(1 - calls.length);
});

it('says nothing if the dialog is cancelled', async () => {
  await saveHandbookFile('');
  expect(window.showInformationMessage).not.toHaveBeenCalled();
});
