/** Reads what the learner's lessons and record mean for practice. */
import { isFinished, usualVariantOf } from '../../../lessons/index.ts';
import {
  dueReviewsOf,
  entriesOfLesson,
  type FinishedLesson,
  mayHaveDueReviews,
  offerOf,
  type Offer,
  type Situation,
} from '../../../practice/index.ts';
import type { LessonLibrary } from './lesson-library.ts';
import type { PracticeState } from './practice-store.ts';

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

/** It reads the catalog. */
export async function readSituation(library: LessonLibrary, state: PracticeState, nowMs: number): Promise<Situation> {
  const [catalog, offer, finished] = await Promise.all([
    library.exercises.catalog(),
    readOffer(library, state),
    listFinished(library),
  ]);
  return { catalog, offer, record: state.record, finished, nowMs };
}

/** How many reviews are offered now. It reads the catalog only if there may be one. */
export async function countDueReviews(library: LessonLibrary, state: PracticeState, nowMs: number): Promise<number> {
  if (!mayHaveDueReviews({ record: state.record, finished: await listFinished(library), nowMs })) return 0;
  return dueReviewsOf(await readSituation(library, state, nowMs)).length;
}

/** True if a puzzle or a task fits this lesson once it is finished. */
export async function hasExerciseFor(library: LessonLibrary, state: PracticeState, lessonId: string): Promise<boolean> {
  const id = usualVariantOf((await library.course()).variants, lessonId);
  return entriesOfLesson(await readOffer(library, state, id), id).length > 0;
}

async function readOffer(library: LessonLibrary, { includesAll }: PracticeState, alsoCovered?: string): Promise<Offer> {
  const [catalog, isCovered] = await Promise.all([library.exercises.catalog(), readCoverage(library)]);
  return offerOf(catalog, (id) => includesAll || id === alsoCovered || isCovered(id));
}

async function listFinished(library: LessonLibrary): Promise<readonly FinishedLesson[]> {
  const { variants } = await library.course();
  return (await library.lessons()).flatMap(({ id }) => {
    const { finishedAtMs } = library.progressOf(id);
    return finishedAtMs === undefined ? [] : { id: usualVariantOf(variants, id), finishedAtMs };
  });
}
