import { type Course, isFinished, type Lesson, type LessonProgress, usualVariantOf } from '../../lessons/index.ts';
import type { LessonChapterView } from '../../protocol/index.ts';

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
  return {
    title: chapter.title,
    lessons: chapter.lessons.flatMap((id) => {
      const variants = lessons.filter((lesson) => isSame(lesson.id, id));
      const isDone = variants.some((lesson) => isFinished(lesson, progressOf(lesson.id)));
      const [first] = variants;
      return first === undefined || (!isDone && progressOf(id).isSkipped) ? [] : { title: first.title, isDone };
    }),
    nextTitle: isSame(chapter.lessons.at(-1) ?? '', lessonId) ? path[index + 1]?.title : undefined,
  };
}
