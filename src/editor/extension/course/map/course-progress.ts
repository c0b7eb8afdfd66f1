/** What a learner can do with the progress of the whole course: print, summarize, reset. */
import { existsSync } from 'node:fs';
import * as vscode from 'vscode';
import { escapeHtml } from '../../../../base/index.ts';
import { isFinished, keyOf, type Lesson, noProgress } from '../../../lessons/index.ts';
import type { LessonRecord } from '../../../protocol/index.ts';
import { isLessonLab, ownLabIdOf } from '../../cluster/lab/lab-ids.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import type { Practice } from '../practice/practice.ts';
import { agrees } from '../../ui/ask.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { showWarning } from '../../ui/notifications.ts';
import { openSavedFile } from '../../ui/open-saved-file.ts';
import { sayReadError } from '../../ui/user-text.ts';
import { deleteBackup } from '../scene/lesson-files.ts';
import { clearLesson } from '../workplace/lesson-labs.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import type { LessonPanel } from '../panel/lesson-panel.ts';
import { formatSummaries } from './summary-markdown.ts';
import { saveAs } from '../../ui/save-as.ts';
import { canTake } from '../library/lesson-needs.ts';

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
