// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import * as vscode from 'vscode';
import { createImageNotes } from '../../../../../src/editor/extension/views/real-cluster/image-notes.ts';

const { listen, set } = vi.hoisted(() => ({ listen: () => ({ dispose() {} }), set: vi.fn() }));

vi.mock('vscode', async () => {
  const fake = await import('../../../../support/fake-vscode.ts');
  const document = { languageId: 'dockerfile', uri: fake.Uri.file('/Dockerfile'), getText: () => 'FROM openjdk' };
  return {
    ...fake,
    Diagnostic: vi.fn(),
    DiagnosticSeverity: {},
    window: { visibleTextEditors: [{ document }], onDidChangeVisibleTextEditors: listen },
    workspace: { ...fake.workspace, onDidChangeTextDocument: listen, onDidChangeConfiguration: listen },
    languages: {
      createDiagnosticCollection: () => ({ set, clear() {}, dispose() {} }),
      registerCodeActionsProvider: vi.fn(listen),
    },
  };
});

it('offers the real cluster in a Dockerfile, which needs no Compose file for it', () => {
  createImageNotes({ onDidChange: listen } as never).dispose();
  expect(set).toHaveBeenCalledOnce();
  expect(vi.mocked(vscode.Diagnostic).mock.lastCall?.[1]).toMatch(/Java.*Run your project on a real cluster/);
  expect(vi.mocked(vscode.languages.registerCodeActionsProvider).mock.lastCall?.[0]).toContain('dockerfile');
});
