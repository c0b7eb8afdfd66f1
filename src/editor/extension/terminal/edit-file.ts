import { stat } from 'node:fs/promises';
import * as vscode from 'vscode';
import { realClock } from '../../../platform/real/index.ts';

/** How long a closed file may take to be saved. */
const saveMsMax = 10_000;
const lookMs = 25;

/**
 * Opens a file that a terminal has named, or shows a folder in the Explorer. With `waits`, resolves only when the file's
 * last tab is closed and its changes are saved. Rejects if VS Code can't open it.
 */
export async function openForEditing(file: string, waits: boolean): Promise<void> {
  const found = await stat(file).catch(() => undefined);
  if (found?.isDirectory()) return vscode.commands.executeCommand('revealInExplorer', vscode.Uri.file(file));
  const uri = vscode.Uri.file(file);
  if (found === undefined) await vscode.workspace.fs.writeFile(uri, new Uint8Array());
  if (!waits) return vscode.commands.executeCommand('vscode.open', uri, { preview: false });
  const { document } = await vscode.window.showTextDocument(uri, { preview: false });
  await new Promise<void>((resolve) => {
    const listener = vscode.window.tabGroups.onDidChangeTabs(({ closed }) => {
      if (!closed.some((tab) => shows(tab, uri)) || isOpen(uri)) return;
      listener.dispose();
      resolve();
    });
  });
  // VS Code closes a tab without waiting for a save that is under way, or for Auto Save.
  for (let waitedMs = 0; document.isDirty && !document.isClosed && waitedMs < saveMsMax; waitedMs += lookMs)
    await realClock.sleep(lookMs);
}

const shows = ({ input }: vscode.Tab, uri: vscode.Uri): boolean =>
  input instanceof vscode.TabInputText && input.uri.toString() === uri.toString();

const isOpen = (uri: vscode.Uri): boolean =>
  vscode.window.tabGroups.all.some(({ tabs }) => tabs.some((tab) => shows(tab, uri)));
