import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { indentationAfter } from './enter-rules.ts';
import { wantsIndent } from './missed-indent.ts';
import { yamlLanguages } from './helped-files.ts';

/**
 * Turns on the key bindings of package.json that make Enter insert a snippet. VS Code skips `enterRules` when another
 * extension lowers `editor.autoIndent`, and while a busy window has not tokenized the lines above. A snippet needs
 * neither, and is evaluated before the next key. It sees only the whole line, and indents by two spaces.
 *
 * The bindings end with `acceptSelectedSuggestion`, which has no list to accept. It makes VS Code ask for inline
 * suggestions, as after a typed Enter. On a blank line they remove the indentation, as VS Code does with its own.
 */
export function bindEnter(): Disposable & { isBound(): boolean } {
  const disposables = new DisposableStore();
  let wasBound: boolean | undefined;
  let isIntercepted = false;
  const update = (): void => {
    const editor = vscode.window.activeTextEditor;
    if (editor === undefined || !yamlLanguages.includes(editor.document.languageId)) return;
    const isBound = !isIntercepted && fitsSnippet(editor) && wantsIndent(editor.document);
    if (isBound !== wasBound) void vscode.commands.executeCommand('setContext', 'drydock.enterIndents', isBound);
    wasBound = isBound;
  };
  const onEditorChange = (): void => {
    if (yamlLanguages.includes(vscode.window.activeTextEditor?.document.languageId ?? ''))
      isIntercepted = isTypingIntercepted();
    update();
  };
  disposables.add(vscode.window.onDidChangeActiveTextEditor(onEditorChange));
  disposables.add(vscode.window.onDidChangeTextEditorSelection(update));
  disposables.add(vscode.window.onDidChangeTextEditorOptions(update));
  disposables.add(vscode.workspace.onDidChangeConfiguration(update));
  onEditorChange();
  return { isBound: () => wasBound === true, dispose: () => disposables.dispose() };
}

/** False as seldom as possible, because a busy window learns late that it is true again. */
function fitsSnippet({ document, selections, options }: vscode.TextEditor): boolean {
  const fitsAt = ({ end }: vscode.Selection): boolean => {
    const { text } = document.lineAt(end);
    const before = text.slice(0, end.character);
    // The bindings know by themselves whether the first cursor is in the indentation.
    if (before === text || (before.trim() === '' && selections.length === 1)) return true;
    return !/[[{]$/.test(before) && indentationAfter(before) === indentationAfter(text);
  };
  return options.insertSpaces === true && options.indentSize === 2 && selections.every(fitsAt);
}

/**
 * True if an extension such as Vim handles typed keys. It must get Enter too, in order. The only way to find out is
 * that a command can't be registered twice. Don't call this for a key: the next one could reach the probe.
 */
function isTypingIntercepted(): boolean {
  try {
    vscode.commands.registerCommand('type', () => undefined).dispose();
    return false;
  } catch {
    return true;
  }
}
