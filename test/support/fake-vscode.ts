import { readFile } from 'node:fs/promises';
import { relative, sep } from 'node:path';
import { Emitter, fillPlaceholders } from '../../src/base/index.ts';

/** What the fake window has and shows. Tests set and read it. */
export const screen = {
  settings: new Map<string, unknown>(),
  files: new Map<string, string>(),
  /** The labels that the user picks, in order. Without one, the user presses Escape. */
  picks: [] as string[],
  lists: [] as string[][],
  messages: [] as string[],
  page: { html: '' },
  terminal: '',
  type: (_keys: string): void => undefined,
  cancelProgress: (): void => undefined,
  openedUrls: [] as string[],
  /** In a remote window: the remote port that each port of the user's computer leads to. */
  tunnels: new Map<number, number>(),
};

export class Uri {
  readonly scheme: string;
  readonly path: string;
  readonly fsPath: string;
  constructor(text: string) {
    [this.scheme = '', this.fsPath = ''] = text.split(/:(.*)/s);
    this.path = this.fsPath.replaceAll(sep, '/');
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
export class ThemeIcon {}
export class TabInputWebview {}
export class TabInputTerminal {}
export class CancellationError extends Error {}
export const EventEmitter = Emitter;
export const [ProgressLocation, ViewColumn, FileType, StatusBarAlignment] = [{}, {}, {}, {}];
const listen = () => ({ dispose: () => undefined });
export const Disposable = { from: listen };
export const env = {
  language: 'en',
  remoteName: undefined as string | undefined,
  asExternalUri,
  openExternal: (uri: Uri) => screen.openedUrls.push(asExternalUri(uri).toString()),
};

/** A remote window forwards a port of localhost. Here the user's computer has that port taken, and uses the next. */
function asExternalUri(uri: Uri): Uri {
  const url = new URL(uri.toString());
  if (env.remoteName === undefined || !['localhost', '127.0.0.1'].includes(url.hostname)) return uri;
  const port = Number(url.port);
  screen.tunnels.set(port + 1, port);
  return Uri.parse(Object.assign(url, { hostname: 'localhost', port: String(port + 1) }).href);
}
export const commands = { executeCommand: async () => undefined };
export const l10n = { t: (text: string, ...values: string[]) => fillPlaceholders(text, values) };

const notify = async (message: string) => void screen.messages.push(message);
export const window = {
  visibleTextEditors: [],
  tabGroups: { all: [], activeTabGroup: {} },
  withProgress: (_: unknown, run: (progress: object, token: object) => unknown) =>
    run(
      { report: () => undefined },
      { onCancellationRequested: (cancel: () => void) => (screen.cancelProgress = cancel) },
    ),
  createStatusBarItem: () => ({ show: () => undefined, dispose: () => undefined }),
  createTerminal({ pty }: import('vscode').ExtensionTerminalOptions) {
    screen.terminal = '';
    screen.type = (keys) => pty.handleInput?.(keys);
    pty.onDidWrite((text) => (screen.terminal += text));
    queueMicrotask(() => pty.open(undefined));
    return { show: () => undefined, dispose: () => pty.close() };
  },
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
  getConfiguration: () => screen.settings,
  isTrusted: true,
  textDocuments: [],
  /** Their files are on the disk. */
  workspaceFolders: [] as { uri: Pick<Uri, 'fsPath'> }[],
  asRelativePath: ({ fsPath }: Uri): string =>
    relative(workspace.workspaceFolders[0]?.uri.fsPath ?? '/', fsPath).replaceAll(sep, '/'),
  getWorkspaceFolder: () => undefined,
  findFiles: async () => [...screen.files.keys()].map(Uri.file),
  createFileSystemWatcher: () => ({ onDidChange: listen, onDidCreate: listen, onDidDelete: listen }),
  onDidSaveTextDocument: listen,
  onDidGrantWorkspaceTrust: listen,
  onDidChangeWorkspaceFolders: listen,
  fs: {
    stat: async () => ({ size: 0 }),
    readFile: async ({ path }: Uri) =>
      screen.files.has(path) ? Buffer.from(screen.files.get(path) ?? '') : readFile(path),
  },
};
