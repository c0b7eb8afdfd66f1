import { lessonToContinue, listedIn } from '../../../lessons/index.ts';
import type { WelcomeBack } from '../../../protocol/index.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { canTake } from '../library/lesson-needs.ts';
import { countDueReviews } from '../library/practice-situation.ts';
import type { PracticeState } from '../library/practice-store.ts';

/** Undefined for a learner who has done no step yet. It then reads no lesson, so the first screen does not wait. */
export async function readWelcomeBack(
  library: LessonLibrary,
  state: PracticeState,
  nowMs: number,
): Promise<WelcomeBack | undefined> {
  const progress = [...(await library.allProgress()).values()];
  if (progress.every(({ doneSteps, reopenedSteps }) => doneSteps.length + reopenedSteps.length === 0)) return undefined;

  const course = await library.ownCourse();
  const next = lessonToContinue(course, listedIn(course, await library.lessons()), library.progressOf, canTake);
  return {
    lesson: next && { id: next.id, title: next.title, isBegun: library.progressOf(next.id).doneSteps.length > 0 },
    dueCount: await countDueReviews(library, state, nowMs),
  };
}
