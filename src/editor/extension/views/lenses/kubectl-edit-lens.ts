import * as vscode from 'vscode';
import { t } from '../../ui/l10n.ts';
import { showWarning } from '../../ui/notifications.ts';
import { isAbandoned } from '../terminal/edit-file.ts';

/** True for the temporary file of the built-in `kubectl edit`. */
export const isKubectlEdit = ({ uri }: vscode.TextDocument): boolean => /\/kubectl-edit-[^/]+\/[^/]+$/.test(uri.path);

/** `kubectl edit` sends its file when the tab closes. An Apply before that would conflict with it. */
export async function kubectlEditLens({ uri }: vscode.TextDocument): Promise<vscode.CodeLens> {
  const range = new vscode.Range(0, 0, 0, 0);
  if (await isAbandoned(uri)) return new vscode.CodeLens(range, { title: `⚠ ${abandonedText()}`, command: '' });

  const commands = ['workbench.action.files.save', 'workbench.action.closeActiveEditor'];
  const title = t('Save and Close, so that kubectl sends the changes');
  return new vscode.CodeLens(range, { title, command: 'runCommands', arguments: [{ commands }] });
}

/** Call this after a save, because the lens on the first line may be out of sight. */
export async function warnIfAbandoned(document: vscode.TextDocument): Promise<void> {
  if (isKubectlEdit(document) && (await isAbandoned(document.uri, { isJustSaved: true })))
    await showWarning(abandonedText(), t('Close'));
}

const abandonedText = (): string => t('kubectl no longer waits for this file. Run kubectl edit again.');
