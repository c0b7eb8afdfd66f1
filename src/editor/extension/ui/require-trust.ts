/** The gate of Restricted Mode: one refusal, with a button to trust the folder. */
import * as vscode from 'vscode';
import { t } from './l10n.ts';
import { showInformation } from './notifications.ts';

/** The user has asked for something that Restricted Mode refuses. The reporter shows it with a button. */
export class NotTrusted extends Error {}

/** VS Code does not tell when its page is closed without trust. So each request replaces the one before it. */
let latestRequest: vscode.Disposable | undefined;

/** Throws in Restricted Mode. Call it before anything of the window's folder is sent to a cluster or started. */
export function requireTrust(): void {
  if (!vscode.workspace.isTrusted)
    throw new NotTrusted(t('In Restricted Mode, Drydock applies and runs nothing from this folder.'));
}

/** Opens VS Code's page on which the user can trust the folder. */
export async function openTrustPage(onGranted?: () => void): Promise<void> {
  if (vscode.workspace.isTrusted) return void showInformation(t('This folder is already trusted.'));
  latestRequest?.dispose();
  latestRequest = vscode.workspace.onDidGrantWorkspaceTrust(() => {
    // If VS Code shows the page as a tab, it does not know this command.
    void vscode.commands.executeCommand('workbench.action.closeModalEditor').then(onGranted, onGranted);
  });
  await vscode.commands.executeCommand('workbench.trust.manage');
}
