import * as vscode from 'vscode';
import { runtime } from '../runtime/runtime.ts';

/** The URI by which VS Code finds a file that `node:fs` has at this path. */
export function fileUri(path: string): vscode.Uri {
  const uri = vscode.Uri.file(path);
  const { fileScheme } = runtime();
  return fileScheme === 'file' ? uri : uri.with({ scheme: fileScheme });
}

/** True if `node:fs` can read the file at the URI's `fsPath`. */
export const isLocalFile = (uri: vscode.Uri): boolean => uri.scheme === runtime().fileScheme;

/** Selects the local files that match a glob pattern. */
export const localFilesLike = (pattern: string): { scheme: string; pattern: string } => ({
  scheme: runtime().fileScheme,
  pattern,
});
