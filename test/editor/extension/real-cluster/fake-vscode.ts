import { fillPlaceholders } from '../../../../src/base/index.ts';

/** What the fake window has and shows. Tests set and read it. */
export const screen = {
  files: new Map<string, string>(),
  /** The labels that the user picks, in order. Without one, the user presses Escape. */
  picks: [] as string[],
  lists: [] as string[][],
  messages: [] as string[],
  page: { html: '' },
};

export class Uri {
  readonly scheme: string;
  readonly path: string;
  constructor(text: string) {
    [this.scheme = '', this.path = ''] = text.split(':');
  }
  static parse = (text: string) => new Uri(text);
  static file = (path: string) => new Uri(`file:${path}`);
  static from = ({ scheme, path }: Uri) => new Uri(`${scheme}:${path}`);
  toString = () => `${this.scheme}:${this.path}`;
}
export class Range {
  readonly line: number;
  constructor(line: number) {
    this.line = line;
  }
}
export class CodeLens {
  readonly range: Range;
  constructor(range: Range) {
    this.range = range;
  }
}
export class TabInputWebview {}
export class TabInputTerminal {}
export class CancellationError extends Error {}
export const [ProgressLocation, ViewColumn, FileType] = [{}, {}, {}];
export const commands = { executeCommand: async () => undefined };
export const l10n = { t: (text: string, ...values: string[]) => fillPlaceholders(text, values) };

const notify = async (message: string) => void screen.messages.push(message);
export const window = {
  visibleTextEditors: [],
  tabGroups: { all: [], activeTabGroup: {} },
  withProgress: (_: unknown, run: () => unknown) => run(),
  setStatusBarMessage: () => undefined,
  showInformationMessage: notify,
  showWarningMessage: notify,
  showErrorMessage: notify,
  async showQuickPick(items: readonly { label: string }[]) {
    screen.lists.push(items.map(({ label }) => label));
    const wanted = screen.picks.shift();
    return items.find(({ label }) => label === wanted);
  },
  createWebviewPanel() {
    let onDispose = () => {};
    return {
      webview: screen.page,
      reveal: () => undefined,
      onDidDispose: (listener: () => void) => (onDispose = listener),
      dispose() {
        screen.page.html = '';
        onDispose();
      },
    };
  },
};
export const workspace = {
  getConfiguration: () => new Map(),
  isTrusted: true,
  textDocuments: [],
  asRelativePath: ({ path }: Uri) => path.slice(1),
  findFiles: async () => [...screen.files.keys()].map(Uri.file),
  fs: {
    stat: async () => ({ size: 0 }),
    readFile: async ({ path }: Uri) => Buffer.from(screen.files.get(path) ?? ''),
  },
};
