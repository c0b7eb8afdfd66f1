import { homedir } from 'node:os';
import * as vscode from 'vscode';
import { tryDownload } from './download.ts';
import { t } from './l10n.ts';
import { fileUri } from './local-files.ts';
import { tell } from './short-notices.ts';

/** Asks where to save a file, and suggests a name. Undefined if the user cancels, and after a download. */
export async function saveAs(name: string, content: string | Uint8Array): Promise<vscode.Uri | undefined> {
  if (await tryDownload(name, content)) return undefined;
  const uri = await vscode.window.showSaveDialog({ defaultUri: vscode.Uri.joinPath(usualFolder(), name) });
  if (uri === undefined) return undefined;
  await vscode.workspace.fs.writeFile(uri, Buffer.from(content));
  tell(t('Saved: {0}', uri.fsPath));
  return uri;
}

/** Where dialogs for files begin. */
export const usualFolder = (): vscode.Uri => vscode.workspace.workspaceFolders?.[0]?.uri ?? fileUri(homedir());
