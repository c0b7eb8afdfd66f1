import type * as vscode from 'vscode';

/** The global state has this key once the Drydock terminal was offered. */
export const offeredKey = 'drydock.terminalOffered';
/** The exit code after Ctrl-C. */
const interrupted = 130;

/** True if kubectl has failed in a terminal that is not Drydock's. The entry loads this file, so it must stay small. */
export function isFailedKubectl({ terminal, execution, exitCode = 0 }: vscode.TerminalShellExecutionEndEvent): boolean {
  const options = terminal.creationOptions;
  const isOurs = 'pty' in options || options.env?.['DRYDOCK_BIN'] !== undefined;
  const hasFailed = exitCode !== 0 && exitCode !== interrupted;
  return hasFailed && !isOurs && /^\s*kubectl(\.exe)?(\s|$)/.test(execution.commandLine.value);
}
