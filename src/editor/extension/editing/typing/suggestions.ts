import * as vscode from 'vscode';
import { getsTypingHelp } from './helped-files.ts';
import { completeOrEndLine } from './value-snippet.ts';

type Suggestions = vscode.CompletionItem[] | vscode.CompletionList | null | undefined;

/** What Enter does in the last list of suggestions. */
let enterAccepts = false;
/** `stale`: an edit has come since the reset that the window has not answered yet. */
let reset: 'answered' | 'sent' | 'stale' = 'answered';

/**
 * Asks for suggestions, and decides what Enter does while they show. It accepts a field, because no line ends in a bare
 * key, and it completes one of a field's fixed values. Once the learner has begun a word of their own, it ends the line,
 * whoever suggests another. The key bindings of package.json read the context key, which arrives before the suggestions.
 */
export async function suggestForTyping(
  document: vscode.TextDocument,
  position: vscode.Position,
  ask: () => vscode.ProviderResult<Suggestions>,
): Promise<Suggestions> {
  const line = document.lineAt(position).text;
  const mayEndLine = position.character === line.length && getsTypingHelp(document);
  const suggestions = await ask();
  const items = Array.isArray(suggestions) ? suggestions : (suggestions?.items ?? []);
  const { Class, EnumMember, Reference } = vscode.CompletionItemKind;
  const lineEnd = document.eol === vscode.EndOfLine.CRLF ? '\r\n' : '\n';
  const isValueEmpty = mayEndLine && line.endsWith(' ');
  // The snippet fits only this line, and VS Code would insert it at each cursor.
  const hasOneCursor = vscode.window.activeTextEditor?.selections.length === 1;
  for (const item of mayEndLine && hasOneCursor ? items : []) {
    const { kind, range, filterText: value = '' } = item;
    const isFixed = kind === Class || kind === EnumMember;
    if (!(isFixed || (kind === Reference && isValueEmpty)) || !(range instanceof vscode.Range)) continue;
    const before = line.slice(0, range.start.character);
    item.insertText = new vscode.SnippetString(completeOrEndLine(before, value, lineEnd, isFixed));
  }
  const hasNames = items.some(({ kind }) => kind === Reference);
  enterAccepts = items.length > 0 && (!hasNames || isValueEmpty);
  void sendEnter();
  // Without any item, VS Code would list all words of the file. It does not show one without a label.
  if (isValueEmpty && items.length === 0) return new vscode.CompletionList([{ label: '' }], true);
  // VS Code asks for an incomplete list again at the next key.
  return isValueEmpty && hasNames ? new vscode.CompletionList(items, true) : suggestions;
}

/**
 * An arrow key makes Enter accept any suggestion. Call this after an edit, which takes that choice back. Only one reset
 * is under way at a time: in a busy window they would pile up, and the terminal's output would wait behind them.
 */
export function resetEnter(): void {
  reset = reset === 'answered' ? 'sent' : 'stale';
  if (reset === 'stale') return;
  const onAnswer = (): void => {
    const isStale = reset === 'stale';
    reset = 'answered';
    if (isStale) resetEnter();
  };
  sendEnter().then(onAnswer, onAnswer);
}

const sendEnter = (): Thenable<unknown> =>
  vscode.commands.executeCommand('setContext', 'drydock.enterAccepts', enterAccepts);
