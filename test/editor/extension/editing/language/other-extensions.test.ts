// @module-tag mocks-vscode
import { expect, it, onTestFinished, vi } from 'vitest';
import { offerLessHelp } from '../../../../../src/editor/extension/editing/language/other-extensions.ts';

const vscode = vi.hoisted(() => {
  const listen = () => ({ dispose: () => undefined });
  const document = { languageId: 'yaml', getText: () => 'apiVersion: v1\nkind: Pod\n' };
  return {
    installed: new Map(),
    env: {},
    l10n: { t: (text: string, name: string) => text.replace('{0}', name) },
    extensions: { getExtension: (id: string) => vscode.installed.get(id), onDidChange: listen },
    window: {
      visibleTextEditors: [{ document }],
      onDidChangeVisibleTextEditors: listen,
      showInformationMessage: vi.fn(),
    },
    workspace: { getConfiguration: () => new Map(), onDidChangeTextDocument: listen },
  };
});
vi.mock('vscode', () => vscode);

it('offers less help only beside another YAML extension, and only in one window', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const stored = new Map();
  const state = {
    keys: () => [],
    get: (key: string) => stored.get(key),
    update: async (key: string, value: unknown) => void stored.set(key, value),
  };
  const offersAfterNewWindow = async () => {
    const offer = offerLessHelp(state);
    await vi.runAllTimersAsync();
    offer.dispose();
    return vscode.window.showInformationMessage.mock.calls.map(([message]) => message);
  };

  expect(await offersAfterNewWindow()).toEqual([]);
  vscode.installed.set('redhat.vscode-yaml', { isActive: true });
  expect(await offersAfterNewWindow()).toEqual([expect.stringContaining('YAML (Red Hat)')]);
  expect(await offersAfterNewWindow()).toHaveLength(1);
});
