import type { Course } from '../course.ts';
import { isTeachersLesson } from '../lesson-ids.ts';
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

/** The lessons that this one builds on, and that the learner has neither done nor skipped in any variant. */
export function findMissedLessons(
  lessonId: string,
  { buildsOn, variants }: Course,
  lessons: readonly Lesson[],
  progressOf: (lessonId: string) => LessonProgress,
): readonly Lesson[] {
  const isCovered = (lesson: Lesson) => progressOf(lesson.id).isSkipped || areTasksDone(lesson, progressOf(lesson.id));
  return (buildsOn.get(usualVariantOf(variants, lessonId)) ?? []).flatMap((neededId) => {
    const all = lessons.filter(({ id }) => usualVariantOf(variants, id) === neededId);
    return all.some(isCovered) ? [] : all.slice(0, 1);
  });
}

/** Notes the time if the change from `before` finishes the lesson. A lesson that stays finished keeps its time. */
export function withFinishTime(
  lesson: Lesson,
  before: LessonProgress,
  after: LessonProgress,
  nowMs: number,
): LessonProgress {
  const timeIfDone = areTasksDone(lesson, before) ? before.finishedAtMs : nowMs;
  const finishedAtMs = areTasksDone(lesson, after) ? timeIfDone : undefined;
  return finishedAtMs === after.finishedAtMs ? after : { ...after, finishedAtMs };
}

/**
 * The one lesson to offer: an unfinished one, or else the one after the last finished. After a lesson of the core path,
 * that is the next of the core path. `lessons` are in the order of the path. Undefined if none is left that `canTake`.
 */
export function lessonToContinue(
  course: Course,
  lessons: readonly Lesson[],
  progressOf: (lessonId: string) => LessonProgress,
  canTake: (lesson: Lesson) => boolean = () => true,
): Lesson | undefined {
  const open = rankOpenLessons(course, lessons, progressOf).filter(canTake);
  const openAfter = (done: Lesson) => open.filter((lesson) => lessons.indexOf(lesson) > lessons.indexOf(done));
  const finished = listLatestFinished(lessons, progressOf);

  const isUnfinished = (lesson: Lesson) => isBegun(lesson, progressOf(lesson.id));
  const unfinished = [...finished.slice(0, 1).flatMap(openAfter), ...open].find(isUnfinished);
  if (unfinished !== undefined) return unfinished;

  for (const done of finished) {
    const ahead = openAfter(done).filter(({ id }) => !progressOf(id).isSkipped);
    const nextCore = isCoreLesson(course, done.id) ? ahead.find(({ id }) => isCoreLesson(course, id)) : undefined;
    if (ahead.length > 0) return nextCore ?? ahead[0];
  }
  return open[0];
}

const isBegun = ({ steps }: Lesson, { doneSteps }: LessonProgress): boolean =>
  steps.some(({ id }) => doneSteps.includes(id));

/** The latest first. Those without a time follow, from the end of the path, where a teacher's lessons prove nothing. */
function listLatestFinished(
  lessons: readonly Lesson[],
  progressOf: (lessonId: string) => LessonProgress,
): readonly Lesson[] {
  const timeOf = ({ id }: Lesson) => progressOf(id).finishedAtMs ?? 0;
  return lessons
    .filter(
      (lesson) => areTasksDone(lesson, progressOf(lesson.id)) && (timeOf(lesson) > 0 || !isTeachersLesson(lesson.id)),
    )
    .toReversed()
    .sort((a, b) => timeOf(b) - timeOf(a));
}

/**
 * The lessons with open tasks, in this order: begun, new, left behind, skipped. A lesson that the course has gained is
 * left behind if the learner has finished or skipped a later one that is older.
 */
function rankOpenLessons(
  { chapters, variants }: Course,
  lessons: readonly Lesson[],
  progressOf: (lessonId: string) => LessonProgress,
): readonly Lesson[] {
  const isDone = (lesson: Lesson) => areTasksDone(lesson, progressOf(lesson.id));
  // A teacher's lessons come last, but say nothing of how far the learner is.
  const taught = new Set(chapters.flatMap((chapter) => chapter.lessons).map((id) => usualVariantOf(variants, id)));
  const isPassed = (lesson: Lesson) =>
    taught.has(usualVariantOf(variants, lesson.id)) && (isDone(lesson) || progressOf(lesson.id).isSkipped);
  const rankOf = (lesson: Lesson, index: number): number => {
    const progress = progressOf(lesson.id);
    if (isBegun(lesson, progress)) return 0;
    if (progress.isSkipped) return 3;
    return lessons.slice(index + 1).some((later) => later.added < lesson.added && isPassed(later)) ? 2 : 1;
  };
  return lessons
    .flatMap((lesson, index) => (isDone(lesson) ? [] : { lesson, rank: rankOf(lesson, index) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ lesson }) => lesson);
}
