import { stat } from 'node:fs/promises';
import * as vscode from 'vscode';

/**
 * Opens a file that a terminal has named, or shows a folder in the Explorer. With `waits`, resolves only when the file's
 * last tab is closed. Rejects if VS Code can't open it.
 */
export async function openForEditing(file: string, waits: boolean): Promise<void> {
  const found = await stat(file).catch(() => undefined);
  if (found?.isDirectory()) return vscode.commands.executeCommand('revealInExplorer', vscode.Uri.file(file));
  const uri = vscode.Uri.file(file);
  if (found === undefined) await vscode.workspace.fs.writeFile(uri, new Uint8Array());
  if (!waits) return vscode.commands.executeCommand('vscode.open', uri, { preview: false });
  await vscode.window.showTextDocument(uri, { preview: false });
  await new Promise<void>((resolve) => {
    const listener = vscode.window.tabGroups.onDidChangeTabs(({ closed }) => {
      if (!closed.some((tab) => shows(tab, uri)) || isOpen(uri)) return;
      listener.dispose();
      resolve();
    });
  });
}

const shows = ({ input }: vscode.Tab, uri: vscode.Uri): boolean =>
  input instanceof vscode.TabInputText && input.uri.toString() === uri.toString();

const isOpen = (uri: vscode.Uri): boolean =>
  vscode.window.tabGroups.all.some(({ tabs }) => tabs.some((tab) => shows(tab, uri)));
