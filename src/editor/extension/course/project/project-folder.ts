import { homedir } from 'node:os';
import path from 'node:path';
import * as vscode from 'vscode';
import { fileUri } from '../../ui/local-files.ts';
import { isAvailable } from '../../runtime/runtime.ts';

/** The folder of all milestones. It is not in the extension's storage, which VS Code deletes with the extension. */
export const projectFolder = (): string => path.join(homedir(), 'drydock-guestbook');

/** Shows the project's files in the system's file manager. A remote window has none, so a new window opens. */
export async function revealProjectFolder(): Promise<void> {
  const folder = fileUri(path.join(projectFolder(), 'files'));
  if (!isAvailable('folders')) await openChosenFile(folder);
  else if (vscode.env.remoteName === undefined)
    await vscode.commands.executeCommand('revealFileInOS', vscode.Uri.joinPath(folder, 'README.md'));
  else await vscode.commands.executeCommand('vscode.openFolder', folder, { forceNewWindow: true });
}

/** Without a file manager and further windows, VS Code's own dialog shows the folder. */
async function openChosenFile(folder: vscode.Uri): Promise<void> {
  const [file] = (await vscode.window.showOpenDialog({ defaultUri: folder })) ?? [];
  if (file !== undefined) await vscode.commands.executeCommand('vscode.open', file, vscode.ViewColumn.Beside);
}
