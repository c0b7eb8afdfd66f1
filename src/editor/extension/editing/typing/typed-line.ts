import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { getsTypingHelp } from './helped-files.ts';
import { afterPause } from '../../ui/after-pause.ts';
import type { TypedLine } from './held-problems.ts';

/** Knows where the learner is typing. */
export interface TypingTracker extends Disposable {
  lineOf(uri: vscode.Uri): TypedLine | undefined;
}

/** Longer than a beginner needs to find a key, or to read the suggestions. */
const pauseMs = 3000;

/** Typing ends when the cursor leaves the line, or the user saves. Calls `listener` then, and at a pause. */
export function trackTyping(listener: (uri: vscode.Uri) => void): TypingTracker {
  const disposables = new DisposableStore();
  let typed: (TypedLine & { readonly uri: vscode.Uri }) | undefined;
  const lineOf = (uri: vscode.Uri): TypedLine | undefined =>
    typed?.uri.toString() === uri.toString() ? typed : undefined;
  const change = (next: typeof typed): void => {
    const uri = typed?.uri;
    typed = next;
    if (uri !== undefined) listener(uri);
  };
  const pause = disposables.add(afterPause(pauseMs, () => change(typed && { ...typed, isPaused: true })));
  disposables.add(
    vscode.workspace.onDidChangeTextDocument((event) => {
      const { document, contentChanges } = event;
      const editor = vscode.window.activeTextEditor;
      if (editor?.document !== document || contentChanges.length === 0) return;
      const line = getsTypingHelp(document) ? typedLineOf(event, editor.selection.active.line) : undefined;
      // The server answers each edit with new problems, so the listener is not needed here.
      typed =
        line === undefined ? line : { uri: document.uri, line, text: document.lineAt(line).text, isPaused: false };
      pause.soon();
    }),
  );
  disposables.add(
    vscode.window.onDidChangeTextEditorSelection(({ textEditor }) => {
      if (textEditor === vscode.window.activeTextEditor && textEditor.selection.active.line !== typed?.line)
        change(undefined);
    }),
  );
  disposables.add(vscode.window.onDidChangeActiveTextEditor(() => change(undefined)));
  disposables.add(
    vscode.workspace.onWillSaveTextDocument(({ reason }) => {
      if (reason === vscode.TextDocumentSaveReason.Manual) change(undefined);
    }),
  );
  return { lineOf, dispose: () => disposables.dispose() };
}

/** The cursor's line after a key or a suggestion. Undefined after undo, pasted lines, and an edit in another place. */
function typedLineOf(
  { contentChanges, reason, document }: vscode.TextDocumentChangeEvent,
  cursorLine: number,
): number | undefined {
  const isTyped = ({ range, text }: vscode.TextDocumentContentChangeEvent): boolean =>
    range.end.line === cursorLine && range.start.line >= cursorLine - 1 && /^.*(\r?\n[ -]*)?$/.test(text);
  if (reason !== undefined || !contentChanges.every(isTyped)) return undefined;
  const lines = contentChanges.map(({ range, text }) => range.start.line + Number(text.includes('\n')));
  return Math.min(Math.max(...lines), document.lineCount - 1);
}
