/** The labs that lessons and exercises have left on the disk. Only the user deletes them. */
import { existsSync } from 'node:fs';
import { lstat, readdir } from 'node:fs/promises';
import path from 'node:path';
import { secondLabFolder } from '../../../../tools/shared/index.ts';
import { isLookingBack, type Lesson } from '../../../lessons/index.ts';
import { formatCode, recipeOfLesson } from '../../../practice/index.ts';
import type { StoredLabsView } from '../../../protocol/index.ts';
import { labIdOf, ownLabIdOf, projectLabId } from '../../cluster/lab/lab-ids.ts';
import type { Practice } from '../practice/practice.ts';
import { agrees } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { showWarning } from '../../ui/notifications.ts';
import { tell } from '../../ui/short-notices.ts';
import { deleteSecondCluster } from '../workplace/lesson-labs.ts';
import type { Workplace } from '../workplace/lesson-workplace.ts';
import { isUnused } from '../../cluster/lab/unused-mark.ts';

type Tools = Workplace & { readonly practice: Pick<Practice, 'listLeftLabs' | 'deleteLabs'> };

/** A lesson with the id of its lab. */
interface LessonLab {
  readonly lesson: Lesson;
  readonly labId: string;
}

/** More would push the dialog's buttons out of a small window. */
const namesMax = 20;

/** Measures the labs of all lessons and exercises, with their second clusters. */
export async function viewStoredLabs(tools: Tools): Promise<StoredLabsView> {
  const { cluster, library, practice } = tools;
  const lessons = await library.lessons();
  const labIds = [...lessons.flatMap((lesson) => ownLabIdOf(lesson) ?? []), ...(await library.exercises.stored())];
  const labs = [...new Set(labIds)].map(cluster.folderOf).filter((folder) => existsSync(folder) && !isUnused(folder));
  const secondClusters = lessons
    .filter(({ secondCluster }) => secondCluster !== undefined)
    .map((lesson) => secondLabFolder(library.folderPathOf(lesson)));
  let bytes = 0;
  for (const folder of [...labs, ...secondClusters]) bytes += await measureBytes(folder);

  const exerciseIds = await practice.listLeftLabs();
  const finishedCount = (await listFinishedLabs(tools)).length + exerciseIds.length;
  return { count: labs.length, bytes, finishedCount, exerciseCodes: exerciseIds.flatMap(exerciseCodeOf) };
}

/** Asks, and then deletes the labs of finished lessons and of exercises that the learner has left. */
export async function deleteFinishedLabs(tools: Tools): Promise<void> {
  const { cluster, library, practice } = tools;
  const named = await listFinishedLabs(tools);
  const exerciseIds = await practice.listLeftLabs();
  if (named.length + exerciseIds.length === 0 || !(await mayDelete(named, exerciseIds))) return;

  // Another window may have taken a lesson up again while the dialog was open.
  const finished = (await listFinishedLabs(tools)).filter(({ labId }) => named.some((lab) => lab.labId === labId));
  for (const { lesson, labId } of finished) {
    if (!(await cluster.removeIfIdle(labId))) continue;
    await deleteSecondCluster(tools, lesson);
    library.saveProgress(lesson.id, { ...library.progressOf(lesson.id), isCleanedUp: true });
  }
  await practice.deleteLabs(exerciseIds);

  const labIds = [...named.map(({ labId }) => labId), ...exerciseIds];
  const leftCount = labIds.map(cluster.folderOf).filter(existsSync).length;
  if (leftCount === 0) tell(t('Labs deleted: {0}', labIds.length));
  else void showWarning(t('Labs that are in use, and were not deleted: {0}', leftCount));
}

/** Without the lab that the window shows, and without the project's, which all milestones share. */
async function listFinishedLabs({ cluster, library }: Workplace): Promise<readonly LessonLab[]> {
  return (await library.lessons()).flatMap((lesson) => {
    const labId = labIdOf(lesson, library.progressOf);
    if (labId === undefined || labId === projectLabId || labId === cluster.exerciseId) return [];
    const isFinished = isLookingBack(lesson, library.progressOf(lesson.id));
    return isFinished && existsSync(cluster.folderOf(labId)) ? [{ lesson, labId }] : [];
  });
}

function mayDelete(lessons: readonly LessonLab[], exerciseIds: readonly string[]): Promise<boolean> {
  const titles = lessons.map(({ lesson }) => lesson.title);
  const paragraphs = [
    t('This deletes all objects, containers, images and volumes in these labs, also those that you made yourself.'),
    ...(titles.length === 0 ? [] : [t('Finished lessons: {0}', listNames(titles))]),
    ...(exerciseIds.length === 0
      ? []
      : [t('Earlier exercises, solved or not: {0}', listNames(exerciseIds.flatMap(exerciseCodeOf)))]),
    t('Your own lab, the project, unfinished lessons, your files and your notes stay.'),
  ];
  return agrees({ message: t('Delete the finished labs?'), detail: paragraphs.join('\n\n'), yes: t('Delete') });
}

function listNames(names: readonly string[]): string {
  const shown = names.slice(0, namesMax).join(' · ');
  return names.length > namesMax ? `${shown} ${t('… and {0} more', names.length - namesMax)}` : shown;
}

function exerciseCodeOf(lessonId: string): readonly string[] {
  const recipe = recipeOfLesson(lessonId);
  return recipe === undefined ? [] : [formatCode(recipe)];
}

/** It follows no link. A running lab may delete a file meanwhile, which then counts as empty. */
async function measureBytes(file: string): Promise<number> {
  const found = await lstat(file).catch(() => undefined);
  if (found?.isDirectory() !== true) return found?.size ?? 0;
  const names = await readdir(file).catch(() => []);
  const sizes = await Promise.all(names.map((name) => measureBytes(path.join(file, name))));
  return sizes.reduce((sum, size) => sum + size, 0);
}
