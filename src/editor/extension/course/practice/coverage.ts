import { isFinished, usualVariantOf } from '../../../lessons/index.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';

/** Tells if the learner has finished or skipped a lesson, in any of its variants. */
export async function readCoverage(library: LessonLibrary): Promise<(lessonId: string) => boolean> {
  const { variants } = await library.course();
  const covered = (await library.lessons()).filter((lesson) => {
    const progress = library.progressOf(lesson.id);
    return progress.isSkipped || isFinished(lesson, progress);
  });
  const ids = new Set(covered.map(({ id }) => usualVariantOf(variants, id)));
  return (lessonId) => ids.has(usualVariantOf(variants, lessonId));
}
