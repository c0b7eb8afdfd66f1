import * as vscode from 'vscode';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import { describeLeftOut, type LeftOut, listSome } from './left-out.ts';

/** Shows a result, and names what was left out. A button opens the whole list. */
export async function showResult(result: string, leftOut: readonly LeftOut[]): Promise<void> {
  if (leftOut.length === 0) return void showInformation(result, t('Close')); // with a button, VS Code shows all of it
  const text = `${result} ${t('Left out: {0}', describeLeftOut(leftOut, t, listSome).join(' · '))}`;
  if ((await showInformation(text, t('Show the whole list'))) === undefined) return;

  const lists = describeLeftOut(leftOut, t, (paths) => paths.map((one) => `\n  ${one}`).join(''));
  const document = await vscode.workspace.openTextDocument({ content: lists.join('\n\n'), language: 'plaintext' });
  await vscode.window.showTextDocument(document, { viewColumn: editorColumn() });
}
