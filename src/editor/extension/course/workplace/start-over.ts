import { isFinished, type Lesson, withoutWork } from '../../../lessons/index.ts';
import { needsOwnLab } from '../../../practice/index.ts';
import { labIdOf } from '../../cluster/lab/lab-ids.ts';
import { labNameOf } from '../../cluster/lab/lab-name.ts';
import { agrees } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { backupFolder } from '../scene/lesson-files.ts';
import { clearLesson } from './lesson-labs.ts';
import { saveAllLessonFiles, type Workplace } from './lesson-workplace.ts';

/** Deletes the objects of a lesson that has no session, and replaces its files. */
export async function deleteLessonWork(tools: Workplace, lesson: Lesson): Promise<void> {
  await saveAllLessonFiles(tools, lesson);
  await clearLesson(tools, lesson, () => tools.library.renewFiles(lesson));
}

/** Deletes the objects, files and progress of a lesson that is not open. Its notes stay. */
export async function forgetLesson(tools: Workplace, lesson: Lesson): Promise<void> {
  const { library } = tools;
  await deleteLessonWork(tools, lesson);
  library.saveProgress(lesson.id, withoutWork(library.progressOf(lesson.id)));
}

/** Removes what a lesson has in the user's lab, because another one needs the room. If it is not done, it starts over. */
export async function makeRoom({ cluster, library }: Workplace, lesson: Lesson): Promise<void> {
  const progress = library.progressOf(lesson.id);
  const goesOnThere = labIdOf(lesson, library.progressOf) === undefined;
  if (goesOnThere && !isFinished(lesson, progress)) return forgetLesson({ cluster, library }, lesson);
  await library.sceneOf(lesson, await cluster.own.start()).clear();
  if (goesOnThere) library.saveProgress(lesson.id, { ...progress, isCleanedUp: true });
}

/** Asks before *Clean up* deletes the lab of a lesson or of the project. */
export const mayDeleteLab = (labId: string | undefined): Promise<boolean> =>
  agrees({ message: t('Clean up this lesson?'), detail: describeLabLoss(labId), yes: t('Clean up') });

const describeLabLoss = (labId: string | undefined): string =>
  t('This deletes “{0}” with all its objects, containers and data. Your own lab is untouched.', labNameOf(labId));

/** Says what the project and a lesson on empty machines offer in place of a replay. Resolves with true for *Start over*. */
export function offerStartOver({ milestone }: Lesson): Promise<boolean> {
  return agrees({
    message: t('This lesson can’t go back to a single step.'),
    detail: milestone
      ? t(
          'The project’s files are yours, so nothing replaces them. The hints lead to a solution. “Start over” makes a new lab, and applies the earlier milestones from your files. Where a file is missing or empty, it uses the example.',
        )
      : t(
          'The hints lead to a solution. “{0}” on a node undoes its set-up. “Start over” gives you empty machines again.',
          'kubeadm reset',
        ),
    yes: t('Start over'),
  });
}

/** Asks before a lesson starts over. Says what is deleted. */
export function mayStartOver(
  { id, nodes, title, namespace, resources, usesWholeCluster, steps, milestone, emptyMachines }: Lesson,
  labId: string | undefined,
): Promise<boolean> {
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
  const inUsersLab = [
    ...(namespace === 'default' ? [] : [t('It also deletes the namespace {0} with everything in it.', namespace)]),
    ...(names.length === 0
      ? []
      : [t('These objects are deleted too, if the lesson has made them: {0}', names.join(', '))]),
    ...(usesWholeCluster
      ? [t('All faults are repaired, and nodes that were cordoned during the lesson are uncordoned.')]
      : []),
    ...(nodes ? [t('The configuration of all nodes is restored. Changed files are backed up on their node.')] : []),
  ];
  return agrees({
    ...question,
    detail: [
      milestone
        ? t('This deletes your progress in this milestone. The project’s files stay.')
        : t('This deletes your progress in this lesson and your changes to its files.'),
      ...(!milestone && steps.some(({ files }) => files.length > 0)
        ? [t('A copy of each lesson file that you changed stays in the lesson’s folder, in {0}.', `${backupFolder}/`)]
        : []),
      ...(labId === undefined ? inUsersLab : [describeLabLoss(labId)]),
    ].join('\n'),
  });
}
