// @module-tag mocks-vscode
import { beforeEach, expect, it, vi } from 'vitest';
import { saveHandbookFile } from '../../../src/editor/extension/book/save-handbook.ts';

const { window, env } = vi.hoisted(() => ({
  window: { showSaveDialog: vi.fn(), showInformationMessage: vi.fn() },
  env: { remoteName: undefined as string | undefined, openExternal: vi.fn() },
}));
vi.mock('vscode', () => ({ window, env, Uri: { joinPath: vi.fn() }, workspace: { fs: { writeFile: vi.fn() } } }));
vi.mock('../../../src/editor/extension/book/read-view.ts', () => ({}));
vi.mock('../../../src/editor/extension/lessons/course-progress.ts', () => ({ usualFolder: vi.fn() }));
vi.mock('../../../src/editor/extension/ui/l10n.ts', () => ({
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

it('says nothing if the dialog is cancelled', async () => {
  await saveHandbookFile('');
  expect(window.showInformationMessage).not.toHaveBeenCalled();
});
