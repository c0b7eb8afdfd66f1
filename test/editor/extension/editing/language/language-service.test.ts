// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { createLanguageService } from '../../../../../src/editor/extension/editing/language/language-service.ts';
import { questions } from '../../../../../src/editor/language/index.ts';
import type { ChartSource } from '../../../../../src/formats/messages/index.ts';

const handlers = vi.hoisted(() => new Map<string, (params: object) => Promise<unknown>>());

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));
vi.mock('vscode-languageclient', () => ({ State: {} }));
vi.mock('../../../../../src/editor/extension/editing/language/editor-help.ts', () => ({
  createEditorHelp: () => ({}),
}));
vi.mock('../../../../../src/editor/extension/editing/language/outside-folders.ts', () => ({
  watchOutsideFolders: () => ({}),
}));
vi.mock('../../../../../src/editor/extension/editing/language/structure-providers.ts', () => ({
  createStructureProviders: () => ({}),
}));
vi.mock('../../../../../src/editor/extension/editing/tool-files/tool-documents.ts', () => ({
  onUnwatchedChange: () => ({}),
}));
vi.mock('../../../../../src/editor/extension/runtime/runtime.ts', () => ({
  runtime: () => ({
    fileScheme: 'file',
    /** A server that answers with what it was asked. */
    createLanguageClient: async () => ({
      onRequest: handlers.set.bind(handlers),
      onNotification: () => undefined,
      onDidChangeState: () => undefined,
      isRunning: () => false,
      start: async () => undefined,
      sendRequest: async (_: string, params: object) => params,
    }),
  }),
}));

it.each([
  [undefined, 'team'],
  ['own', 'own'],
])('has a chart with the namespace %s rendered in %s, as Apply does', async (namespace, expected) => {
  const chosen = { session: { credentials: { namespace: 'team' } } };
  const language = createLanguageService('', {} as never, {} as never, chosen as never);
  const source: ChartSource = { type: 'chart', folder: '/shop', release: 'web', valuesFiles: [], namespace };
  language.setTargets(async () => source);
  expect([
    await language.renderSource(source),
    await language.originOf(source, { kind: 'Service', name: 'web' }, []),
    await handlers.get(questions.target)?.({ uri: 'file:/shop/values.yaml' }),
  ]).toMatchObject(Array(3).fill({ source: { namespace: expected } }));
});
