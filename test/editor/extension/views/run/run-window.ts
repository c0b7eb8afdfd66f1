/** A fake window for Run in the Lab. A test mocks `vscode` with `fakeVsCode`. */
import { Emitter } from '../../../../../src/base/index.ts';
import * as fake from '../../../../support/fake-vscode.ts';

type Item = { readonly label: string };

/** What the window shows besides `screen`, and what the user does in it. */
export const newShown = () => ({
  /** Notifications with their buttons. `click` presses one. */
  toasts: [] as { text: string; buttons: string[]; click(button: string): void }[],
  /** How many of them, from the first on, are hidden. */
  hiddenToastCount: 0,
  progress: [] as string[],
  marks: [] as string[],
  opened: [] as string[],
  terminalCount: 0,
  terminalShows: [] as boolean[],
  closeTerminal: (): void => undefined,
  status: undefined as { text: string } | undefined,
  /** Called with each list of sources. */
  inList: (list: FakeList): void => list.accept(),
});

export const shown = newShown();
export const edits = {
  saved: new Emitter<{ uri: fake.Uri }>(),
  created: new Emitter<{ files: fake.Uri[] }>(),
  deleted: new Emitter<{ files: fake.Uri[] }>(),
  renamed: new Emitter<{ files: { oldUri: fake.Uri; newUri: fake.Uri }[] }>(),
};

export class FakeList {
  items: (Item & { detail: string })[] = [];
  selectedItems: Item[] = [];
  activeItems: Item[] = [];
  private readonly accepted = new Emitter<void>();
  private readonly pressed = new Emitter<{ item: Item | undefined }>();
  private readonly hidden = new Emitter<void>();
  readonly onDidAccept = this.accepted.event;
  readonly onDidTriggerItemButton = this.pressed.event;
  readonly onDidHide = this.hidden.event;
  readonly show = () => shown.inList(this);
  readonly dispose = () => undefined;
  readonly accept = () => this.accepted.fire();
  readonly escape = () => this.hidden.fire();
  readonly pressGear = (label: string) => this.pressed.fire({ item: this.items.find((item) => item.label === label) });
  check(...labels: string[]): void {
    this.selectedItems = this.items.filter(({ label }) => labels.includes(label));
  }
}

class Range {
  readonly start: { readonly line: number };
  constructor(start: number | { line: number }) {
    this.start = typeof start === 'number' ? { line: start } : start;
  }
}

class Diagnostic {
  readonly text: string;
  constructor({ start }: Range, message: string) {
    this.text = `${start.line + 1}: ${message}`;
  }
}

const toast = (text: string, ...buttons: string[]) =>
  new Promise((click) => shown.toasts.push({ text, buttons, click }));
const never = new Emitter<void>().event;

export const fakeVsCode = {
  ...fake,
  Range,
  Diagnostic,
  DiagnosticSeverity: {},
  ThemeColor: class {},
  commands: {
    async executeCommand(command: string) {
      if (command === 'notifications.hideToasts') shown.hiddenToastCount = shown.toasts.length;
    },
  },
  languages: {
    createDiagnosticCollection() {
      const own: string[] = [];
      return {
        set(uri: fake.Uri, marks: Diagnostic[]) {
          const added = marks.map(({ text }) => `${fake.workspace.asRelativePath(uri)}:${text}`);
          own.push(...added);
          shown.marks.push(...added);
        },
        clear() {
          for (const mark of own.splice(0)) shown.marks.splice(shown.marks.indexOf(mark), 1);
        },
        dispose: () => undefined,
      };
    },
  },
  window: {
    ...fake.window,
    showInformationMessage: toast,
    showErrorMessage: toast,
    createQuickPick: () => new FakeList(),
    withProgress(options: { title: string }, run: (progress: object, token: object) => unknown) {
      shown.progress.push(options.title);
      return fake.window.withProgress(options, (_, token) =>
        run({ report: ({ message }: { message: string }) => shown.progress.push(message) }, token),
      );
    },
    async showTextDocument(uri: fake.Uri, { selection }: { selection: Range }) {
      shown.opened.push(`${fake.workspace.asRelativePath(uri)}:${selection.start.line + 1}`);
    },
    createTerminal(options: import('vscode').ExtensionTerminalOptions) {
      const terminal = fake.window.createTerminal(options);
      shown.terminalCount++;
      shown.closeTerminal = terminal.dispose;
      return { ...terminal, show: (preserveFocus: boolean) => shown.terminalShows.push(preserveFocus) };
    },
    createStatusBarItem() {
      const item = { text: '', show: () => (shown.status = item), dispose: () => (shown.status = undefined) };
      return item;
    },
  },
  workspace: Object.assign(fake.workspace, {
    getWorkspaceFolder: ({ fsPath }: fake.Uri) =>
      fake.workspace.workspaceFolders.find(({ uri }) => fsPath.startsWith(uri.fsPath)),
    onDidSaveTextDocument: edits.saved.event,
    onDidCreateFiles: edits.created.event,
    onDidDeleteFiles: edits.deleted.event,
    onDidRenameFiles: edits.renamed.event,
    onDidChangeConfiguration: never,
  }),
};
