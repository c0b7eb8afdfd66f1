import * as vscode from 'vscode';
import { backupFolder } from '../scene/lesson-files.ts';
import { fileUri } from '../../ui/local-files.ts';

const backupFilesMax = 1000;

/** Lets the user choose one of the files that resets and replays have saved, the latest first, and opens it. */
export async function openBackupFile(folder: string, viewColumn: vscode.ViewColumn): Promise<void> {
  const backups = vscode.Uri.joinPath(fileUri(folder), backupFolder);
  const files = await vscode.workspace.findFiles(
    new vscode.RelativePattern(backups, '**'),
    '**/.git/**',
    backupFilesMax,
  );
  const items = files
    .map((uri) => ({ uri, label: uri.path.slice(backups.path.length + 1) }))
    .sort((a, b) => b.label.localeCompare(a.label, 'en', { numeric: true }));
  const chosen = items.length === 1 ? items[0] : await vscode.window.showQuickPick(items, { title: backups.fsPath });
  if (chosen !== undefined) await vscode.commands.executeCommand('vscode.open', chosen.uri, { viewColumn });
}
