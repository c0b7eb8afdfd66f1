import type { Course } from '../course.ts';
import type { Lesson } from '../lesson.ts';
import { isFinished } from './new-steps.ts';
import type { LessonProgress } from './progress.ts';
import { usualVariantOf } from './variants.ts';

/** True for each variant of a lesson on the core path. */
export const isCoreLesson = ({ core, variants }: Course, lessonId: string): boolean =>
  core.includes(usualVariantOf(variants, lessonId));

/** True if the learner has done all required tasks of a lesson, but not its recap. */
export function isRecapOpen(lesson: Lesson, progress: LessonProgress): boolean {
  if (lesson.steps.at(-1)?.type !== 'recap' || isFinished(lesson, progress)) return false;
  const tasks = lesson.steps.filter(
    ({ type, isOptional }) => !isOptional && !['predict', 'read', 'recap'].includes(type),
  );
  const everDone = [...progress.doneSteps, ...progress.reopenedSteps];
  return tasks.length > 0 && tasks.every(({ id }) => everDone.includes(id));
}

/** True if the learner's lists and hours count a lesson as done. Whatever deletes a lab asks isFinished instead. */
export const areTasksDone = (lesson: Lesson, progress: LessonProgress): boolean =>
  isFinished(lesson, progress) || isRecapOpen(lesson, progress);

/**
 * The lessons with open tasks, in the order to offer them: begun, new, left behind, skipped. A lesson that the course
 * has gained is left behind if the learner has finished or skipped a later one that is older. `lessons` are in the order
 * of the path.
 */
export function lessonsToContinue(
  { chapters, variants }: Course,
  lessons: readonly Lesson[],
  progressOf: (lessonId: string) => LessonProgress,
): readonly Lesson[] {
  const isDone = (lesson: Lesson) => areTasksDone(lesson, progressOf(lesson.id));
  // A teacher's lessons come last, but say nothing of how far the learner is.
  const taught = new Set(chapters.flatMap((chapter) => chapter.lessons).map((id) => usualVariantOf(variants, id)));
  const isPassed = (lesson: Lesson) =>
    taught.has(usualVariantOf(variants, lesson.id)) && (isDone(lesson) || progressOf(lesson.id).isSkipped);
  const rankOf = ({ id, steps, added }: Lesson, index: number): number => {
    const { doneSteps, isSkipped } = progressOf(id);
    if (steps.some((step) => doneSteps.includes(step.id))) return 0;
    if (isSkipped) return 3;
    return lessons.slice(index + 1).some((later) => later.added < added && isPassed(later)) ? 2 : 1;
  };
  return lessons
    .flatMap((lesson, index) => (isDone(lesson) ? [] : { lesson, rank: rankOf(lesson, index) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ lesson }) => lesson);
}
