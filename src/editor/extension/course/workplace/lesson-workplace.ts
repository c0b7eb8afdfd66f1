import { writeFile } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import path from 'node:path';
import * as vscode from 'vscode';
import { writeUserFile } from '../../../../platform/real/index.ts';
import { findMark, type Lesson, type LessonSummary } from '../../../lessons/index.ts';
import { ProtocolError } from '../../../../formats/messages/index.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import type { TerminalPlace } from '../../views/terminal/terminal-tab.ts';
import { t } from '../../ui/l10n.ts';
import { showWarning } from '../../ui/notifications.ts';
import { saveUnlessMisread } from '../../ui/user-text.ts';
import { lessonKubeconfig, terminalFolderOf } from '../scene/lesson-files.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { withRepositoryPath } from '../scene/lesson-repository.ts';
import type { WindowLayout } from '../layout/window-layout.ts';
import { fileUri } from '../../ui/local-files.ts';

/** The solutions of exercises use this name. */
const scratchFile = 'task.yaml';

/** Where a learner works: in the lab, and in a private copy of a lesson's files. */
export interface Workplace {
  readonly cluster: WindowLabs;
  readonly library: LessonLibrary;
}

/**
 * A terminal in the lesson's folder and namespace. Writes its kubeconfig if that is missing. After the clean-up that
 * namespace is gone, so the terminal uses `default`.
 */
export async function terminalPlaceOf(
  { cluster, library }: Workplace,
  lesson: Lesson,
  which: Pick<TerminalPlace, 'name' | 'role'> = { name: lesson.title },
): Promise<TerminalPlace> {
  const labId = cluster.exerciseId;
  const folder = await library.folderOf(lesson);
  const namespace = library.progressOf(lesson.id).isCleanedUp ? 'default' : lesson.namespace;
  const pinContext = async (): Promise<string> => {
    if (cluster.exerciseId !== labId) throw new vscode.CancellationError(); // the window has left the lesson
    const { kubeconfigPath, credentials } = await cluster.start();
    return lessonKubeconfig(folder, namespace, kubeconfigPath, {
      credentials,
      onSwitch: (from) => void showWarning(t('Switched back to the lab: “{0}” is another cluster.', from)),
      onDamage: (copy) => void showWarning(t('A damaged kubeconfig was replaced. A copy is in {0}', copy)),
    });
  };
  const kubeconfig = await pinContext();
  return {
    ...which,
    lesson: { id: lesson.id, folder },
    folder: terminalFolderOf(lesson, folder),
    kubeconfig,
    pinContext,
  };
}

/** Saves the learner's changes to the lesson's files, so that a command reads what the editor shows. */
export async function saveLessonFiles({ library }: Workplace, lesson: Lesson): Promise<void> {
  const own = await urisOf(library, lesson);
  for (const document of vscode.workspace.textDocuments)
    if (document.isDirty && own.includes(document.uri.toString())) await saveUnlessMisread(document);
}

/** Saves every changed file in a lesson's folder, so that a backup has it. Rejects if one stays unsaved. */
export async function saveAllLessonFiles({ library }: Workplace, lesson: Lesson): Promise<void> {
  const folder = `${fileUri(library.folderPathOf(lesson))}/`;
  for (const document of vscode.workspace.textDocuments) {
    if (!document.isDirty || !document.uri.toString().startsWith(folder)) continue;
    await saveUnlessMisread(document);
    if (document.isDirty)
      throw new Error(t('{0} could not be saved. Save or close it, and try again.', path.basename(document.fileName)));
  }
}

/** Opens a file of the lesson, and marks a text in it, or else its first blank. Refuses all other files. */
export async function openLessonFile(
  { library, layout }: Workplace & { readonly layout: WindowLayout },
  lesson: Lesson,
  file: { readonly path: string; readonly lineWith?: string | undefined },
  viewColumn: vscode.ViewColumn,
): Promise<void> {
  if (!filesOf(lesson).includes(file.path)) throw new ProtocolError('the lesson has no such file');
  const folder = await library.folderOf(lesson);
  const document = await vscode.workspace.openTextDocument(fileUri(path.join(folder, file.path)));
  const wasInSight = vscode.window.visibleTextEditors.some((editor) => editor.document === document);
  const { editor, selection } = await layout.showFile(() => showAtMark(document, file.lineWith ?? '___', viewColumn));
  if (selection === undefined) return;
  // Scrolls as little as it can: the lines above explain the mark, and the Apply link is above the first one.
  const lastGap = selection.start.line + gapLinesBelow(document, selection.start.line);
  const isBlockKey = selection.isEmpty && lastGap + 1 < document.lineCount;
  const wanted = selection.union(document.lineAt(isBlockKey ? lastGap + 1 : lastGap).range);
  if (!wasInSight) editor.revealRange(document.lineAt(0).range); // VS Code has centered a mark that was out of view
  if (!wasInSight || !editor.visibleRanges.some((range) => range.contains(wanted))) editor.revealRange(wanted);
}

