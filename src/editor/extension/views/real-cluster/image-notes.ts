import * as vscode from 'vscode';
import { toolOfFile } from '../../../../formats/index.ts';
import { type Disposable, DisposableStore, say } from '../../../../base/index.ts';
import { isOfLesson } from '../../editing/documents/file-namespace.ts';
import { looksLikeManifest } from '../../editing/documents/looks-like-manifest.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { onSettingChange, readSettings } from '../../settings.ts';
import { afterPause } from '../../ui/after-pause.ts';
import { t } from '../../ui/l10n.ts';
import { findImageLimits } from './image-limits.ts';
import { canRun } from '../../ui/desktop-only.ts';

const code = 'not-in-lab';
const typingPauseMs = 500;
const charactersMax = 1_000_000;
const languages: readonly string[] = ['yaml', 'dockercompose', 'dockerfile'];

/** Says at each `image:` and `FROM` of the visible files what the lab cannot run, unless a real cluster is chosen. */
export function createImageNotes(cluster: ChosenCluster): Disposable {
  const disposables = new DisposableStore();
  const notes = disposables.add(vscode.languages.createDiagnosticCollection('drydock-images'));
  const refresh = (): void => {
    notes.clear();
    if (cluster.other !== undefined || !readSettings().editorHelp) return;
    for (const { document } of vscode.window.visibleTextEditors)
      if (mayNameImages(document)) notes.set(document.uri, notesOf(document));
  };
  const edited = disposables.add(afterPause(typingPauseMs, refresh));
  disposables.add(vscode.workspace.onDidChangeTextDocument(({ document }) => mayNameImages(document) && edited.soon()));
  disposables.add(vscode.window.onDidChangeVisibleTextEditors(refresh));
  disposables.add(onSettingChange('editorHelp', refresh));
  disposables.add(cluster.onDidChange(refresh));
  disposables.add(vscode.languages.registerCodeActionsProvider(languages, { provideCodeActions }));
  refresh();
  return disposables;
}

const mayNameImages = ({ languageId, uri }: vscode.TextDocument): boolean =>
  languages.includes(languageId) && !isOfLesson(uri);

function notesOf(document: vscode.TextDocument): vscode.Diagnostic[] {
  const text = document.getText();
  if (text.length > charactersMax) return [];
  const isDockerfile = document.languageId === 'dockerfile';
  const isCompose = toolOfFile(document.uri.path, () => text) === 'compose';
  if (!isDockerfile && !isCompose && !looksLikeManifest(text)) return [];
  const wayOut = sayWayOut(isCompose);
  return findImageLimits(text, isDockerfile).map(({ line, column, image, limit }) => {
    const range = new vscode.Range(line, column, line, column + image.length);
    const note = new vscode.Diagnostic(range, `${say(limit, t)} ${wayOut}`, vscode.DiagnosticSeverity.Information);
    return Object.assign(note, { code, source: 'Drydock' });
  });
}

function sayWayOut(isCompose: boolean): string {
  if (!canRun('drydock.runOnRealCluster')) return t('Drydock on the desktop can run your project on a real cluster.');
  return isCompose
    ? t(
        'Use your real Docker in an ordinary terminal, or choose “Run on a Real Cluster” for a Compose file in VS Code on the desktop.',
      )
    : t('Run your project on a real cluster to use it.');
}

function provideCodeActions(
  { uri }: vscode.TextDocument,
  _: vscode.Range,
  { diagnostics }: vscode.CodeActionContext,
): vscode.CodeAction[] {
  if (!canRun('drydock.runOnRealCluster') || !diagnostics.some((each) => each.code === code)) return [];
  const title = t('Run on a real cluster');
  const command = { title, command: 'drydock.runOnRealCluster', arguments: [uri] };
  return [Object.assign(new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix), { command })];
}
