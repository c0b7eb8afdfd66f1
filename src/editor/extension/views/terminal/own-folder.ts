import path from 'node:path';
import type * as vscode from 'vscode';

type Context = Pick<vscode.ExtensionContext, 'globalStorageUri'>;

/** Where the lab's terminals keep their own files. */
export const terminalFolderOf = (context: Context): string =>
  path.join(context.globalStorageUri.fsPath, 'terminal', 'own');
