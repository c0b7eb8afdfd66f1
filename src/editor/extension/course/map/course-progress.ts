/** What a learner can do with the progress of the whole course: print, export, import, reset. */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import * as vscode from 'vscode';
import { escapeHtml } from '../../../../base/index.ts';
import {
  beginsLikeProgressFile,
  isFinished,
  isSecondCopy,
  keyOf,
  type Lesson,
  mergeProgress,
  noProgress,
  parseExportedFiles,
  parseProgressFile,
  practiceInFile,
} from '../../../lessons/index.ts';
import { exportFileName, mergeRecords, parseRecord } from '../../../practice/index.ts';
import type { LessonRecord } from '../../../protocol/index.ts';
import { isLessonLab, labIdOf, ownLabIdOf } from '../../cluster/lab/lab-ids.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import type { Practice } from '../practice/practice.ts';
import type { PracticeStore } from '../library/practice-store.ts';
import { agrees, ask, askText } from '../../ui/ask.ts';
import { chooseFileToRead } from '../../ui/choose-file.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { requireTrust } from '../../ui/require-trust.ts';
import { showInformation, showWarning } from '../../ui/notifications.ts';
import { openSavedFile } from '../../ui/open-saved-file.ts';
import { tell } from '../../ui/short-notices.ts';
import { readUserText, sayReadError } from '../../ui/user-text.ts';
import { deleteBackup } from '../scene/lesson-files.ts';
import { clearLesson } from '../workplace/lesson-labs.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import type { LessonPanel } from '../panel/lesson-panel.ts';
import { formatSummaries } from './summary-markdown.ts';
import { fileUri } from '../../ui/local-files.ts';
import { isAvailable } from '../../runtime/runtime.ts';
import { tryDownload } from '../../ui/download.ts';
import { terminalHomeOf } from '../../views/terminal/own-folder.ts';
import { canTake } from '../library/lesson-needs.ts';
import { listSome, offerToSave, warnOfGaps } from './export-gaps.ts';
import {
  findLearnerFolders,
  formatExport,
  importFiles,
  progressFileBytesMax,
  sayRefusedPath,
} from './learner-files.ts';

const printStyles =
  'body{font:11pt/1.5 system-ui,sans-serif;max-width:44em;margin:2em auto;word-break:keep-all}section{break-inside:avoid;border-top:1px solid #999}h2{font-size:13pt;margin-bottom:0}h3{font-size:10pt;margin:.6em 0 0}p,ul{margin:0 0 .6em}';

/** Saves a page that a browser can print, because a panel of VS Code can't. */
export async function printRecords(records: readonly LessonRecord[]): Promise<void> {
  const tag = (name: string, text: string) => `<${name}>${escapeHtml(text)}</${name}>`;
  const { language } = currentLanguage();
  const heading = `Drydock: ${t('What I have done')}`;
  const lessons = records.map(({ title, state, sections }) => {
    const lists = sections.map(
      (section) => `${tag('h3', section.title)}<ul>${section.lines.map((line) => tag('li', line)).join('')}</ul>`,
    );
    return `<section>${tag('h2', title)}${tag('p', state)}${lists.join('')}</section>`;
  });
  const page = [
    `<!DOCTYPE html><html lang="${language}"><meta charset="UTF-8">${tag('title', heading)}<style>${printStyles}</style>`,
    tag('h1', heading),
    tag('p', new Date().toLocaleDateString(language, { dateStyle: 'long' })),
    ...lessons,
  ];
  const uri = await saveAs('drydock-record.html', page.join('\n'));
  if (uri !== undefined && vscode.env.remoteName === undefined) await openSavedFile(uri);
}

/** Saves the summaries and notes of all finished lessons in a Markdown file that the user chooses, and opens it. */
export async function saveSummaries(library: LessonLibrary): Promise<void> {
  const finished = (await library.lessons()).filter((lesson) => isFinished(lesson, library.progressOf(lesson.id)));
  if (finished.length === 0) return void showWarning(t('There are no summaries to save yet. Finish a lesson first.'));
  const sections = finished.map(async (lesson) => ({
    title: lesson.title,
    // A mistake in one teacher's summary must not cost the learner all the others.
    summary: await library.summaryOf(lesson).catch((error: unknown) => new Error(sayReadError(error))),
    sentences: lesson.steps.flatMap((step) => library.progressOf(lesson.id).texts[keyOf(step, '')] ?? []),
    note: library.progressOf(lesson.id).note,
  }));
  const uri = await saveAs('drydock-summaries.md', formatSummaries(await Promise.all(sections), t));
  if (uri !== undefined) await vscode.window.showTextDocument(uri, { viewColumn: editorColumn(), preview: false });
}

/**
 * Saves progress, answers and notes in a file that is named after the learner. It also has the learner's files, unless
 * these are in folders of the computer.
 */
export async function exportProgress(
  library: LessonLibrary,
  store: PracticeStore,
  context: vscode.ExtensionContext,
): Promise<void> {
  const hasFiles = !isAvailable('folders');
  if (hasFiles && (await offerToSave()) === 'cancelled') return;
  const pupilName = await askText({
    title: t('Your name'),
    prompt: t('The file gets this name, so a teacher sees whose it is. You can leave it empty.'),
    value: store.get().pupilName,
    ignoreFocusOut: true,
  });
  if (pupilName === undefined) return;
  store.update({ pupilName });

  const progress = await library.allProgress();
  const folders = hasFiles ? await findLearnerFolders(library) : new Map();
  const { text, leftOut } = await formatExport(progress, store.get().record, folders);
  await saveAs(exportFileName(pupilName), text);
  if (hasFiles) await warnOfGaps(folders, leftOut, terminalHomeOf(context));
}

