import { homedir } from 'node:os';
import path from 'node:path';
import * as vscode from 'vscode';
import { fileUri } from '../../ui/local-files.ts';

/** The folder of all milestones. It is not in the extension's storage, which VS Code deletes with the extension. */
export const projectFolder = (): string => path.join(homedir(), 'drydock-guestbook');

/** Shows the project's files in the system's file manager. A remote window has none, so a new window opens. */
export async function revealProjectFolder(): Promise<void> {
  const folder = fileUri(path.join(projectFolder(), 'files'));
  if (vscode.env.remoteName === undefined)
    await vscode.commands.executeCommand('revealFileInOS', vscode.Uri.joinPath(folder, 'README.md'));
  else await vscode.commands.executeCommand('vscode.openFolder', folder, { forceNewWindow: true });
}
