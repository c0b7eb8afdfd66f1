import { homedir } from 'node:os';
import * as vscode from 'vscode';
import { t } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import { tryDownload } from '../../ui/download.ts';

/** Asks where to save a picture of a panel, and writes it there. name: the file's name without its ending. */
export async function savePicture(name: string, svg: string): Promise<void> {
  if (await tryDownload(`${name}.svg`, svg)) return;
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri ?? fileUri(homedir());
  const target = await vscode.window.showSaveDialog({
    title: t('Save the Picture'),
    defaultUri: vscode.Uri.joinPath(folder, `${name}.svg`),
    filters: { SVG: ['svg'] },
  });
  if (target !== undefined) await vscode.workspace.fs.writeFile(target, new TextEncoder().encode(svg));
}
