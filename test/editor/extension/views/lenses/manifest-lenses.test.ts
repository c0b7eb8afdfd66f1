// @module-tag mocks-vscode
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import * as vscode from 'vscode';
import { resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { Emitter } from '../../../../../src/base/index.ts';
import { createManifestLenses } from '../../../../../src/editor/extension/views/lenses/manifest-lenses.ts';

const listen = vi.hoisted(() => () => ({ dispose: () => undefined }));
vi.mock('vscode', async () => ({
  EventEmitter: (await import('../../../../../src/base/index.ts')).Emitter,
  CodeLens: class {},
  Range: class {},
  l10n: { t: (text: string) => text },
  StatusBarAlignment: {},
  languages: { registerCodeLensProvider: vi.fn(listen), onDidChangeDiagnostics: listen },
  window: {
    visibleTextEditors: [
      {
        document: {
          uri: { path: '/web.yaml', toString: () => 'file:///web.yaml' },
          languageId: 'yaml',
          getText: () => 'kind: ConfigMap',
        },
        visibleRanges: [],
      },
    ],
    createStatusBarItem: () => ({ ...listen(), hide: () => undefined }),
    onDidChangeActiveTextEditor: vi.fn(listen),
    onDidChangeTextEditorVisibleRanges: listen,
  },
  workspace: {
    onDidChangeTextDocument: () => ({ dispose() {} }),
    onDidCloseTextDocument: listen,
    onDidSaveTextDocument: listen,
    textDocuments: [],
  },
}));
vi.mock('../../../../../src/editor/extension/settings.ts', () => ({ readSettings: () => ({}) }));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** An editor with the manifest of a ConfigMap, which has just been applied. */
async function applied(token = {}, isDrawn = true) {
  let object: object | undefined;
  const changes = new Emitter<void>();
  const session = {
    credentials: { namespace: 'default' },
    discovery: { ofKind: () => ({ ...resourceRefs.ConfigMap, verbs: new Set(['watch']) }) },
    objects: { informer: () => ({ hasSynced: true, lister: { get: () => object } }), onDidChange: changes.event },
  };
  const never = new Emitter<void>().event;
  const manifest = { index: 0, header: { name: 'web' }, titleRange: { start: {}, end: {} } };
  const lenses = createManifestLenses({
    chosen: { session, onDidChange: never },
    language: { headers: async () => [manifest], onDidCheck: never },
    reasons: { of: () => undefined, onDidChange: never },
    targets: { of: async () => ({ type: 'plain' }), onDidChange: never },
    shownTask: { onDidChange: never },
    lessonMode: { onDidChange: never },
  } as never);
  onTestFinished(() => lenses.dispose());
  const provider = vi.mocked(vscode.languages.registerCodeLensProvider).mock.lastCall![1];
  const draw = () => provider.provideCodeLenses(vscode.window.visibleTextEditors[0]!.document, token as never);
  if (isDrawn) await draw();
  const asked = vi.fn();
  provider.onDidChangeCodeLenses?.(asked);
  object = { metadata: { name: 'web' } };
  changes.fire();
  return { asked, draw, change: () => changes.fire() };
}

it('asks for new lenses again until VS Code has drawn them, since it forgets when the editor loses the focus', async () => {
  const { asked, draw } = await applied();
  await vi.advanceTimersByTimeAsync(1000);
  expect(asked).toHaveBeenCalledTimes(2);
  await draw();
  await vi.advanceTimersByTimeAsync(5000);
  expect(asked).toHaveBeenCalledTimes(2);
});

it('asks again if VS Code has cancelled its first request', async () => {
  const { asked } = await applied({ isCancellationRequested: true });
  expect(asked).toHaveBeenCalledTimes(1);
});

it('asks once for a file that lost the focus before the first request', async () => {
  const listeners = vi.mocked(vscode.window.onDidChangeActiveTextEditor).mockClear();
  const { asked } = await applied({}, false);
  for (const [listener] of listeners.mock.calls) listener(undefined);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(asked).toHaveBeenCalledTimes(1);
});

it('does not ask again at each change of the cluster, since VS Code would begin to wait anew each time', async () => {
  const { asked, change } = await applied();
  for (let count = 0; count < 5; count++) change();
  expect(asked).toHaveBeenCalledTimes(1);
});

it('asks later each time, since VS Code waits longer than a second on a slow machine', async () => {
  const { asked } = await applied();
  await vi.advanceTimersByTimeAsync(14_000);
  expect(asked).toHaveBeenCalledTimes(4); // at once, and after 1, 3 and 7 seconds
});
