import { portOfUrl } from '../checks/http.ts';
import { allChecksOf, type Lesson, type LessonCommand, type LessonStep } from '../lesson.ts';
import { isAtFinish } from './new-steps.ts';
import { isSkippedStep, prerequisitesOf } from './optional-steps.ts';
import type { LessonProgress } from './progress.ts';
import { doneStepsOf } from './readings.ts';
import { keyOf, personalLesson, shownStepOf } from './step-goals.ts';

/** The step up to which a replay rebuilds a lesson's lab. */
export interface ReplayTarget {
  readonly stepId: string;
  /** True for *Show me*, which also plays this step. */
  readonly isShown: boolean;
  /** True if only the lab is missing, as after an import. The learner's files and done steps then stay. */
  readonly isResumed?: boolean;
}

/** The replay with which a learner goes on in a new lab. It leads to an open step, also from a look back. */
export function resumeTargetOf(lesson: Lesson, progress: LessonProgress): ReplayTarget {
  const shown = shownStepOf(lesson, progress);
  const doneSteps = doneStepsOf(lesson, progress);
  const isNext = (step: LessonStep): boolean =>
    !doneSteps.includes(step.id) && (isAtFinish(lesson, progress) || !isSkippedStep(lesson, progress, step));
  const step = lesson.steps.slice(lesson.steps.indexOf(shown)).find(isNext) ?? lesson.steps.find(isNext) ?? shown;
  return { stepId: step.id, isShown: false, isResumed: true };
}

const indexOf = ({ steps }: Lesson, { stepId }: ReplayTarget): number => steps.findIndex(({ id }) => id === stepId);

/** The steps that the player takes. */
export const playedStepsOf = (lesson: Lesson, { stepId, isShown }: ReplayTarget): readonly LessonStep[] => [
  ...prerequisitesOf(lesson, stepId),
  ...lesson.steps.filter(({ id }) => isShown && id === stepId),
];

/** The learner's progress in a lab that the player has rebuilt. Their notes, guesses, sentences and hints stay. */
export function withReplay(
  lesson: Lesson,
  own: LessonProgress,
  played: LessonProgress,
  target: ReplayTarget,
): LessonProgress {
  const everDone = [...new Set([...doneStepsOf(lesson, own), ...own.reopenedSteps])];
  const replayed = prerequisitesOf(lesson, target.stepId);
  // The player leaves optional steps out. Those that the learner has done keep their ticks, answers and names.
  const leftOut = lesson.steps.slice(0, indexOf(lesson, target)).filter((step) => !replayed.includes(step));
  // But not if an open step builds on their work, which the new lab lacks.
  const needed = leftOut.filter(({ id }) => !everDone.includes(id)).flatMap(({ id }) => prerequisitesOf(lesson, id));
  const kept = target.isResumed
    ? lesson.steps.filter((step) => doneStepsOf(lesson, own).includes(step.id) && !replayed.includes(step))
    : leftOut.filter((step) => everDone.includes(step.id) && !needed.includes(step));
  const keptNames = kept
    .flatMap(({ asks, objects, hostPorts = [] }) => [...asks, ...objects, ...hostPorts])
    .map(({ id }) => id);
  const keptOf = <T>(byName: Readonly<Record<string, T>>) =>
    Object.fromEntries(Object.entries(byName).filter(([name]) => keptNames.includes(name)));
  const doneSteps = [...replayed, ...kept].map(({ id }) => id);
  const onlyPlayed = playedStepsOf(lesson, target).filter(({ id, type }) => type !== 'read' && !everDone.includes(id));
  // The answers to checks name objects of the lab.
  const answerKeys = lesson.steps
    .filter((step) => !kept.includes(step))
    .flatMap((step) => step.checks.map(({ id }) => keyOf(step, id)));
  const texts = [
    ...Object.entries(own.texts).filter(([key]) => !answerKeys.includes(key)),
    ...Object.entries(played.texts).filter(([key]) => answerKeys.includes(key)),
  ];
  const asked = lesson.steps.filter(({ id, type }) => type !== 'predict' && !doneSteps.includes(id));
  const choices = Object.entries(own.choices).filter(([key]) => !asked.some((step) => key.startsWith(keyOf(step, ''))));
  const { sceneId, labStartTime, baseline, inventory } = played;
  return {
    ...own,
    ...{ sceneId, labStartTime, baseline, inventory, doneSteps },
    values: { ...keptOf(own.values), ...played.values },
    found: { ...keptOf(own.found), ...played.found },
    choices: Object.fromEntries(choices),
    texts: Object.fromEntries(texts),
    shownStep: target.stepId,
    terminalLines: undefined,
    runCounts: undefined,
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
  const open = personalLesson(lesson, progress).steps.slice(indexOf(lesson, target) + (target.isShown ? 1 : 0));
  return open.find(({ checks }) => checks.length > 0)?.afterRestart.filter(({ keepsRunning }) => keepsRunning) ?? [];
}

/** The computer's ports that a step needs: those that it declares as numbers, and those of its `http` checks. */
export function portsOf(step: LessonStep): readonly number[] {
  const checked = allChecksOf(step).flatMap((check) =>
    check.kind === 'http' && check.from === undefined && URL.canParse(check.url) ? portOfUrl(check.url) : [],
  );
  return [...new Set([...(step.ports ?? []), ...checked])];
}
