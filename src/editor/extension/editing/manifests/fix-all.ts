/** Fix all, where a beginner looks for it: beside Apply, in the light bulb, and in the messages of Apply. */
import * as vscode from 'vscode';
import type { Disposable } from '../../../../base/index.ts';
import { openDocumentOf } from '../../ui/documents.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { tell } from '../../ui/short-notices.ts';

/** The code action of the language server. */
const fixAllKind = 'source.fixAll.drydock';
/** In a longer file, Fix all is offered without a trial, which would delay the language server at each key. */
const triedLinesMax = 500;

/** Applies the fixes of all errors in a file, as one step of Undo. The file is shown, and not saved. */
export async function fixAll(uri: vscode.Uri): Promise<void> {
  const isInSight = vscode.window.visibleTextEditors.some(({ document }) => document.uri.toString() === uri.toString());
  if (!isInSight) await vscode.window.showTextDocument(uri, { viewColumn: editorColumn() });
  const edit = await findEdit(uri);
  if (edit === undefined) tell(t('No problem here has an automatic fix.'));
  else await vscode.workspace.applyEdit(edit);
}

/** True if the editor shows an error in the file that Fix all would fix. It takes no fix that needs a decision. */
export async function canFixAll(uri: vscode.Uri): Promise<boolean> {
  const document = openDocumentOf(uri);
  if (document === undefined || fixableErrors(uri).length === 0) return false;
  return document.lineCount > triedLinesMax || (await findEdit(uri)) !== undefined;
}

/** Offers Fix all in the light bulb if the file has several such errors. */
export function offerFixAll(): Disposable {
  return vscode.languages.registerCodeActionsProvider(
    'yaml',
    { provideCodeActions: ({ uri }, _, { diagnostics }) => quickFixesOf(uri, diagnostics) },
    { providedCodeActionKinds: [vscode.CodeActionKind.QuickFix] },
  );
}

/** Calls `listener` when the errors with a fix may have changed in a file. */
export function onDidChangeFixable(listener: () => void): Disposable {
  /** The files that have such errors. */
  const offered = new Set<string>();
  return vscode.languages.onDidChangeDiagnostics(({ uris }) => {
    for (const uri of uris)
      if (fixableErrors(uri).length > 0 ? offered.add(uri.toString()) : offered.delete(uri.toString())) listener();
  });
}

/** The lines of the errors for which Fix all is offered, in rising order. */
export async function fixableLines(uri: vscode.Uri): Promise<readonly number[]> {
  if (!(await canFixAll(uri))) return [];
  return fixableErrors(uri)
    .map(({ range }) => range.start.line)
    .sort((a, b) => a - b);
}

/** Fix all, for the row above a manifest. */
export const fixAllLink = (uri: vscode.Uri): vscode.Command => ({
  ...commandFor(uri),
  title: `$(lightbulb-autofix)\u00a0${t('Fix all problems')}`,
  tooltip: t('Fix all problems'),
});

async function findEdit(uri: vscode.Uri): Promise<vscode.WorkspaceEdit | undefined> {
  const actions = await vscode.commands.executeCommand<readonly vscode.CodeAction[]>(
    'vscode.executeCodeActionProvider',
    uri,
    new vscode.Range(0, 0, 0, 0),
    fixAllKind,
  );
  return actions[0]?.edit;
}

async function quickFixesOf(uri: vscode.Uri, here: readonly vscode.Diagnostic[]): Promise<vscode.CodeAction[]> {
  if (!here.some(isFixableError) || fixableErrors(uri).length < 2 || !(await canFixAll(uri))) return [];
  const action = new vscode.CodeAction(t('Fix all problems'), vscode.CodeActionKind.QuickFix);
  action.command = commandFor(uri);
  return [action];
}

const commandFor = (uri: vscode.Uri): vscode.Command => ({
  title: t('Fix all problems'),
  command: 'drydock.fixAll',
  arguments: [uri],
});

const fixableErrors = (uri: vscode.Uri): readonly vscode.Diagnostic[] =>
  vscode.languages.getDiagnostics(uri).filter(isFixableError);

/** The language server sets `data` for a problem with a fix. */
const isFixableError = ({ source, severity, data }: vscode.Diagnostic & { readonly data?: unknown }): boolean =>
  source === 'drydock' && severity === vscode.DiagnosticSeverity.Error && Boolean(data);
