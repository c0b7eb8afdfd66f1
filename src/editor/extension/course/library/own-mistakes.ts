/** Checks the lessons of the workspace, when one is saved and before they are published. */
import { readdir } from 'node:fs/promises';
import path from 'node:path';
import * as vscode from 'vscode';
import { createMutex, type Disposable, DisposableStore, type Listen, messageOf, say } from '../../../../base/index.ts';
import { decodeTextFile } from '../../../../formats/index.ts';
import { openTextFolder } from '../../../../platform/real/index.ts';
import { findLessonMistakes, type LessonMistake } from '../../../lessons/index.ts';
import { t, translateServerTexts } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import { hideErrorToasts, showError } from '../../ui/notifications.ts';
import { templateFolderIn, workspaceLessonFolders } from './workspace-lessons.ts';

/** A mistake in a lesson of the workspace. */
export interface OwnMistake extends LessonMistake {
  /** The path of the lesson's folder. */
  readonly folder: string;
}

/** Reads each lesson of the workspace from the disk. */
export async function findOwnMistakes(extensionPath: string): Promise<readonly OwnMistake[]> {
  const mistakes: OwnMistake[] = [];
  for (const parent of workspaceLessonFolders()) {
    const entries = await readdir(parent, { withFileTypes: true }).catch(() => []); // most workspaces have none
    for (const folder of entries.filter((entry) => entry.isDirectory()).map(({ name }) => path.join(parent, name))) {
      const template = await openTextFolder(templateFolderIn(extensionPath), decodeTextFile);
      const found = await findLessonMistakes(await openTextFolder(folder, decodeTextFile), template);
      mistakes.push(...found.map((mistake) => ({ ...mistake, folder })));
    }
  }
  return mistakes;
}

/** The mistake with its file and line. */
export const sayMistakeWithPlace = (mistake: LessonMistake): string =>
  t('{0}, line {1}: {2}', mistake.file, mistake.line, sayProblem(mistake));

const sayProblem = ({ problem }: LessonMistake): string => translateServerTexts(say(problem, t), 'server');

/** After each change of the lessons, underlines their mistakes, and names a new one in a notification. */
export function followOwnMistakes(
  extensionPath: string,
  onDidChangeLessons: Listen<void>,
  log: Pick<vscode.LogOutputChannel, 'error'>,
): Disposable {
  const disposables = new DisposableStore();
  const underlines = disposables.add(vscode.languages.createDiagnosticCollection('drydock-lessons'));
  const mutex = createMutex();
  let known: readonly string[] = [];
  let shown: string | undefined;

  const review = async (): Promise<void> => {
    const mistakes = await findOwnMistakes(extensionPath);
    if (disposables.isDisposed) return;
    underlines.clear();
    underlines.set(mistakes.flatMap(toUnderline));

    // The other language is left behind from the first save on, and only has to be right when it is published.
    const sentences = mistakes
      .filter(({ type }) => type !== 'leftBehind')
      .map((one) => t('The lesson {0} has a mistake: {1}', path.basename(one.folder), sayMistakeWithPlace(one)));
    const fresh = sentences.find((sentence) => !known.includes(sentence));
    known = sentences;
    if (fresh === undefined && sentences.includes(shown ?? '')) return;
    if (shown !== undefined) hideErrorToasts();
    shown = fresh;
    if (fresh !== undefined) void showError(fresh, t('Close'));
  };
  disposables.add(onDidChangeLessons(() => void mutex(review).catch((error: unknown) => log.error(messageOf(error)))));
  return disposables;
}

function toUnderline(mistake: OwnMistake): readonly [vscode.Uri, vscode.Diagnostic[]][] {
  const { type, folder, file, line } = mistake;
  const uri = fileUri(path.join(folder, file));
  // The language server underlines these while the teacher types.
  if (type === 'unreadable' && file === 'lesson.yaml' && uri.scheme === 'file') return [];
  const { Error: error, Warning: warning } = vscode.DiagnosticSeverity;
  const wholeLine = new vscode.Range(line - 1, 0, line - 1, Number.MAX_SAFE_INTEGER);
  const diagnostic = new vscode.Diagnostic(wholeLine, sayProblem(mistake), type === 'leftBehind' ? warning : error);
  return [[uri, [Object.assign(diagnostic, { source: 'Drydock' })]]];
}
