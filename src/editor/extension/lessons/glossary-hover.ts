import * as vscode from 'vscode';
import { type Disposable, withoutMarkdownLinks } from '../../../base/index.ts';
import type { Term } from '../../lessons/index.ts';
import { looksLikeManifest } from '../manifests/looks-like-manifest.ts';
import { readSettings } from '../settings.ts';

/** A manifest names its kind within so many lines. */
const headLines = 200;

/** Explains the kinds and fields of manifests in the course's words. VS Code shows this with the field's own text. */
export function createGlossaryHover(glossary: () => Promise<readonly Term[]>): Disposable {
  return vscode.languages.registerHoverProvider('yaml', {
    async provideHover(document, position) {
      if (!readSettings().editorHelp) return undefined;
      const range = document.getWordRangeAtPosition(position, /\w+/);
      if (range === undefined || !looksLikeManifest(document.getText(new vscode.Range(0, 0, headLines, 0))))
        return undefined;
      const word = document.getText(range);
      const [, key, value] = /^[\s-]*(\w+):\s*(\w*)/.exec(document.lineAt(position).text) ?? [];
      if (word !== (key === 'kind' || key === 'type' ? value : key)) return undefined;
      const term = (await glossary()).find(({ inManifests }) => inManifests.includes(word));
      return (
        term &&
        new vscode.Hover(new vscode.MarkdownString(withoutMarkdownLinks(`**${term.name}**: ${term.meaning}`)), range)
      );
    },
  });
}