/** How far below a line its last neighbouring gap is. Only as many lines count as a small editor shows. */
function gapLinesBelow(document: vscode.TextDocument, line: number): number {
  const lines = document.getText(new vscode.Range(line, 0, line + 10, 0)).split('\n');
  return Math.max(
    0,
    lines.findLastIndex((text) => text.includes('___')),
  );
}

/** Opens a file for the learner's own manifests, in the terminal's folder. At first it is empty. */
export async function openScratchFile(
  { library, layout }: Workplace & { readonly layout: WindowLayout },
  lesson: Lesson,
  viewColumn: vscode.ViewColumn,
): Promise<void> {
  const file = path.join(await library.folderOf(lesson), scratchFile);
  await writeFile(file, '', { flag: 'a' });
  await layout.showFile(() => vscode.window.showTextDocument(fileUri(file), { viewColumn, preview: false }));
}

/** Writes a summary's file into the terminal's folder, and returns its URI. An existing file is kept as it is. */
export async function createSummaryFile(
  { library }: Pick<Workplace, 'library'>,
  lesson: Lesson,
  { name, content }: NonNullable<LessonSummary['file']>,
): Promise<vscode.Uri> {
  const file = path.join(terminalFolderOf(lesson, await library.folderOf(lesson)), name);
  if (!existsSync(file)) await writeUserFile(file, withRepositoryPath(`${content}\n`, path.dirname(file)));
  return fileUri(file);
}

/** Closes the saved files of a lesson. Once its namespace is gone, the editor would mark them as wrong. */
export async function closeLessonFiles({ library }: Pick<Workplace, 'library'>, lesson: Lesson): Promise<void> {
  const own = await urisOf(library, lesson);
  const folder = fileUri(path.join(await library.folderOf(lesson), path.sep)).toString();
  // The project's folder outlives its milestones.
  const isOwn = (uri: string): boolean => (lesson.milestone ? own.includes(uri) : uri.startsWith(folder));
  const tabs = vscode.window.tabGroups.all
    .flatMap((group) => group.tabs)
    .filter(({ input, isDirty }) => !isDirty && input instanceof vscode.TabInputText && isOwn(input.uri.toString()));
  await vscode.window.tabGroups.close(tabs, true);
}

/** True if the command applies a file, and the learner has no unsaved one in sight. Then the graph has more to show. */
export const isDoneWithFile = (command: string): boolean =>
  /^\s*(?:kubectl|k) (?:apply|create|replace) .*-(?:[fk]|-filename|-kustomize)\b/.test(command) && !showsUnsavedFile();

/** True if the learner is still editing a file that is in sight. */
export const showsUnsavedFile = (): boolean =>
  vscode.window.visibleTextEditors.some(({ document }) => document.isDirty);

/** True if one of these files of a lesson is in sight. */
export const showsOneOf = (files: readonly string[]): boolean =>
  vscode.window.visibleTextEditors.some(({ document }) => files.some((file) => document.uri.path.endsWith(`/${file}`)));

async function urisOf(library: LessonLibrary, lesson: Lesson): Promise<readonly string[]> {
  const folder = await library.folderOf(lesson);
  return [...filesOf(lesson), scratchFile].map((file) => fileUri(path.join(folder, file)).toString());
}

const filesOf = ({ steps }: Lesson) => steps.flatMap(({ files }) => files);

/**
 * Gives the editor the focus and the selection in one request, so that the first key already replaces the mark. Before
 * that, it adds the space that a value needs after its key.
 */
async function showAtMark(
  document: vscode.TextDocument,
  mark: string,
  viewColumn: vscode.ViewColumn,
): Promise<{ readonly editor: vscode.TextEditor; readonly selection: vscode.Range | undefined }> {
  const show = (options: vscode.TextDocumentShowOptions) =>
    vscode.window.showTextDocument(document, { viewColumn, preview: false, ...options });
  const found = findMark(document.uri.path, document.getText(), mark);
  if (found?.lacksSpace) {
    const unfocused = await show({ preserveFocus: true });
    await unfocused.edit((edit) => edit.insert(document.positionAt(found.start), ' '));
  }

  const span = findMark(document.uri.path, document.getText(), mark);
  const selection = span && new vscode.Range(document.positionAt(span.start), document.positionAt(span.end));
  return { editor: await show(selection === undefined ? {} : { selection }), selection };
}
