import { isFinished, type Lesson, noProgress } from '../../lessons/index.ts';
import { needsOwnLab } from '../../practice/index.ts';
import { agrees } from '../ui/ask.ts';
import { t } from '../ui/l10n.ts';
import { backupFolder } from './lesson-files.ts';
import type { Workplace } from './lesson-workplace.ts';

/** Deletes the objects, files and progress of a lesson that is not open. Its notes stay. */
export async function forgetLesson({ cluster, library }: Workplace, lesson: Lesson): Promise<void> {
  if (!needsOwnLab(lesson)) await library.sceneOf(lesson, await cluster.own.start()).clear();
  await library.folderOf(lesson, true);
  library.saveProgress(lesson.id, { ...noProgress, note: library.progressOf(lesson.id).note });
}

/** Removes what a lesson has in the cluster, because another one needs the room. If it is not done, it starts over. */
export async function makeRoom({ cluster, library }: Workplace, lesson: Lesson): Promise<void> {
  const progress = library.progressOf(lesson.id);
  if (!isFinished(lesson, progress)) return forgetLesson({ cluster, library }, lesson);
  if (needsOwnLab(lesson)) return;
  await library.sceneOf(lesson, await cluster.own.start()).clear();
  library.saveProgress(lesson.id, { ...progress, isCleanedUp: true });
}

/** Asks before a lesson starts over. Says what is deleted. */
export function mayStartOver({
  id,
  nodes,
  title,
  namespace,
  resources,
  usesWholeCluster,
  steps,
  milestone,
  emptyMachines,
}: Lesson): Promise<boolean> {
  const question = { message: t('Start the lesson “{0}” over?', title), yes: t('Start over') };
  if (emptyMachines)
    return agrees({
      ...question,
      detail: [
        t('This deletes your progress in this lesson and your changes to its files.'),
        t('This deletes the cluster that you built, and all files on its machines. Your own lab is untouched.'),
      ].join('\n'),
    });
  if (needsOwnLab({ id, usesWholeCluster }))
    return agrees({
      ...question,
      detail: t('This deletes the throw-away lab and your changes to the exercise’s files.'),
    });
  const names = resources.map(({ resource, name, labelSelector }) =>
    name === undefined ? `${resource} (${labelSelector ?? ''})` : `${resource}/${name}`,
  );
  return agrees({
    ...question,
    detail: [
      milestone
        ? t('This deletes your progress in this milestone. The project’s files stay.')
        : t('This deletes your progress in this lesson and your changes to its files.'),
      ...(!milestone && steps.some(({ files }) => files.length > 0)
        ? [t('A copy of each lesson file that you changed stays in the lesson’s folder, in {0}.', `${backupFolder}/`)]
        : []),
      ...(namespace === 'default' ? [] : [t('It also deletes the namespace {0} with everything in it.', namespace)]),
      ...(names.length === 0
        ? []
        : [t('These objects are deleted too, if the lesson has made them: {0}', names.join(', '))]),
      ...(usesWholeCluster
        ? [t('All faults are repaired, and nodes that were cordoned during the lesson are uncordoned.')]
        : []),
      ...(nodes ? [t('The configuration of all nodes is restored. Changed files are backed up on their node.')] : []),
    ].join('\n'),
  });
}
