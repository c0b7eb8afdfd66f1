import * as vscode from 'vscode';
import { sayError } from '../../../../base/index.ts';
import { platform } from '../../../../platform/real/systems/index.ts';
import { type Command, findDocker, realEnvironment } from '../../../../project/clusters/computer/index.ts';
import { t } from '../../ui/l10n.ts';
import { RunTerminal } from '../terminal/run-terminal.ts';

/** The user's own Docker, in a terminal of its own. */
export interface ShownDocker {
  print(line: string): void;
  /** Resolves with the command's output, and rejects if it fails. */
  run(command: Command): Promise<string>;
}

let last: { readonly terminal: RunTerminal; isRunning: boolean } | undefined;

/** Does some work in view. The terminal stays open until the next run, and shows the error if the work rejects. */
export async function withShownDocker<T>(
  name: string,
  folder: string,
  work: (docker: ShownDocker) => Promise<T>,
): Promise<T> {
  if (last?.isRunning) {
    last.terminal.show();
    throw new Error(t('The last run has not ended. Wait for it, or press Ctrl-C in its terminal.'));
  }
  last?.terminal.dispose();

  const stopping = new AbortController();
  const stop = (): void => stopping.abort(new vscode.CancellationError());
  const terminal = new RunTerminal(name, stop);
  terminal.show();
  const current = { terminal, isRunning: true };
  last = current;
  process.once('exit', stop);
  try {
    const place = { folder, signal: stopping.signal };
    const docker = await findDocker(realEnvironment(process.env, platform), [], place);
    return await work({
      print: (line) => terminal.print(line),
      run(command) {
        terminal.printCommand(command);
        return docker.run(command, { ...place, onText: (text) => terminal.write(text) });
      },
    });
  } catch (error) {
    if (!(error instanceof vscode.CancellationError)) terminal.printError(sayError(error, t));
    terminal.print(t('Stopped. The remaining steps were not run.'));
    throw error;
  } finally {
    process.off('exit', stop);
    current.isRunning = false;
  }
}
