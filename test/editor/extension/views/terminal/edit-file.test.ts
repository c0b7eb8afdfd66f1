// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { isAbandoned, openForEditing } from '../../../../../src/editor/extension/views/terminal/edit-file.ts';

const editor = vi.hoisted(() => ({
  document: { isDirty: true, isClosed: false },
  changeDocument: (): void => undefined,
  createdAtMs: 0,
  isDeleted: false,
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
    Uri: { file: () => 'the file', joinPath: () => 'the folder' },
    ProgressLocation: {},
    workspace: {
      fs: { stat: async () => (editor.isDeleted ? Promise.reject(new Error('gone')) : { ctime: editor.createdAtMs }) },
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

it('calls a file abandoned if it is older than the window, and no command waits for it', async () => {
  const uri = 'the file' as never;
  expect(await isAbandoned(uri)).toBe(true);

  editor.closeTab = undefined as typeof editor.closeTab;
  const editing = openForEditing(import.meta.filename, true);
  await expect.poll(() => editor.closeTab).toBeDefined();
  expect(await isAbandoned(uri)).toBe(false);
  editor.closeTab?.();
  await editing;
  expect(await isAbandoned(uri)).toBe(true);

  editor.createdAtMs = Date.now(); // as with KUBE_EDITOR='code --wait'
  expect(await isAbandoned(uri)).toBe(false);
});

it('does not call a file abandoned that kubectl has read and deleted right after its save', async () => {
  const uri = 'the file' as never;
  editor.isDeleted = true;
  expect([await isAbandoned(uri, { isJustSaved: true }), await isAbandoned(uri)]).toEqual([false, true]);
});
