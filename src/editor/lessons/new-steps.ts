/** A lesson can gain steps after a learner has finished it. It stays finished, and offers them as new. */
import type { Lesson, LessonStep } from './lesson.ts';
import type { LessonProgress } from './progress.ts';
import { doneStepsOf } from './readings.ts';
import { hasNoOpenStep, shownStepOf } from './step-goals.ts';

/** True if the learner has done all steps that the lesson had at that time, even if a replay has reopened some. */
export const isFinished = (lesson: Lesson, progress: LessonProgress): boolean =>
  isAtFinish(lesson, { ...progress, doneSteps: [...progress.doneSteps, ...progress.reopenedSteps] });

/** True if a lesson is finished, and the learner is not taking it again. */
export function isAtFinish(lesson: Lesson, progress: LessonProgress): boolean {
  const doneSteps = doneStepsOf(lesson, progress);
  return lesson.steps.every(({ id, added }) => added > 0 || doneSteps.includes(id)); // the last step is never an added one
}

/** The open steps of a finished lesson. */
export function newStepsOf(lesson: Lesson, progress: LessonProgress): readonly LessonStep[] {
  const doneSteps = doneStepsOf(lesson, progress);
  return isAtFinish(lesson, progress) ? lesson.steps.filter(({ id }) => !doneSteps.includes(id)) : [];
}

/** True if a lesson is finished, and the learner is not taking its new steps. */
export function isLookingBack(lesson: Lesson, progress: LessonProgress): boolean {
  if (hasNoOpenStep(lesson, progress)) return true;
  return isAtFinish(lesson, progress) && (progress.isCleanedUp || shownStepOf(lesson, progress).added === 0);
}

/** True if, of a revision's steps that use the cluster, some are done and others are not. The original one is 0. */
export function isHalfBuilt({ steps }: Lesson, { doneSteps }: LessonProgress, revision: number): boolean {
  const building = steps.filter(({ added, checks }) => added === revision && checks.length > 0);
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
