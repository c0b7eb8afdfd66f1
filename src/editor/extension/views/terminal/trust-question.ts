import * as vscode from 'vscode';
import { t } from '../../ui/l10n.ts';

/** Announces the question that VS Code asks before it opens a terminal. Undefined: it won't ask, or has asked before. */
export function trustQuestionNotice(): string | undefined {
  if (vscode.workspace.isTrusted || vscode.window.terminals.length > 0) return undefined;
  // In a remote window, VS Code opens the terminal after every answer.
  return vscode.env.remoteName === undefined
    ? t('VS Code will ask if you trust this folder. It opens a terminal only if you do.')
    : t('VS Code will ask if you trust this folder. The terminal also opens if you cancel.');
}
