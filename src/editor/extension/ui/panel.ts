import { randomBytes } from 'node:crypto';
import * as vscode from 'vscode';
import { DisposableStore, escapeHtml } from '../../../base/index.ts';
import { ProtocolError } from '../../../formats/messages/index.ts';
import { runtime } from '../runtime/runtime.ts';
import { tabsOfPanel } from './editor-column.ts';
import { currentLanguage } from './l10n.ts';

/** A panel's folder in webview/. Its script and its view type have this name too. */
type PanelName = 'course' | 'dashboard' | 'graph' | 'lesson' | 'logs' | 'preview' | 'read' | 'trial' | 'welcome';

const neverRestored: readonly PanelName[] = ['logs', 'preview', 'trial'];

/** A page that is covered at once may never load. */
const loadMsMax = 3000;
/** A page may send a request without having the focus. */
const activationMsMax = 2000;
/** How long a visible page may stay blank before each new attempt to load it. */
const retryDelaysMs: readonly number[] = [30_000, 60_000, 120_000];

/** What every panel needs. */
export interface PanelTools {
  readonly context: vscode.ExtensionContext;
  readonly log: vscode.LogOutputChannel;
}

/**
 * Opens a panel that has no page yet. It replaces a tab of its kind from before a reload: VS Code restores the panel of
 * a hidden tab only when the user shows it.
 */
export function createPanel(
  { context }: PanelTools,
  name: PanelName,
  title: string,
  viewColumn: vscode.ViewColumn,
  preserveFocus = false,
): vscode.WebviewPanel {
  const options = {
    ...webviewOptions(context),
    retainContextWhenHidden: name !== 'welcome',
    enableFindWidget: name === 'read',
  };
  const stale = neverRestored.includes(name) ? [] : tabsOfPanel(name);
  const panel = vscode.window.createWebviewPanel(`drydock.${name}`, title, { viewColumn, preserveFocus }, options);
  if (stale.length > 0) void vscode.window.tabGroups.close(stale, true);
  return panel;
}

/** Prepares a panel that VS Code has kept during a reload. */
export function restorePanel({ context }: PanelTools, panel: vscode.WebviewPanel): vscode.WebviewPanel {
  panel.webview.options = webviewOptions(context);
  return panel;
}

/** Brings a panel to the front, unless it would cover this column. The focus stays. */
export function uncoverPanel(panel: vscode.WebviewPanel | undefined, besides: vscode.ViewColumn | undefined): void {
  if (panel?.visible === false && panel.viewColumn !== besides) panel.reveal(undefined, true);
}

/** Resolves at the first message of a new panel's page, when the panel is closed, or after three seconds. */
export function untilLoaded(panel: vscode.WebviewPanel): Promise<void> {
  return untilEvent(panel, panel.webview.onDidReceiveMessage, loadMsMax);
}

/**
 * Resolves when VS Code has heard of a click in the page, for which it polls every 250 ms. If it hears only after an
 * editor has opened, the editor keeps the focus but the panel is active, and Ctrl+S saves nothing.
 */
export async function untilActive(panel: vscode.WebviewPanel): Promise<void> {
  if (!panel.active) await untilEvent(panel, panel.onDidChangeViewState, activationMsMax);
}

function untilEvent(panel: vscode.WebviewPanel, event: vscode.Event<unknown>, waitMsMax: number): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      for (const listener of listeners) listener.dispose();
      resolve();
    };
    const timer = setTimeout(end, waitMsMax);
    const listeners = [event(end), panel.onDidDispose(end)];
  });
}

/** The page in a panel, and the channel to it. */
export interface Page<Out> {
  readonly panel: vscode.WebviewPanel;
  /** Ends when the panel is closed. */
  readonly disposables: DisposableStore;
  /** True from the page's `ready` until the next `load`, or until the panel is closed. */
  readonly isReady: boolean;
  /** Starts the page anew. */
  load(): void;
  /** Does nothing unless the page is ready. */
  post(message: Out): void;
}

type Problem = { readonly type: 'problem'; readonly message: string };

/** A message of a page that needs an answer. */
export type Asked<In> = Exclude<In, Problem>;

/** Listens to a panel. Errors of the page and messages of a wrong form go to the log, and all others to `answer`. */
export function connectPage<In extends { readonly type: string }, Out>(
  { context, log }: PanelTools,
  name: PanelName,
  panel: vscode.WebviewPanel,
  parse: (message: unknown) => In,
  answer: (message: Asked<In>) => unknown,
): Page<Out> {
  const { webview } = panel;
  let retries = 0;
  let retryTimer: NodeJS.Timeout | undefined;
  const scheduleRetry = (): void => {
    clearTimeout(retryTimer);
    if (page.isReady) retries = 0;
    else if (panel.visible && retries < retryDelaysMs.length) retryTimer = setTimeout(retry, retryDelaysMs[retries]);
  };
  const retry = (): void => {
    log.warn(`${name}: the page has not started, and is loaded again`);
    retries++;
    page.load();
  };
  const page = {
    panel,
    disposables: new DisposableStore(),
    isReady: false,
    load() {
      page.isReady = false;
      const script = vscode.Uri.joinPath(context.extensionUri, runtime().panelFolder, `${name}.js`);
      webview.html = htmlOf(webview, script, panel.title);
      scheduleRetry();
    },
    post(message: Out) {
      if (page.isReady) void webview.postMessage(message);
    },
  };
  const receive = (raw: unknown) => {
    try {
      const message = parse(raw);
      if (message.type === 'problem') return log.error(`${name}: ${(message as In & Problem).message}`);
      if (message.type === 'ready') page.isReady = true;
      scheduleRetry();
      answer(message as Asked<In>);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      log.warn(`${name}: ${error.message}`);
    }
  };
  panel.iconPath = vscode.Uri.joinPath(context.extensionUri, 'media', 'panel.svg');
  page.disposables.add(webview.onDidReceiveMessage(receive));
  page.disposables.add(panel.onDidChangeViewState(scheduleRetry));
  panel.onDidDispose(() => {
    clearTimeout(retryTimer);
    page.isReady = false;
    page.disposables.dispose();
  });
  return page;
}

const webviewOptions = ({ extensionUri }: vscode.ExtensionContext): vscode.WebviewOptions => ({
  enableScripts: true,
  localResourceRoots: [
    vscode.Uri.joinPath(extensionUri, runtime().panelFolder),
    vscode.Uri.joinPath(extensionUri, 'media'),
  ],
});

/** Only our own script may run, and nothing else may be loaded. */
function htmlOf(webview: vscode.Webview, script: vscode.Uri, title: string): string {
  const nonce = randomBytes(16).toString('base64');
  const source = webview.asWebviewUri(script).toString();
  const policy = [
    "default-src 'none'",
    `script-src 'nonce-${nonce}'`,
    `style-src ${webview.cspSource} 'nonce-${nonce}'`,
    `font-src ${webview.cspSource}`,
    `img-src ${webview.cspSource} data:`,
  ].join('; ');
  return `<!DOCTYPE html>
<html lang="${currentLanguage().language}">
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)}</title>
</head>
<body>
<script nonce="${nonce}" src="${source}"></script>
</body>
</html>`;
}
