import type * as vscode from 'vscode';
import { holdsManifest } from '../documents/holds-manifest.ts';
import { toolOfDocument } from '../tool-files/tool-documents.ts';

/** VS Code gives Compose files a language of their own. */
export const yamlLanguages: readonly string[] = ['yaml', 'dockercompose'];

/** True for a manifest, a kustomization or a Compose file. */
export function getsTypingHelp(document: vscode.TextDocument): boolean {
  return holdsManifest(document) || (yamlLanguages.includes(document.languageId) && !!toolOfDocument(document));
}
