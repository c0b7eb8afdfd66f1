import path from 'node:path';
import type * as vscode from 'vscode';
import { isFinished, type Lesson } from '../../lessons/index.ts';
import { isLessonLab, labIdOf } from '../cluster/lab/lab-ids.ts';
import { labNameOf } from '../cluster/lab/lab-name.ts';
import type { Parts } from '../parts.ts';
import { projectFolder } from '../course/project/project-folder.ts';
import { ask } from '../ui/ask.ts';
import { t } from '../ui/l10n.ts';
import { firstAppFile } from '../course/welcome/first-app.ts';
import { fileUri } from '../ui/local-files.ts';

type Tools = Pick<Parts, 'context' | 'cluster' | 'chosen' | 'library' | 'lessonPanel'>;

/**
 * Returns a function that asks before files go to a lab that they were not written for. It may change the window's lab,
 * and resolves with false if nothing should be sent.
 */
export function createLabQuestion(tools: Tools): (files: readonly vscode.Uri[]) => Promise<boolean> {
  const { cluster, chosen, library, lessonPanel } = tools;
  /** Pairs of a lab and the owner of files that the user has sent there. */
  const accepted = new Set<string>();
  return async ([file]) => {
    if (file === undefined || chosen.other !== undefined) return true;
    const lesson = await findLessonOf(tools, file);
    const labId = lesson && labIdOf(lesson, library.progressOf);
    const shownId = cluster.exerciseId;
    const pair = `${shownId} ${lesson?.id}`;
    if (labId === shownId || ![labId, shownId].some(isLessonLab) || accepted.has(pair)) return true;

    const here = t('Use “{0}”', labNameOf(shownId));
    const name = path.posix.basename(file.path);
    const answer = await ask(
      lesson === undefined
        ? {
            message: t('Which lab is {0} for?', name),
            detail: t('This window shows the lesson’s lab. What you put there is deleted with that lab.'),
            choices: [here, t('Close the Lesson and Use My Lab')],
          }
        : {
            message: t('{0} belongs to the lesson “{1}”.', name, lesson.title),
            detail: t('That lesson has another lab than this window shows. Open the lesson, and then try again.'),
            choices: [t('Open Lesson'), here],
          },
    );
    if (answer === undefined || cluster.exerciseId !== shownId) return false;
    if (answer === here) accepted.add(pair);
    else await (lesson === undefined ? lessonPanel.close() : lessonPanel.open(lesson.id));
    return answer === here || lesson === undefined;
  };
}

/** For the project's files, it is the first milestone that is not finished. The welcome page's app is the user's own. */
async function findLessonOf({ context, library, lessonPanel }: Tools, file: vscode.Uri): Promise<Lesson | undefined> {
  const isIn = (folder: string): boolean => file.toString().startsWith(`${fileUri(folder)}/`);
  if (![context.globalStorageUri.fsPath, projectFolder()].some(isIn)) return undefined; // without reading the lessons
  const owners = (await library.lessons()).filter((lesson) => isIn(library.folderPathOf(lesson)));
  const open = owners.find(({ id }) => id === lessonPanel.lessonId);
  const isFirstApp = owners[0]?.id === firstAppFile.lessonId && file.fsPath.endsWith(firstAppFile.path);
  if (open !== undefined || isFirstApp) return open;
  return owners.find((lesson) => !isFinished(lesson, library.progressOf(lesson.id))) ?? owners.at(-1);
}
