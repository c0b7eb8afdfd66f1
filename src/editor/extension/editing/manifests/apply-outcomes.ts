import path from 'node:path';
import * as vscode from 'vscode';
import type { LineRange } from '../../../language/index.ts';
import { toVsCodeRange } from '../language/language-service.ts';
import { t, translateServerTexts } from '../../ui/l10n.ts';
import { tell } from '../../ui/short-notices.ts';
import { canFixAll } from './fix-all.ts';
import type { SentManifest } from '../../../../project/apply/send/index.ts';
import { showError, showWarning } from '../../ui/notifications.ts';
import { showDocument } from '../../ui/editor-column.ts';

/** What became of one manifest. */
export type ApplyOutcome = Success | Failure;

interface Success {
  readonly name: string;
  readonly result: SentManifest['result'];
  readonly warning?: SentManifest['warning'];
  /** The Warning headers of the API server. */
  readonly serverWarnings: readonly string[];
  /** For the lab's record of the object. */
  readonly stamp?: string | undefined;
}

/** Without a message, the user has been told already. */
interface Failure {
  readonly name: string;
  readonly result: 'failed';
  /** The file of the manifest. */
  readonly uri: vscode.Uri;
  readonly message?: string;
  /** The place of the mistake in the file. */
  readonly range?: LineRange | undefined;
}

/** So many failures get a notification each. */
const failuresMax = 3;
/** So many characters fit in the status bar of a laptop's window. */
const summaryLengthMax = 70;

/** Tells the user what an apply has done. */
export function tellOutcomes(outcomes: readonly ApplyOutcome[]): void {
  const lines = outcomes.flatMap((outcome) =>
    outcome.result === 'failed' ? [] : [`${outcome.name} ${resultText(outcome.result)}`],
  );
  const failed = outcomes.filter((outcome) => outcome.result === 'failed').filter(({ message }) => message);
  if (lines.length > 0) tell(summaryOf(lines));
  tellWarnings(outcomes.filter((outcome) => outcome.result !== 'failed'));
  for (const failure of failed.slice(0, failuresMax)) void tellFailure(failure);
  if (failed.length > failuresMax) void tellOfMore(failed.slice(failuresMax));
}

function summaryOf(lines: readonly string[]): string {
  const list = lines.join(' · ');
  return lines.length === 1 || list.length <= summaryLengthMax ? list : t('{0} objects applied', lines.length);
}

function tellWarnings(applied: readonly Success[]): void {
  const fromServer = applied.flatMap(({ name, serverWarnings }) =>
    serverWarnings.length === 0
      ? []
      : [`${name}: ${serverWarnings.map((text) => translateServerTexts(text, 'server')).join(' · ')}`],
  );
  if (fromServer.length > 0)
    void showWarning(t('Applied, with a warning from the API server: {0}', fromServer.join(' · ')));
  const namesWith = (wanted: Success['warning']): string =>
    applied.flatMap(({ name, warning }) => (warning === wanted ? [name] : [])).join(', ');
  const beingDeleted = namesWith('being deleted');
  if (beingDeleted !== '') void showWarning(t('{0}: still being deleted. Apply again when it is gone.', beingDeleted));
  const [neverApplied, tooLarge] = [namesWith('never applied'), namesWith('too large')];
  if (neverApplied !== '')
    void showWarning(
      t(
        '{0}: not created by Apply or kubectl apply, so fields that the file lacks stay in the cluster. To remove such a field, use kubectl edit.',
        neverApplied,
      ),
    );
  if (tooLarge !== '')
    void showWarning(
      t('{0}: applied, but larger than 256 KiB. In a terminal, this needs kubectl apply --server-side.', tooLarge),
    );
}

/** VS Code cuts a notification without a button to one line. */
async function tellFailure({ name, message = '', uri, range }: Failure): Promise<void> {
  const buttons = (await canFixAll(uri)) ? [t('Fix all problems')] : [];
  const open = t('Open {0}', path.posix.basename(uri.path));
  const choice = await showError(
    `${name}: ${translateServerTexts(message, 'server').replaceAll('\n', ' · ')}`,
    ...buttons,
    open,
  );
  if (choice === open)
    await showDocument(
      await vscode.workspace.openTextDocument(uri),
      range && toVsCodeRange({ ...range, end: range.start }),
    );
  else if (choice !== undefined) await vscode.commands.executeCommand('drydock.fixAll', uri);
}

async function tellOfMore(failures: readonly Failure[]): Promise<void> {
  const names = failures.map(({ name }) => name).join(', ');
  if (await showError(t('Not applied either: {0}', names), t('Show all')))
    await vscode.commands.executeCommand('workbench.actions.view.problems');
}

function resultText(result: 'created' | 'configured' | 'unchanged'): string {
  return result === 'created' ? t('created') : result === 'configured' ? t('configured') : t('unchanged');
}
