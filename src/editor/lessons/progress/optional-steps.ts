/** Skipping is not stored. It follows from the work on later steps, so progress keeps its format. */
import type { Lesson, LessonStep } from '../lesson.ts';
import type { LessonProgress } from './progress.ts';

type Steps = Pick<Lesson, 'steps'>;

/** True for an optional step that is not done, once the learner has worked on a later step. */
export function isSkippedStep({ steps }: Steps, { doneSteps, baseline }: LessonProgress, step: LessonStep): boolean {
  if (!step.isOptional || doneSteps.includes(step.id)) return false;
  const isBegun = ({ id, checks }: LessonStep): boolean =>
    baseline?.stepId === id && checks.some((check) => baseline.value.passed?.includes(check.id));
  return steps.slice(steps.indexOf(step) + 1).some((later) => doneSteps.includes(later.id) || isBegun(later));
}

/** True for a skipped step that uses the lab. Later steps may have changed what it needs there. */
export const needsEarlierLab = (lesson: Steps, progress: LessonProgress, step: LessonStep): boolean =>
  step.checks.length + step.commands.length + step.objects.length > 0 && isSkippedStep(lesson, progress, step);

/** The steps that count in a learner's progress: all but the skipped ones. */
export const countedStepsOf = (lesson: Steps, progress: LessonProgress): readonly LessonStep[] =>
  lesson.steps.filter((step) => !isSkippedStep(lesson, progress, step));

/** What a step may build on: the required steps before it, and for an optional one the optional steps right before it. */
export function prerequisitesOf({ steps }: Steps, stepId: string): readonly LessonStep[] {
  const upToStep = steps.slice(0, steps.findIndex(({ id }) => id === stepId) + 1);
  const lastRequired = upToStep.findLastIndex(({ isOptional }) => !isOptional);
  return upToStep.slice(0, -1).filter(({ isOptional }, index) => !isOptional || index > lastRequired);
}

/** The progress at the required step that follows an optional one. */
export function withStepSkipped(lesson: Steps, progress: LessonProgress, step: LessonStep): LessonProgress {
  const later = lesson.steps.slice(lesson.steps.indexOf(step) + 1);
  // A reading was ticked as soon as it was shown.
  const isUnread = step.type === 'read' && !later.some(({ id }) => progress.doneSteps.includes(id));
  return {
    ...progress,
    doneSteps: progress.doneSteps.filter((id) => !isUnread || id !== step.id),
    shownStep: later.find(({ isOptional }) => !isOptional)?.id,
  };
}
