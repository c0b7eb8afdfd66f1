import * as vscode from 'vscode';
import { isInBlockScalar } from './enter-rules.ts';

/** How far up the start of a block scalar is looked for. */
const linesAboveMax = 500;

/** Moves a `---` that was just typed to the start of its line. VS Code drops the edit if another key comes first. */
export function outdentSeparator({ document, contentChanges, reason }: vscode.TextDocumentChangeEvent): void {
  const editor = vscode.window.activeTextEditor;
  const [change] = contentChanges;
  if (editor?.document !== document || reason !== undefined || contentChanges.length > 1 || change?.text !== '-')
    return;
  const { text, lineNumber, range, firstNonWhitespaceCharacterIndex: column } = document.lineAt(change.range.start);
  if (!/^ +---$/.test(text)) return;
  const above = range.with(new vscode.Position(Math.max(0, lineNumber - linesAboveMax), 0));
  if (isInBlockScalar(document.getText(above).split(/\r?\n/)) !== false) return;
  void editor.edit((edit) => edit.delete(new vscode.Range(lineNumber, 0, lineNumber, column)));
}
