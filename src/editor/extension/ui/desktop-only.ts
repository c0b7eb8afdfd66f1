import * as vscode from 'vscode';
import type { CommandId } from '../command-ids.ts';
import { commandNeeds } from '../needs.ts';
import { isAvailable } from '../runtime/runtime.ts';
import { t } from './l10n.ts';
import { showInformation } from './notifications.ts';

/** True if the runtime has all that a command needs. Ask before you offer it in a menu, a lens or a button. */
export const canRun = (command: CommandId): boolean => isAvailable(...commandNeeds[command]);

/** The sentence for something whose needs are not available. */
export const sayDesktopOnly = (): string =>
  t('This needs Drydock on the desktop, which can import your work if you export it from the course map.');

/** Runs a command. If its needs are not available, it says so instead, with a button that leads to *Export…*. */
export function runIfAvailable(command: CommandId, run: () => unknown): unknown {
  if (canRun(command)) return run();
  void showInformation(sayDesktopOnly(), t('Course Map')).then(
    (choice) => choice && vscode.commands.executeCommand('drydock.openCourse', 'record'),
  );
  return undefined;
}
