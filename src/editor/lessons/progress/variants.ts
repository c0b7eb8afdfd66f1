/** One lesson of the course can be taken in several variants. Each variant is a whole lesson with its own progress. */
import type { Course, CourseGroup, Variant } from '../course.ts';
import type { Lesson } from '../lesson.ts';
import { countedStepsOf } from './optional-steps.ts';
import type { LessonProgress } from './progress.ts';
import { doneStepsOf } from './readings.ts';

/** All variants of the lesson, itself included. The first is the usual one. Empty for a lesson without variants. */
export function variantsOf(variants: Course['variants'], lessonId: string): readonly Variant[] {
  return variants.find((group) => group.some(({ id }) => id === lessonId)) ?? [];
}

/** The id under which course.yaml lists this lesson: its own, or that of its usual variant. */
export function usualVariantOf(variants: Course['variants'], lessonId: string): string {
  return variantsOf(variants, lessonId)[0]?.id ?? lessonId;
}

/** The course as one learner sees it. Its path and chapters list the variant in which the learner has come farthest. */
export function withOwnVariants(
  course: Course,
  lessons: readonly Lesson[],
  progressOf: (lessonId: string) => LessonProgress,
): Course {
  const shareDone = (id: string) => {
    const steps = countedStepsOf(lessons.find((lesson) => lesson.id === id) ?? { steps: [] }, progressOf(id));
    const doneSteps = doneStepsOf({ steps }, progressOf(id));
    return steps.filter((step) => doneSteps.includes(step.id)).length / steps.length;
  };
  // Of two begun variants that are equally far, the later one wins, because the learner had to choose it.
  const ownVariant = (usual: string) =>
    variantsOf(course.variants, usual).reduce(
      (best, { id }) => (shareDone(id) > 0 && shareDone(id) >= shareDone(best) ? id : best),
      usual,
    );
  const own = (group: CourseGroup) => ({ ...group, lessons: group.lessons.map(ownVariant) });
  return { ...course, path: course.path.map(own), chapters: course.chapters.map(own) };
}

/** The lessons that the path lists: one variant of each. */
export function listedIn({ path }: Course, lessons: readonly Lesson[]): readonly Lesson[] {
  const ids = new Set(path.flatMap((part) => part.lessons));
  return lessons.filter(({ id }) => ids.has(id));
}
