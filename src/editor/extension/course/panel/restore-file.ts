import path from 'node:path';
import * as vscode from 'vscode';
import type { FileGuard } from '../scene/file-guard.ts';
import { fileUri } from '../../ui/local-files.ts';

/** *Restore this file*. An editor's unsaved text goes into the backup too. `show` makes the file the active editor. */
export async function restoreFile(
  guard: FileGuard,
  folder: string,
  file: string,
  show: (uri: vscode.Uri) => Promise<unknown>,
): Promise<void> {
  // Saving would fail if a command has changed the file meanwhile.
  const unsavedText = findUnsavedDocument(folder, file)?.getText();
  if (!(await guard.restore(file, unsavedText))) return;

  const uri = fileUri(path.join(folder, file));
  await show(uri);
  const document = vscode.window.activeTextEditor?.document;
  if (document?.uri.toString() !== uri.toString()) return;
  if (!document.isDirty || document.getText() === unsavedText)
    await vscode.commands.executeCommand('workbench.action.files.revert');
}

/** The document of a lesson's file, if it has unsaved changes. */
export function findUnsavedDocument(folder: string, file: string): vscode.TextDocument | undefined {
  const wanted = fileUri(path.join(folder, file)).toString();
  return vscode.workspace.textDocuments.find(({ uri, isDirty }) => isDirty && uri.toString() === wanted);
}
