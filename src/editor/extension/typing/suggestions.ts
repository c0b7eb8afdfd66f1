import * as vscode from 'vscode';
import { holdsManifest } from '../manifests/holds-manifest.ts';
import { completeOrEndLine } from './value-snippet.ts';

type Suggestions = vscode.CompletionItem[] | vscode.CompletionList | null | undefined;

/** What Enter does in the last list of suggestions. */
let enterAccepts = false;

/**
 * Asks for suggestions, and decides what Enter does while they show. It accepts a field, because no line ends in a bare
 * key, and it completes one of a field's fixed values. Where the learner chooses the word, it ends the line, whoever
 * suggests another. The key bindings of package.json read the context key, which arrives before the suggestions.
 */
export async function suggestForTyping(
  document: vscode.TextDocument,
  position: vscode.Position,
  ask: () => vscode.ProviderResult<Suggestions>,
): Promise<Suggestions> {
  const line = document.lineAt(position).text;
  const mayEndLine = position.character === line.length && holdsManifest(document);
  const suggestions = await ask();
  const items = Array.isArray(suggestions) ? suggestions : (suggestions?.items ?? []);
  const { Class, EnumMember, Reference } = vscode.CompletionItemKind;
  const lineEnd = document.eol === vscode.EndOfLine.CRLF ? '\r\n' : '\n';
  for (const item of mayEndLine ? items : []) {
    const { kind, range, filterText: value = '' } = item;
    if ((kind === Class || kind === EnumMember) && range instanceof vscode.Range)
      item.insertText = new vscode.SnippetString(
        completeOrEndLine(line.slice(0, range.start.character), value, lineEnd),
      );
  }
  enterAccepts = items.length > 0 && items.every(({ kind }) => kind !== Reference);
  resetEnter();
  return suggestions;
}

/** An arrow key makes Enter accept any suggestion. Call this after an edit, which takes that choice back. */
export function resetEnter(): void {
  void vscode.commands.executeCommand('setContext', 'drydock.enterAccepts', enterAccepts);
}
