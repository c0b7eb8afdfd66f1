import type { Lesson, ReplayTarget } from '../../../lessons/index.ts';
import { mayRestoreNodesOf } from '../../cluster/break/restore-nodes.ts';
import { labIdOf } from '../../cluster/lab/lab-ids.ts';
import { backupFolder } from '../scene/lesson-files.ts';
import type { Workplace } from '../workplace/lesson-workplace.ts';
import { findProgram } from '../../views/terminal/find-program.ts';
import { agrees } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';

/** Asks before a replay, and says what it replaces. */
export async function mayReplay(
  { cluster, library }: Workplace,
  lesson: Lesson,
  { stepId, isShown, isResumed }: ReplayTarget,
  isRetry: boolean,
): Promise<boolean> {
  const title = lesson.steps.find(({ id }) => id === stepId)?.title ?? stepId;
  const questions = {
    show: { message: t('Show how “{0}” is done?', title), yes: t('Show me') },
    retry: { message: t('Retry the step “{0}”?', title), yes: t('Retry this step') },
    start: { message: t('Start at the step “{0}”?', title), yes: t('Start here') },
    resume: { message: t('Rebuild the lab up to the step “{0}”?', title), yes: t('Rebuild the lab') },
  };
  const isInUsersLab = labIdOf(lesson, library.progressOf) === undefined;
  const replacing = [
    t(
      'The lesson’s lab is deleted, and rebuilt up to this step with the names and words that you entered. The example’s files replace yours.',
    ),
    t('Files that you changed are saved in {0} first. Your notes and guesses stay.', `${backupFolder}/`),
  ];
  const resuming = t(
    'The lesson’s lab is deleted, and rebuilt from the example’s solutions with the names and words that you entered. Your files and your done steps stay.',
  );
  const detail = [
    ...(isResumed ? [resuming] : replacing),
    ...(isInUsersLab ? [t('The lesson’s objects in your own lab are cleaned up.')] : []),
    ...(!isResumed && (isShown || !isRetry) ? [t('A step that you have not done yourself is marked as shown.')] : []),
  ].join('\n');
  const opening = isRetry ? 'retry' : 'start';
  const question = isResumed ? questions.resume : questions[isShown ? 'show' : opening];
  if (!(await agrees({ ...question, detail }))) return false;
  const session = isInUsersLab ? cluster.own.session : undefined;
  return session === undefined || mayRestoreNodesOf(session, lesson);
}

/** Rejects if git is missing. */
export async function requireGit({ repository }: Lesson): Promise<void> {
  if (repository && (await findProgram('git', process.env['PATH'] ?? '')) === undefined)
    throw new Error(t('This lesson needs git. Install it, restart VS Code, and try again. Nothing was changed.'));
}
