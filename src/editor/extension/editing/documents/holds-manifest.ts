import * as vscode from 'vscode';
import { startsManifest } from '../../../language/index.ts';

/** A manifest shows what it is in its first lines. */
const headCharactersMax = 16 * 1024;

/** True for a YAML file that has a manifest, or in which one may just be begun. */
export function holdsManifest(document: vscode.TextDocument): boolean {
  if (document.languageId !== 'yaml') return false;
  const head = new vscode.Range(new vscode.Position(0, 0), document.positionAt(headCharactersMax));
  return startsManifest(document.getText(head), document.uri.path);
}
