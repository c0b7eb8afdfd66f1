import type * as vscode from 'vscode';
import { type ObjectRef, refKey } from '../../../../kubernetes/api/index.ts';

/** So many objects are remembered. The one that was applied longest ago is forgotten first. */
const objectsMax = 1000;
const files = new Map<string, vscode.Uri>();

/** Remembers, until the window closes, that an object was applied from a file. */
export function rememberAppliedFile(ref: ObjectRef, uri: vscode.Uri): void {
  files.delete(refKey(ref));
  files.set(refKey(ref), uri);
  if (files.size > objectsMax) files.delete(files.keys().next().value ?? '');
}

/** The file from which this window last applied an object. It may be outside the workspace. */
export const appliedFileOf = (ref: ObjectRef): vscode.Uri | undefined => files.get(refKey(ref));
