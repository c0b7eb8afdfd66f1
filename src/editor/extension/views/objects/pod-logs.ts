import * as vscode from 'vscode';
import { type Disposable, DisposableStore, createLogFilter, withoutControls } from '../../../../base/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { type ClusterSession, podPath } from '../../cluster/connection/session.ts';
import { createTerminal } from '../terminal/terminal-dock.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { openWrapped, type Texts } from '../../ui/read-only-texts.ts';
import { LogBatcher } from './log-batcher.ts';
import type { PodContainer } from './pick-pod.ts';

/** A log that is shown as a text keeps so many characters. */
const textLengthMax = 200_000;

/** Text of ours in a terminal. It is dim, so that it looks different from the program's output. */
export const dim = (text: string) => `\u001b[2m${withoutControls(text)}\u001b[0m\r\n`;

/** A terminal stays open when the choice changes, so that of another cluster has its name. */
export const terminalName = ({ other }: ClusterSession, { pod, container }: PodContainer) =>
  `${other === undefined ? '' : `${other.name} · `}${pod.metadata.name}/${container}`;

const labLogs = new WeakSet<vscode.Terminal>();

/** True for a terminal that shows the log of a container in the lab. */
export const isLabLog = (terminal: vscode.Terminal): boolean => labLogs.has(terminal);

/** Shows a container's log and follows it. A terminal needs trust, so in other folders the log is a text. */
export async function openLogs(session: ClusterSession, target: PodContainer, texts: Texts): Promise<void> {
  if (vscode.workspace.isTrusted) await openInTerminal(session, target);
  else await openAsText(session, target, texts);
}

function followLog(
  { transport }: ClusterSession,
  { pod, container }: PodContainer,
  onText: (text: string) => void,
  onEnd: (why: string) => void,
): Disposable {
  const query = new URLSearchParams({ container, tailLines: '1000', follow: 'true' });
  const parts = new DisposableStore();
  const skipNotice = t('(the log is too fast, so some lines are not shown)');
  const batcher = parts.add(
    new LogBatcher(realClock, (text, hasSkipped) => onText(hasSkipped ? `\n${skipNotice}\n${text}` : text)),
  );
  parts.add(
    transport.stream(`${podPath(pod.metadata)}/log?${query.toString()}`, {
      onText: (text) => batcher.add(text),
      onClose(error) {
        batcher.flush();
        onEnd(error === undefined ? t('(the log ends here)') : error.message);
      },
    }),
  );
  return parts;
}

async function openInTerminal(session: ClusterSession, target: PodContainer): Promise<void> {
  const write = new vscode.EventEmitter<string>();
  let stream: Disposable | undefined;
  const terminal = await createTerminal({
    name: t('Logs: {0}', terminalName(session, target)),
    iconPath: new vscode.ThemeIcon('output'),
    pty: {
      onDidWrite: write.event,
      open() {
        const filter = createLogFilter();
        const onText = (text: string) => write.fire(filter(text).replace(/\r?\n/g, '\r\n'));
        stream = followLog(session, target, onText, (why) => write.fire(dim(why)));
      },
      close() {
        stream?.dispose();
        write.dispose();
      },
    },
  });
  if (session.other === undefined) labLogs.add(terminal);
  terminal.show();
}

/** The logs that are open as texts, by their URI. */
const followed = new Map<string, Disposable>();

async function openAsText(session: ClusterSession, target: PodContainer, texts: Texts): Promise<void> {
  let log = '';
  const uri = texts.showLive(
    `${terminalName(session, target)}.log`.replaceAll('/', '\u2215'),
    async () => log,
    session,
  );
  const id = uri.toString();
  const opened = await openWrapped(uri);
  const editor = await vscode.window.showTextDocument(opened, { preview: true, viewColumn: editorColumn() });
  const add = (text: string) => {
    log = (log + text).slice(-textLengthMax);
    texts.refresh(uri);
  };
  const parts = new DisposableStore();
  followed.get(id)?.dispose();
  followed.set(id, parts);
  parts.add(followLog(session, target, add, add));
  let lineCount = 0;
  parts.add(
    vscode.workspace.onDidChangeTextDocument(({ document }) => {
      if (document !== editor.document) return;
      // As in a terminal, new lines come into sight unless the user has scrolled up.
      const shown = vscode.window.visibleTextEditors.find((one) => one.document === document);
      const isAtEnd = (shown?.visibleRanges.at(-1)?.end.line ?? 0) + 2 >= lineCount;
      lineCount = document.lineCount;
      if (isAtEnd) shown?.revealRange(document.lineAt(lineCount - 1).range);
    }),
  );
  parts.add(
    vscode.workspace.onDidCloseTextDocument((document) => {
      if (document !== editor.document) return;
      followed.delete(id);
      parts.dispose();
    }),
  );
}
