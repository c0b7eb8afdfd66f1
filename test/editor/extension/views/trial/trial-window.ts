/** A fake window with a panel and editable files, for Run a Trial. A test mocks `vscode` with `fakeVsCode`. */
import { Emitter } from '../../../../../src/base/index.ts';
import type { TrialHostMessage, TrialPanelMessage } from '../../../../../src/editor/protocol/index.ts';
import type { Uri } from '../../../../support/fake-vscode.ts';
import { fakeVsCode as runWindow } from '../run/run-window.ts';

interface Position {
  readonly line: number;
  readonly character: number;
}

/** The text of each file by its path: in the editor, and on the disk. */
export const files = { open: new Map<string, string>(), saved: new Map<string, string>() };
export const panels: ReturnType<typeof createPanel>[] = [];
/** The labels that the user checks in each list. */
export const checks: string[][] = [];

function createPanel() {
  const [received, closed] = [new Emitter<TrialPanelMessage>(), new Emitter<void>()];
  const posted: TrialHostMessage[] = [];
  return {
    title: '',
    active: true,
    posted,
    click: (message: TrialPanelMessage) => received.fire(message),
    webview: {
      asWebviewUri: String,
      onDidReceiveMessage: received.event,
      postMessage: (message: TrialHostMessage) => posted.push(message),
    },
    onDidChangeViewState: new Emitter<void>().event,
    onDidDispose: closed.event,
    reveal: () => undefined,
    dispose: () => closed.fire(),
  };
}

class Range {
  readonly start: Position;
  readonly end: Position;
  constructor(...parts: [Position, Position] | [number, number, number, number]) {
    const at = (line: number, character: number) => ({ line, character });
    [this.start, this.end] = parts.length === 2 ? parts : [at(parts[0], parts[1]), at(parts[2], parts[3])];
  }
}

const offsetIn = (text: string, { line, character }: Position): number =>
  text.split('\n', line).reduce((sum, each) => sum + each.length + 1, character);

class WorkspaceEdit {
  apply = (): unknown => undefined;
  replace({ fsPath }: Uri, { start, end }: Range, newText: string): void {
    const text = files.open.get(fsPath) ?? '';
    this.apply = () =>
      files.open.set(fsPath, text.slice(0, offsetIn(text, start)) + newText + text.slice(offsetIn(text, end)));
  }
}

export const fakeVsCode = {
  ...runWindow,
  Range,
  WorkspaceEdit,
  Uri: Object.assign(runWindow.Uri, { joinPath: () => '' }),
  window: {
    ...runWindow.window,
    createWebviewPanel: () => panels[panels.push(createPanel()) - 1],
    showTextDocument: async () => undefined,
    async showQuickPick(items: readonly { label: string }[]) {
      const checked = checks.shift();
      return checked && items.filter(({ label }) => checked.includes(label));
    },
  },
  workspace: Object.assign(runWindow.workspace, {
    applyEdit: async (edit: WorkspaceEdit) => edit.apply(),
    async openTextDocument(uri: Uri) {
      const getText = () => files.open.get(uri.fsPath) ?? '';
      if (!files.open.has(uri.fsPath)) throw new Error('no such file');
      const save = async () => files.saved.set(uri.fsPath, getText());
      return { uri, encoding: 'utf8', getText, save, offsetAt: () => 0, positionAt: () => ({}) };
    },
  }),
};
