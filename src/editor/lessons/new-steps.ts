/** A lesson can gain steps after a learner has finished it. It stays finished, and offers them as new. */
import type { Lesson, LessonStep } from './lesson.ts';
import type { LessonProgress } from './progress.ts';

/** True if the learner has done all steps that the lesson had at that time. */
export function isFinished({ steps }: Lesson, { doneSteps }: LessonProgress): boolean {
  const lastOriginal = steps.findLastIndex(({ added }) => added === 0);
  // After the last original step, an open step may just be the next one of a first run.
  return steps.every(({ id, added }, index) => doneSteps.includes(id) || (added > 0 && index < lastOriginal));
}

/** The open steps of a finished lesson. */
export function newStepsOf(lesson: Lesson, progress: LessonProgress): readonly LessonStep[] {
  return isFinished(lesson, progress) ? lesson.steps.filter(({ id }) => !progress.doneSteps.includes(id)) : [];
}

/** Opens the steps again that were added together with a new one. Call it when their objects are gone. */
export function withNewStepsReopened(lesson: Lesson, progress: LessonProgress): LessonProgress {
  const revisions = new Set(newStepsOf(lesson, progress).map(({ added }) => added));
  const reopened = lesson.steps.filter(({ added }) => revisions.has(added)).map(({ id }) => id);
  return { ...progress, doneSteps: progress.doneSteps.filter((id) => !reopened.includes(id)), shownStep: reopened[0] };
}
