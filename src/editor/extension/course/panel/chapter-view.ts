import { type Course, areTasksDone, type Lesson, type LessonProgress, usualVariantOf } from '../../../lessons/index.ts';
import type { LessonChapterView } from '../../../protocol/index.ts';

/** The progress in a lesson's part of the path, without skipped lessons. Undefined for a lesson outside the course. */
export function toChapterView(
  lessonId: string,
  { path, variants }: Pick<Course, 'path' | 'variants'>,
  lessons: readonly Lesson[],
  progressOf: (lessonId: string) => LessonProgress,
): LessonChapterView | undefined {
  const isSame = (a: string, b: string) => usualVariantOf(variants, a) === usualVariantOf(variants, b);
  const index = path.findIndex((part) => part.lessons.some((id) => isSame(id, lessonId)));
  const chapter = path[index];
  if (chapter === undefined) return undefined;
  const later = chapter.lessons.slice(chapter.lessons.findIndex((id) => isSame(id, lessonId)) + 1);
  const isLast = later.every((id) => progressOf(id).isSkipped && !progressOf(lessonId).isSkipped);
  return {
    title: chapter.title,
    lessons: chapter.lessons.flatMap((id) => {
      const variants = lessons.filter((lesson) => isSame(lesson.id, id));
      const isDone = variants.some((lesson) => areTasksDone(lesson, progressOf(lesson.id)));
      const [first] = variants;
      return first === undefined || (!isDone && progressOf(id).isSkipped) ? [] : { title: first.title, isDone };
    }),
    nextTitle: isLast ? path[index + 1]?.title : undefined,
  };
}

/** The lessons of the core path, as for a chapter. Undefined unless this lesson is its last one. */
export function toCorePathView(
  lessonId: string,
  { core, variants }: Pick<Course, 'core' | 'variants'>,
  lessons: readonly Lesson[],
  progressOf: (lessonId: string) => LessonProgress,
): LessonChapterView['lessons'] | undefined {
  if (core.at(-1) !== lessonId) return undefined;
  return toChapterView(lessonId, { path: [{ title: '', lessons: core }], variants }, lessons, progressOf)?.lessons;
}
