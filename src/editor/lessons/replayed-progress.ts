import { allChecksOf, type Lesson, type LessonCommand, type LessonStep } from './lesson.ts';
import type { LessonProgress } from './progress.ts';
import { doneStepsOf } from './readings.ts';
import { keyOf, personalLesson } from './step-goals.ts';

/** The step up to which a replay rebuilds a lesson's lab. */
export interface ReplayTarget {
  readonly stepId: string;
  /** True for *Show me*, which also plays this step. */
  readonly isShown: boolean;
}

/** The steps that the player takes. */
export const playedStepsOf = ({ steps }: Lesson, { stepId, isShown }: ReplayTarget): readonly LessonStep[] =>
  steps.slice(0, steps.findIndex(({ id }) => id === stepId) + (isShown ? 1 : 0));

/** The learner's progress in a lab that the player has rebuilt. Their notes, guesses, sentences and hints stay. */
export function withReplay(
  lesson: Lesson,
  own: LessonProgress,
  played: LessonProgress,
  target: ReplayTarget,
): LessonProgress {
  const doneSteps = playedStepsOf(lesson, { ...target, isShown: false }).map(({ id }) => id);
  const everDone = [...new Set([...doneStepsOf(lesson, own), ...own.reopenedSteps])];
  const onlyPlayed = playedStepsOf(lesson, target).filter(({ id, type }) => type !== 'read' && !everDone.includes(id));
  // The answers to checks name objects of the lab.
  const answerKeys = lesson.steps.flatMap((step) => step.checks.map(({ id }) => keyOf(step, id)));
  const texts = [
    ...Object.entries(own.texts).filter(([key]) => !answerKeys.includes(key)),
    ...Object.entries(played.texts).filter(([key]) => answerKeys.includes(key)),
  ];
  const asked = lesson.steps.filter(({ id, type }) => type !== 'predict' && !doneSteps.includes(id));
  const choices = Object.entries(own.choices).filter(([key]) => !asked.some((step) => key.startsWith(keyOf(step, ''))));
  const { values, found, sceneId, labStartTime, baseline } = played;
  return {
    ...own,
    ...{ values, found, sceneId, labStartTime, baseline, doneSteps },
    choices: Object.fromEntries(choices),
    texts: Object.fromEntries(texts),
    shownStep: target.stepId,
    reopenedSteps: everDone.filter((id) => !doneSteps.includes(id)),
    playedSteps: [...new Set([...own.playedSteps, ...onlyPlayed.map(({ id }) => id)])],
    solvedStep: target.isShown ? target.stepId : undefined,
    isCleanedUp: false,
    isInOwnLab: true,
  };
}

/** The commands that ended with the player's shell, and that the learner's next step needs in their own. */
export function commandsAfterReplay(
  lesson: Lesson,
  progress: LessonProgress,
  target: ReplayTarget,
): readonly LessonCommand[] {
  const open = personalLesson(lesson, progress).steps.slice(playedStepsOf(lesson, target).length);
  return open.find(({ checks }) => checks.length > 0)?.afterRestart.filter(({ keepsRunning }) => keepsRunning) ?? [];
}

/** The computer's ports that a step needs: those that it declares, and those of its `http` checks. */
export function portsOf(step: LessonStep): readonly number[] {
  const checked = allChecksOf(step).flatMap((check) =>
    check.kind === 'http' && check.from === undefined && URL.canParse(check.url) ? portOfUrl(check.url) : [],
  );
  return [...new Set([...(step.ports ?? []), ...checked])];
}

/** The port of an http URL. */
export const portOfUrl = (url: string): number => Number(new URL(url).port || 80);
