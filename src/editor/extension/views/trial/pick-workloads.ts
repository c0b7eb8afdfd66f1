import * as vscode from 'vscode';
import type { TooManyWorkloads } from '../../../../formats/messages/index.ts';
import { t } from '../../ui/l10n.ts';

/** The workloads of a project that has too many for one trial, and those that the user has chosen. */
export interface WorkloadChoice extends TooManyWorkloads {
  readonly chosen: readonly string[];
}

/** Asks until the user has checked at least one, and not too many. Resolves with undefined if the user cancels. */
export async function pickWorkloads(
  choice: WorkloadChoice,
  placeHolder: string = t('The whole project runs, and only these are disturbed.'),
): Promise<readonly string[] | undefined> {
  const { names, workloadsMax } = choice;
  const items = names.map((label) => ({ label, picked: choice.chosen.includes(label) }));
  const title = t('Choose up to {0} workloads', workloadsMax);
  const picked = await vscode.window.showQuickPick(items, {
    title,
    placeHolder,
    canPickMany: true,
    ignoreFocusOut: true,
  });
  const chosen = picked?.map(({ label }) => label);
  if (chosen === undefined || (chosen.length > 0 && chosen.length <= workloadsMax)) return chosen;
  return pickWorkloads({ ...choice, chosen }, t('Check 1 to {0}. You have checked {1}.', workloadsMax, chosen.length));
}
