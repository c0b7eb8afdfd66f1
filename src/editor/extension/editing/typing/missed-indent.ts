import * as vscode from 'vscode';
import type { Disposable } from '../../../../base/index.ts';
import { indentationAfter } from './enter-rules.ts';

/**
 * Indents after an Enter that neither its key binding nor VS Code has indented, such as one inside a line beside Red
 * Hat's YAML. VS Code drops the edit if another key comes first.
 */
export function addMissedIndents(isEnterBound: () => boolean): Disposable {
  /** The topmost line break of the last edit, if it made nothing else. */
  let newLine: vscode.TextDocumentContentChangeEvent | undefined;
  return vscode.Disposable.from(
    vscode.workspace.onDidChangeTextDocument(({ document, contentChanges, reason }) => {
      if (document !== vscode.window.activeTextEditor?.document || contentChanges.length === 0) return;
      const isEnter = reason === undefined && contentChanges.every(({ text }) => /^\r?\n *$/.test(text));
      newLine = isEnter ? contentChanges.at(-1) : undefined;
      // A formatter's final line break looks like Enter. Skip it wherever a real Enter indents by itself.
      const endsFile = newLine?.range.start.line === document.lineCount - 2 && newLine.text.endsWith('\n');
      if (endsFile && (isEnterBound() || followsRules(editorSettings(document).get('autoIndent')))) newLine = undefined;
    }),
    // The cursor follows a typed line break, unlike a formatter's. The event has no `kind` after Enter.
    vscode.window.onDidChangeTextEditorSelection(({ textEditor, selections }) => {
      if (newLine === undefined || textEditor !== vscode.window.activeTextEditor) return;
      const end = textEditor.document.positionAt(newLine.rangeOffset + newLine.text.length);
      newLine = undefined;
      const isTyped = selections.some(({ start }) => start.isEqual(end));
      if (isTyped && wantsIndent(textEditor.document)) indentAtCursors(textEditor);
    }),
  );
}

function indentAtCursors(editor: vscode.TextEditor): void {
  const missed = editor.selections.flatMap(({ active: cursor }) => {
    const above = editor.document.lineAt(cursor.line - 1);
    const spaces = indentationAfter(above.text, Number(editor.options.indentSize)).slice(cursor.character);
    return spaces !== '' && cursor.character === above.firstNonWhitespaceCharacterIndex ? [{ cursor, spaces }] : [];
  });
  if (missed.length === 0) return;
  void editor.edit(
    (edit) => {
      for (const { cursor, spaces } of missed) edit.insert(cursor, spaces);
    },
    { undoStopBefore: false, undoStopAfter: false },
  );
}

/** False if the user has turned automatic indentation down for YAML. An extension's default does not count. */
export function wantsIndent(document: vscode.TextDocument): boolean {
  const setting = editorSettings(document).inspect<string>('autoIndent');
  const own = setting?.workspaceFolderLanguageValue ?? setting?.workspaceLanguageValue ?? setting?.globalLanguageValue;
  return own === undefined || followsRules(own);
}

const editorSettings = (document: vscode.TextDocument): vscode.WorkspaceConfiguration =>
  vscode.workspace.getConfiguration('editor', document);

const followsRules = (autoIndent: unknown): boolean => autoIndent === 'advanced' || autoIndent === 'full';
