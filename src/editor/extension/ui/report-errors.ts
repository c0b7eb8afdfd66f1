import * as vscode from 'vscode';
import { outageAfterMs } from './quorum-warning.ts';
import { t } from './l10n.ts';
import { sayReadError } from './user-text.ts';
import { showError, showWarning } from './notifications.ts';
import { NotTrusted } from './require-trust.ts';

/** The user has asked for something of the lab while another cluster is chosen. */
export class OnlyInLab extends Error {}

/** Runs things for the user, and shows their errors. */
export interface Reporter {
  /** Shows an error once, and logs it. A cancellation is not an error. */
  complain(error: unknown): void;
  /** Runs something for the user. Returns undefined after an error. */
  report<T>(run: () => Promise<T>): Promise<T | undefined>;
}

/** warnOfOutage is called when something fails or takes long, since the reason may be a missing quorum. */
export function createReporter(log: vscode.LogOutputChannel, warnOfOutage: () => void): Reporter {
  const complain = (error: unknown) => {
    if (error instanceof vscode.CancellationError) return;
    if (error instanceof OnlyInLab)
      return void showWarning(error.message, t('Back to the Lab')).then(
        (choice) => choice && vscode.commands.executeCommand('drydock.chooseLab'),
      );
    if (error instanceof NotTrusted)
      return void showWarning(error.message, t('Trust this folder')).then(
        (choice) => choice && vscode.commands.executeCommand('drydock.trustFolder'),
      );
    log.error(error instanceof Error ? (error.stack ?? error.message) : String(error));
    const showLog = t('Show Log');
    void showError(sayReadError(error), showLog).then((choice) => {
      if (choice === showLog) log.show();
    });
  };
  const report = async <T>(run: () => Promise<T>): Promise<T | undefined> => {
    const slow = setTimeout(warnOfOutage, outageAfterMs);
    try {
      return await run();
    } catch (error) {
      warnOfOutage();
      complain(error);
      return undefined;
    } finally {
      clearTimeout(slow);
    }
  };
  return { complain, report };
}
