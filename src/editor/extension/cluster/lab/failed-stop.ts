import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import * as vscode from 'vscode';
import { removeFileSync } from '../../../../platform/real/systems/index.ts';
import { t } from '../../ui/l10n.ts';
import { showError } from '../../ui/notifications.ts';

/** The file is empty, so that it usually fits on a full disk. */
const markerIn = (dataDir: string): string => path.join(dataDir, 'stop-failed');

/** Tells the user that the lab has stopped without saving everything. */
export function showFailedStop(problem: string): void {
  void showWithLog(t('The cluster has stopped, but could not save everything: {0}', problem));
}

/** A closing window can show nothing, so it leaves the news to the next start. */
export const recordFailedStop = (dataDir: string): Promise<void> => writeFile(markerIn(dataDir), '');

/** Tells the user, once, of the stop that `recordFailedStop` has recorded. */
export function showRecordedFailedStop(dataDir: string): void {
  if (!existsSync(markerIn(dataDir))) return;
  removeFileSync(markerIn(dataDir));
  void showWithLog(
    t(
      'The cluster could not save everything when it last stopped. The disk may have been full. Check your latest files on nodes, in volumes and in Docker.',
    ),
  );
}

/** Without a button, VS Code would cut the text after one line. */
async function showWithLog(text: string): Promise<void> {
  if (await showError(text, t('Show Log'))) await vscode.commands.executeCommand('drydock.showLog');
}
