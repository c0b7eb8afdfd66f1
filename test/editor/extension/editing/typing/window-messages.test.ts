// @module-tag mocks-vscode
/** The terminal's echo waits behind every message that a key in the editor sends to the window. */
import { expect, it, onTestFinished, vi } from 'vitest';
import type * as vscode from 'vscode';
import { createEditorHelp } from '../../../../../src/editor/extension/editing/language/editor-help.ts';
import { createApplyProblems } from '../../../../../src/editor/extension/editing/manifests/apply-problems.ts';
import { setFolderNamespace } from '../../../../../src/editor/extension/editing/documents/file-namespace.ts';
import { resetEnter } from '../../../../../src/editor/extension/editing/typing/suggestions.ts';

const fake = vi.hoisted(() => {
  const event = () => vi.fn((_: (event: unknown) => void) => ({ dispose() {} }));
  const collection = { set: vi.fn(), dispose() {} };
  return {
    collection,
    settings: { editorHelp: true },
    Disposable: { from: () => ({ dispose() {} }) },
    extensions: { onDidChange: event(), getExtension: vi.fn<(id: string) => object | undefined>() },
    TabInputText: class {},
    Uri: { file: (file: string) => file },
    commands: { executeCommand: vi.fn(async () => undefined) },
    languages: {
      createDiagnosticCollection: () => collection,
      getDiagnostics: () => [],
      onDidChangeDiagnostics: event(),
    },
    window: {
      onDidChangeTextEditorSelection: event(),
      onDidChangeActiveTextEditor: event(),
      tabGroups: { all: [] as unknown[], onDidChangeTabs: event() },
    },
    workspace: {
      textDocuments: [],
      getConfiguration: () => new Map(),
      onDidChangeConfiguration: event(),
      onDidChangeTextDocument: event(),
      onWillSaveTextDocument: event(),
      createFileSystemWatcher: () => ({ onDidDelete: event(), dispose() {} }),
    },
  };
});
vi.mock('vscode', () => fake);
vi.mock('../../../../../src/editor/extension/settings.ts', () => ({
  readSettings: () => fake.settings,
  onSettingChange: () => ({ dispose() {} }),
}));

const problem = { message: 'wrong' } as vscode.Diagnostic;

it('an edit sends nothing about a file that Apply has no error for', () => {
  createApplyProblems({} as never);
  fake.workspace.onDidChangeTextDocument.mock.lastCall?.[0]({ document: { uri: '/a' }, contentChanges: [{}] });
  expect(fake.collection.set.mock.calls).toEqual([]);
});

it('an empty list of problems is sent only to remove some', () => {
  const { middleware } = createEditorHelp(() => true);
  const show = vi.fn();
  for (const found of [[], [], [problem], [], []]) middleware.handleDiagnostics('/a' as never, found, show);
  expect(show.mock.calls.map(([, shown]) => shown)).toEqual([[problem], []]);
});

it('equal problems are sent again only after an edit, so that a save does not close the menu of fixes', () => {
  const document = { uri: '/a', version: 1 };
  fake.workspace.textDocuments.push(document as never);
  onTestFinished(() => void fake.workspace.textDocuments.pop());
  const { middleware } = createEditorHelp(() => true);
  const versions: number[] = [];
  for (const version of [1, 1, 2, 2]) {
    document.version = version;
    middleware.handleDiagnostics('/a' as never, [{ ...problem }], () => versions.push(version));
  }
  expect(versions).toEqual([1, 2]);
});

it('previews hear of each check, also of one that the window is not told about', () => {
  const { middleware, onDidCheck } = createEditorHelp(() => true);
  const listener = vi.fn();
  onDidCheck(listener);
  middleware.handleDiagnostics('/a' as never, [], vi.fn());
  expect(listener.mock.calls).toEqual([['/a']]);
});

it('keys that come before the window has answered reset Enter once', async () => {
  for (let key = 0; key < 100; key++) resetEnter();
  expect(fake.commands.executeCommand).toHaveBeenCalledTimes(1);
  await new Promise(setImmediate);
  expect(fake.commands.executeCommand).toHaveBeenCalledTimes(2);
});

it('a lesson’s file has problems only while it has a tab', () => {
  setFolderNamespace('/jobs', () => 'jobs');
  const { tabGroups } = fake.window;
  const tabs = [{ input: Object.assign(new fake.TabInputText(), { uri: '/jobs/a' }) }];
  const show = vi.fn();
  createEditorHelp(() => true).middleware.handleDiagnostics('/jobs/a' as never, [problem], show);
  tabGroups.all = [{ tabs }];
  tabGroups.onDidChangeTabs.mock.lastCall?.[0]({ opened: tabs, closed: [] });
  tabGroups.all = [];
  tabGroups.onDidChangeTabs.mock.lastCall?.[0]({ opened: [], closed: tabs });
  expect(show.mock.calls.map(([, shown]) => shown)).toEqual([[problem], []]);
});

it('a save fixes nothing while the problems are not shown', () => {
  const { provideCodeActions } = createEditorHelp(() => true).middleware;
  const [none, onSave] = [{ uri: { path: '/a' } } as never, { only: { value: 'source.fixAll' } } as never];
  expect(provideCodeActions(none, none, onSave, none, () => [])).toEqual([]);
  fake.settings.editorHelp = false;
  onTestFinished(() => void (fake.settings.editorHelp = true));
  expect(provideCodeActions(none, none, onSave, none, () => [])).toBeUndefined();
});

it.each([
  ['none', ['/compose.yaml', '/kustomization.yaml', '/web.yaml']],
  ['ms-azuretools.vscode-containers', ['/kustomization.yaml', '/web.yaml']],
  ['redhat.vscode-yaml', ['/web.yaml']],
])('beside the extension %s, problems are shown for %j', (other, shown) => {
  fake.extensions.getExtension.mockImplementation((id) => (id === other ? {} : undefined));
  const { middleware } = createEditorHelp(() => true);
  const show = vi.fn();
  for (const path of ['/compose.yaml', '/kustomization.yaml', '/web.yaml'])
    middleware.handleDiagnostics({ path, toString: () => path } as never, [problem], show);
  expect(show.mock.calls.map(([uri]) => uri.path)).toEqual(shown);
});

it('beside another extension, a kustomization still shows what is wrong in its rendered objects', () => {
  fake.extensions.getExtension.mockImplementation(() => ({}));
  const [path, note, show] = ['/kustomization.yaml', { ...problem, code: 'input-note' }, vi.fn()];
  createEditorHelp(() => true).middleware.handleDiagnostics(
    { path, toString: () => path } as never,
    [problem, note],
    show,
  );
  expect(show.mock.calls.map(([, shown]) => shown)).toEqual([[note]]);
});