/** Adds the progress and the files of an export that the user chooses. See mergeProgress and importFiles. */
export async function importProgress(library: LessonLibrary, store: PracticeStore): Promise<void> {
  requireTrust();
  const uri = await chooseFileToRead({ defaultUri: usualFolder(), filters: { JSON: ['json'] } });
  if (uri === undefined) return;
  const text = (await vscode.workspace.fs.stat(uri)).size > progressFileBytesMax ? '' : await readUserText(uri);
  const imported = parseProgressFile(text, await library.lessons());
  if (imported === undefined && beginsLikeProgressFile(text)) throw new Error(sayDamaged());
  if (imported === undefined)
    throw new Error(t('This is not a Drydock progress file. Choose a file that “Export…” has saved.'));
  if (imported === 'newer')
    throw new Error(t('This file was made by a newer Drydock, nothing was changed. Update Drydock to import it.'));
  if ((await importFilesOf(text, library)) === 'cancelled') return;

  const known = (await library.lessons()).filter(({ id }) => imported.has(id));
  for (const lesson of known) {
    const merged = mergeProgress(library.progressOf(lesson.id), imported.get(lesson.id) ?? noProgress);
    library.saveProgress(lesson.id, { ...merged, isInOwnLab: isLessonLab(labIdOf(lesson, library.progressOf)) });
  }
  store.update({ record: mergeRecords(store.get().record, parseRecord(practiceInFile(text))) });
  const found = [...imported.keys()].filter((id) => !isSecondCopy(id, imported));
  tell(t('Lessons imported: {0} of {1}', known.length, found.length));
}

const sayDamaged = (): string => t('Nothing was imported, because the export is damaged. Export again.');

/** Asks first, because an export may be someone else's, and lessons run the programs in their folders. */
async function importFilesOf(text: string, library: LessonLibrary): Promise<'done' | 'cancelled'> {
  const parsed = parseExportedFiles(text);
  if (parsed.type === 'damaged') throw new Error(sayDamaged());
  if (parsed.type === 'refusedPath') throw new Error(sayRefusedPath(parsed.path));
  if (parsed.files.length === 0) return 'done';

  const withFiles = t('Import the files too');
  const answer = await ask({
    message: t('This export also has files ({0}). Import them?', parsed.files.length),
    detail: t('Lessons can run them, so import only files that you trust. A file that they replace moves to a backup.'),
    choices: [withFiles, t('Only the progress')],
  });
  if (answer !== withFiles) return answer === undefined ? 'cancelled' : 'done';

  const folders = await findLearnerFolders(library);
  const { count, backups } = await importFiles(folders, parsed.files);
  const workspace = parsed.files.some(({ folder }) => folder === 'workspace') && folders.get('workspace')?.path;
  const sentences = [
    t('{0} of {1} files were imported.', count, parsed.files.length),
    workspace && t('Those of the workspace are in {0}.', workspace),
    backups.length > 0 && t('The files that they replaced are in {0}.', listSome(backups)),
  ];
  void showInformation(sentences.filter(Boolean).join(' '));
  return 'done';
}

/** Asks, then deletes all progress and what the lessons have made. */
export async function resetProgress(
  library: LessonLibrary,
  lessonPanel: LessonPanel,
  cluster: WindowLabs,
  practice: Practice,
): Promise<void> {
  const isWanted = await agrees({
    message: t('Start the whole course over?'),
    detail: [
      t('This deletes your progress, answers and notes, and the files and objects of all lessons that you began.'),
      t(
        'It also deletes the labs of all lessons, exercises and the project, with their data, and the lessons’ backups.',
      ),
    ].join('\n'),
    yes: t('Start over'),
  });
  if (!isWanted) return;
  await lessonPanel.close();
  const begun = await library.allProgress();
  const hasLab = (lesson: Lesson) =>
    isLessonLab(ownLabIdOf(lesson)) && existsSync(cluster.folderOf(ownLabIdOf(lesson)));
  // Those that may have stopped a part of the cluster come first: until then, nothing can be deleted.
  const lessons = (await library.lessons())
    .filter((lesson) => begun.has(lesson.id) || hasLab(lesson))
    .toSorted((a, b) => Number(b.usesWholeCluster) - Number(a.usesWholeCluster));
  for (const lesson of lessons) {
    // One that cannot be taken here has only imported progress.
    if (canTake(lesson)) {
      await clearLesson({ cluster, library }, lesson);
      if (lesson.milestone === undefined) await deleteBackup(await library.folderOf(lesson, true));
    }
    library.saveProgress(lesson.id, noProgress);
  }
  await practice.reset();
}

/** Asks where to save a text, and suggests a name. Undefined if the user cancels, and after a download. */
export async function saveAs(name: string, text: string): Promise<vscode.Uri | undefined> {
  if (await tryDownload(name, text)) return undefined;
  const uri = await vscode.window.showSaveDialog({ defaultUri: vscode.Uri.joinPath(usualFolder(), name) });
  if (uri === undefined) return undefined;
  await vscode.workspace.fs.writeFile(uri, Buffer.from(text));
  tell(t('Saved: {0}', uri.fsPath));
  return uri;
}

/** Where dialogs for files begin. */
export const usualFolder = (): vscode.Uri => vscode.workspace.workspaceFolders?.[0]?.uri ?? fileUri(homedir());
