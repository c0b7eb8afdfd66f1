/** A lesson can gain steps after a learner has finished it. It stays finished, and offers them as new. */
import type { Lesson, LessonStep } from '../lesson.ts';
import { isSkippedStep } from './optional-steps.ts';
import type { LessonProgress } from './progress.ts';
import { doneStepsOf } from './readings.ts';
import { hasNoOpenStep, shownStepOf } from './step-goals.ts';

/** True if the learner has done all required steps that the lesson had at that time, even if a replay has reopened some. */
export const isFinished = (lesson: Lesson, progress: LessonProgress): boolean =>
  isAtFinish(lesson, { ...progress, doneSteps: [...progress.doneSteps, ...progress.reopenedSteps] });

/** True if a lesson is finished, and the learner is not taking it again. */
export function isAtFinish(lesson: Lesson, progress: LessonProgress): boolean {
  const doneSteps = doneStepsOf(lesson, progress);
  return lesson.steps.every(({ id, added, isOptional }) => added > 0 || isOptional || doneSteps.includes(id)); // the last step is neither added nor optional
}

/** The open required steps of a finished lesson. */
export function newStepsOf(lesson: Lesson, progress: LessonProgress): readonly LessonStep[] {
  const doneSteps = doneStepsOf(lesson, progress);
  return isAtFinish(lesson, progress)
    ? lesson.steps.filter(({ id, isOptional }) => !isOptional && !doneSteps.includes(id))
    : [];
}

/** True if a lesson is finished, and the learner is not taking its new or optional steps. */
export function isLookingBack(lesson: Lesson, progress: LessonProgress): boolean {
  const shown = shownStepOf(lesson, progress);
  if (shown.isOptional && !progress.doneSteps.includes(shown.id) && !progress.isCleanedUp) return false;
  if (hasNoOpenStep(lesson, progress)) return true;
  return isAtFinish(lesson, progress) && (progress.isCleanedUp || shown.added === 0);
}

/** True if, of a revision's steps that use the cluster, some are done and others are not. The original one is 0. */
export function isHalfBuilt(lesson: Lesson, progress: LessonProgress, revision: number): boolean {
  const { doneSteps } = progress;
  const shownAt = lesson.steps.indexOf(shownStepOf(lesson, progress));
  const isLeftOut = (step: LessonStep, index: number) =>
    index < shownAt
      ? step.isOptional && !doneSteps.includes(step.id)
      : index > shownAt && isSkippedStep(lesson, progress, step);
  const building = lesson.steps.filter(
    (step, index) => step.added === revision && step.checks.length > 0 && !isLeftOut(step, index),
  );
  return new Set(building.map(({ id }) => doneSteps.includes(id))).size === 2;
}

/** Opens added steps again if their revision is half built. Call it when their objects are gone. */
export function withNewStepsReopened(lesson: Lesson, progress: LessonProgress): LessonProgress {
  const revisions = [...new Set(lesson.steps.map(({ added }) => added))];
  const halfBuilt = revisions.filter((revision) => revision > 0 && isHalfBuilt(lesson, progress, revision));
  const reopened = lesson.steps.filter(({ added }) => halfBuilt.includes(added)).map(({ id }) => id);
  if (reopened.length === 0) return progress;
  return { ...progress, doneSteps: progress.doneSteps.filter((id) => !reopened.includes(id)), shownStep: reopened[0] };
}
