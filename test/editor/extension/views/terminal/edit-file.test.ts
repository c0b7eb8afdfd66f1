// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { openForEditing } from '../../../../../src/editor/extension/views/terminal/edit-file.ts';

const editor = vi.hoisted(() => ({
  document: { isDirty: true, isClosed: false },
  changeDocument: (): void => undefined,
  closeTab: undefined as (() => void) | undefined,
}));

vi.mock('../../../../../src/editor/extension/ui/l10n.ts', () => ({ t: String }));
vi.mock('../../../../../src/editor/extension/ui/editor-column.ts', () => ({ columnForText: () => 1 }));
vi.mock('vscode', () => {
  class TabInputText {
    readonly uri = 'the file';
  }
  return {
    TabInputText,
    Uri: { file: () => 'the file' },
    ProgressLocation: {},
    workspace: {
      onDidChangeTextDocument(listener: () => void) {
        editor.changeDocument = listener;
        return { dispose: () => undefined };
      },
      onDidCloseTextDocument: () => ({ dispose: () => undefined }),
    },
    window: {
      withProgress: (_: unknown, work: () => unknown) => work(),
      showTextDocument: async () => editor,
      tabGroups: {
        all: [],
        onDidChangeTabs(listener: (event: unknown) => void) {
          editor.closeTab = () => listener({ closed: [{ input: new TabInputText() }] });
          return { dispose: () => undefined };
        },
      },
    },
  };
});

it('lets kubectl edit read its file only after a save that outlasts the tab', async () => {
  const done = vi.fn();
  const editing = openForEditing(import.meta.filename, true).then(done);
  await expect.poll(() => editor.closeTab).toBeDefined();
  vi.useFakeTimers();
  editor.closeTab?.();
  await vi.advanceTimersByTimeAsync(60_000);
  vi.useRealTimers();
  expect(done).not.toHaveBeenCalled();
  editor.document.isDirty = false;
  editor.changeDocument();
  await editing;
});
