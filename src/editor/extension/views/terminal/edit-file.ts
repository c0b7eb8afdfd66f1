import { stat } from 'node:fs/promises';
import path from 'node:path';
import * as vscode from 'vscode';
import { columnForText } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { withProgress } from '../../ui/short-notices.ts';
import { fileUri } from '../../ui/local-files.ts';

/**
 * Opens a file that a terminal has named, or shows a folder in the Explorer. With `waits`, resolves only when the file's
 * last tab is closed and its changes are saved. Rejects if VS Code can't open it.
 */
export async function openForEditing(file: string, waits: boolean): Promise<void> {
  const found = await stat(file).catch(() => undefined);
  if (found?.isDirectory()) return vscode.commands.executeCommand('revealInExplorer', fileUri(file));
  const uri = fileUri(file);
  if (found === undefined) await vscode.workspace.fs.writeFile(uri, new Uint8Array());
  if (!waits)
    return vscode.commands.executeCommand('vscode.open', uri, { preview: false, viewColumn: columnForText(uri) });
  return editUntilClosed(uri, path.basename(file));
}

/** The documents for which a command waits. */
const awaited = new Set<string>();

/**
 * True for a file of `kubectl edit` whose tab VS Code has restored, so that nobody reads it any more. A newer file may
 * belong to `code --wait`, which this window does not hear of. A file that is gone right after its save is not
 * abandoned: kubectl has read it, and then deleted it.
 */
export async function isAbandoned(uri: vscode.Uri, { isJustSaved = false } = {}): Promise<boolean> {
  if (awaited.has(uri.toString())) return false;
  const folder = await vscode.workspace.fs.stat(vscode.Uri.joinPath(uri, '..')).then(undefined, () => undefined);
  return folder === undefined ? !isJustSaved : folder.ctime < performance.timeOrigin;
}

/** Shows a document. Resolves when its last tab is closed and its changes are saved. */
export async function editUntilClosed(uri: vscode.Uri, name: string): Promise<void> {
  awaited.add(uri.toString());
  await showUntilClosed(uri, name).finally(() => awaited.delete(uri.toString()));
}

async function showUntilClosed(uri: vscode.Uri, name: string): Promise<void> {
  const { document } = await vscode.window.showTextDocument(uri, { preview: false, viewColumn: columnForText(uri) });
  await new Promise<void>((resolve) => {
    const listener = vscode.window.tabGroups.onDidChangeTabs(({ closed }) => {
      if (!closed.some((tab) => shows(tab, uri)) || tabsOf(uri).length > 0) return;
      listener.dispose();
      resolve();
    });
  });
  // VS Code closes a tab without waiting for a save that is under way, or for Auto Save.
  if (isUnsaved(document)) await withProgress(t('Waiting until {0} is saved', name), () => untilSaved(document));
}

const isUnsaved = ({ isDirty, isClosed }: vscode.TextDocument): boolean => isDirty && !isClosed;

/** Resolves when the changes are saved or discarded. VS Code reports a change of `isDirty` as one of the document. */
function untilSaved(document: vscode.TextDocument): Promise<void> {
  return new Promise((resolve) => {
    const look = (): void => {
      if (isUnsaved(document)) return;
      for (const listener of listeners) listener.dispose();
      resolve();
    };
    const listeners = [vscode.workspace.onDidChangeTextDocument(look), vscode.workspace.onDidCloseTextDocument(look)];
    look();
  });
}

const shows = ({ input }: vscode.Tab, uri: vscode.Uri): boolean =>
  input instanceof vscode.TabInputText && input.uri.toString() === uri.toString();

/** The tabs that show a document. */
export const tabsOf = (uri: vscode.Uri): vscode.Tab[] =>
  vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs.filter((tab) => shows(tab, uri)));
