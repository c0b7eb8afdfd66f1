// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import type { Connection } from 'vscode-languageserver/node';
import { createStructureProviders } from '../../../../../src/editor/extension/editing/language/structure-providers.ts';
import type { ManifestFilesParams } from '../../../../../src/editor/language/index.ts';
import { serveStructure } from '../../../../../src/editor/language/serve-structure.ts';
import { createTextFile, type TextFile } from '../../../../../src/editor/language/text-file.ts';
import { inEditor } from '../../../language/editor.ts';

const host = vi.hoisted(() => ({
  registered: [] as string[],
  editorHelp: true,
  settingChanged: (): void => {},
  settings: {} as Record<string, unknown>,
  hasRedHat: false,
  willSave: (_: unknown): void => {},
}));

vi.mock('vscode', () => {
  const register = (what: string) => (selector: { readonly scheme: string; readonly pattern: string }) => {
    const name = `${what} ${selector.scheme} ${selector.pattern}`;
    host.registered.push(name);
    return { dispose: () => host.registered.splice(host.registered.indexOf(name), 1) };
  };
  return {
    Uri: {
      parse: (uri: string) => ({ scheme: uri.split(':')[0], fsPath: new URL(uri).pathname, toString: () => uri }),
    },
    TextDocumentSaveReason: { AfterDelay: 2 },
    commands: { executeCommand: async () => ['edit of another formatter'] },
    extensions: { getExtension: () => (host.hasRedHat ? {} : undefined), onDidChange: () => ({ dispose() {} }) },
    window: { visibleTextEditors: [] },
    workspace: {
      getConfiguration: () => ({ get: (name: string) => host.settings[name] }),
      onDidChangeConfiguration: () => ({ dispose() {} }),
      onWillSaveTextDocument(listener: typeof host.willSave) {
        host.willSave = listener;
        return { dispose() {} };
      },
    },
    languages: {
      registerDocumentSymbolProvider: register('outline'),
      registerDocumentFormattingEditProvider: register('format'),
    },
  };
});
vi.mock('../../../../../src/editor/extension/settings.ts', () => ({
  readSettings: () => host,
  onSettingChange: (_: string, listener: () => void) => {
    host.settingChanged = listener;
    return { dispose() {} };
  },
}));

it('is a formatter and outline provider only for files with a manifest, while editorHelp is on', () => {
  const providers = createStructureProviders(vi.fn());
  const { workspace } = inEditor('');
  const files = new Map<string, TextFile>();
  const connection = {
    onRequest() {},
    sendNotification: (_: string, params: ManifestFilesParams) => providers.setFiles(params),
  };
  const announce = serveStructure(connection as unknown as Connection, files, workspace.hasManifest);
  const write = (uri: string, text: string): readonly string[] => {
    files.set(uri, createTextFile(text));
    workspace.setText(uri, text);
    announce();
    return host.registered;
  };
  const pod = 'apiVersion: v1\nkind: Pod\n';
  expect(write('file:///compose.yaml', 'services: {}\n')).toEqual([]);
  expect(write('untitled:1', pod)).toEqual(['outline untitled 1', 'format untitled 1']);
  expect(write('untitled:1', 'on: push\n')).toEqual([]);
  const both = ['outline file /?a?/pod.yaml', 'format file /?a?/pod.yaml'];
  expect(write('file:///[a]/pod.yaml', pod)).toEqual(both);
  for (const isOn of [false, true]) {
    host.editorHelp = isOn;
    host.settingChanged();
    expect(host.registered).toEqual(isOn ? both : []);
  }
  providers.dispose();
  expect(host.registered).toEqual([]);
});

const onSave = { 'editor.formatOnSave': true, 'editor.formatOnSaveMode': 'file' };

it.each([
  ['gives way to Red Hat’s', { hasRedHat: true }, false, 0],
  ['stays if Red Hat’s is off', { hasRedHat: true, settings: { 'yaml.format.enable': false } }, true, 0],
  [
    'stays beside a default one',
    { hasRedHat: true, settings: { ...onSave, 'editor.defaultFormatter': 'a.b' } },
    true,
    0,
  ],
  ['gives way to an unknown one, which formats that save', { settings: onSave }, false, 1],
  ['leaves unmodified lines alone', { settings: { ...onSave, 'editor.formatOnSaveMode': 'modifications' } }, false, 0],
  ['asks no other at an auto-save', { settings: onSave, reason: 2 }, true, 0],
  ['asks no other without format-on-save', {}, true, 0],
])('our formatter %s', async (_, given, isRegistered, editCount) => {
  const { reason } = Object.assign(host, { hasRedHat: false, settings: {}, reason: 1 }, given);
  const providers = createStructureProviders(vi.fn());
  providers.setFiles({ uris: ['file:///a'] });
  const waitUntil = vi.fn();
  host.willSave({ document: { uri: 'file:///a' }, reason, waitUntil });
  const edits = (await waitUntil.mock.lastCall?.[0]) ?? [];
  const result = [host.registered.includes('format file /a'), edits.length];
  providers.dispose();
  expect(result).toEqual([isRegistered, editCount]);
});
