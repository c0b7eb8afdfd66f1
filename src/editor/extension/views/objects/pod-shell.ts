import * as vscode from 'vscode';
import { messageOf, withoutControls } from '../../../../base/index.ts';
import type { Draft } from '../../../../formats/messages/index.ts';
import { resourceRefs } from '../../../../kubernetes/api/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { type ExecChannel, openExec } from '../../cluster/connection/exec-channel.ts';
import { podPath, type ClusterSession } from '../../cluster/connection/session.ts';
import { RemoteEdits } from '../terminal/remote-edits.ts';
import { rescueDraft } from '../terminal/rescued-drafts.ts';
import { createTerminal } from '../terminal/terminal-dock.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import type { PodContainer } from './pick-pod.ts';

/** The exit codes of SIGKILL and SIGTERM, which a shell gets when its container stops. */
const killedCodes: ReadonlySet<number | undefined> = new Set([137, 143]);
const terminalStreams = { stdin: 'true', stdout: 'true', tty: 'true' };

/** Text of ours in a terminal. It is dim, so that it looks different from the program's output. */
const dim = (text: string) => `\u001b[2m${withoutControls(text)}\u001b[0m\r\n`;

/** A terminal stays open when the choice changes, so that of another cluster has its name. */
const terminalName = ({ other }: ClusterSession, { pod, container }: PodContainer) =>
  `${other === undefined ? '' : `${other.name} · `}${pod.metadata.name}/${container}`;

/** Opens a terminal with a shell in a container. Text that its vi leaves unsaved goes to `draftsFolder`. */
export function openShell(session: ClusterSession, target: PodContainer, draftsFolder: string): Promise<void> {
  const query = new URLSearchParams({ container: target.container, ...terminalStreams });
  for (const word of ['sh', '-c', 'exec $(command -v bash || echo sh)']) query.append('command', word);
  const killedText = t('The pod or its container has ended, or the shell was killed.');
  return openRemoteTerminal(
    session,
    draftsFolder,
    terminalName(session, target),
    `${podPath(target.pod.metadata)}/exec?${query}`,
    killedText,
  );
}

/** Opens a terminal with the shell that `ssh` gives on a node of the lab. */
export function openNodeShell(session: ClusterSession, node: string, draftsFolder: string): Promise<void> {
  const { group, version, resource } = resourceRefs.Machine;
  const query = new URLSearchParams({ language: currentLanguage().language, ...terminalStreams });
  return openRemoteTerminal(
    session,
    draftsFolder,
    node,
    `/apis/${group}/${version}/${resource}/${encodeURIComponent(node)}/exec?${query}`,
  );
}

async function openRemoteTerminal(
  session: ClusterSession,
  draftsFolder: string,
  name: string,
  execPath: string,
  killedText?: string,
): Promise<void> {
  const write = new vscode.EventEmitter<string>();
  const close = new vscode.EventEmitter<void>();
  const decoder = new TextDecoder();
  let channel: ExecChannel | undefined;
  let typedAhead = '';
  let hasTyped = false;
  let isOver = false;
  let isClosed = false;
  let latestSize: vscode.TerminalDimensions | undefined;
  const rescue = (draft: Draft | undefined): void => {
    if (draft !== undefined) rescueDraft(draftsFolder, draft);
  };
  const edits = new RemoteEdits(
    { type: (text) => channel?.write(text), show: (text) => write.fire(text), rescue },
    realClock,
  );
  const explain = (reason: string) =>
    write.fire(`\r\n${dim(reason)}${dim(t('Press any key to close this terminal.'))}`);
  const pty: vscode.Pseudoterminal = {
    onDidWrite: write.event,
    onDidClose: close.event,
    async open(size) {
      latestSize = size;
      const onClose = (message: string | undefined, exitCode?: number) => {
        isOver = true;
        edits.end();
        rescue(edits.takeDraft());
        if (killedText !== undefined && killedCodes.has(exitCode)) explain(killedText);
        else if (message !== undefined && (exitCode === undefined || !hasTyped)) explain(message);
        else close.fire(); // `exit` passes on the last command's code, which VS Code would report as a failure
      };
      try {
        channel = await openExec(session.transport, execPath, {
          onOutput: (bytes) => edits.receive(decoder.decode(bytes, { stream: true })),
          onClose,
        });
      } catch (error) {
        return onClose(error instanceof vscode.CancellationError ? undefined : messageOf(error));
      }
      if (isClosed) return channel.dispose();
      if (latestSize !== undefined) channel.resize(latestSize.columns, latestSize.rows);
      if (typedAhead !== '') channel.write(typedAhead);
    },
    handleInput(text) {
      hasTyped = true;
      edits.noteInput(text);
      if (isOver) close.fire();
      else if (channel === undefined) typedAhead += text;
      else channel.write(text);
    },
    setDimensions(size) {
      latestSize = size;
      channel?.resize(size.columns, size.rows);
    },
    close() {
      isClosed = true;
      edits.end();
      rescue(edits.takeDraft());
      channel?.dispose();
      write.dispose();
      close.dispose();
    },
  };
  const terminal = await createTerminal({
    name: t('Shell: {0}', name),
    iconPath: new vscode.ThemeIcon('terminal'),
    pty,
  });
  terminal.show();
}
