import { expect, it } from 'vitest';
import { readCourse, readPracticeCatalog } from '../../../scripts/lesson/course.ts';
import {
  chooseNext,
  dueReviewsOf,
  entriesOfLesson,
  type Exercise,
  makeExercise,
  mayHaveDueReviews,
  nextReviewAtMs,
  noRecord,
  offerOf,
  type Situation,
  type Wish,
  withAttempt,
} from '../../../src/editor/practice/index.ts';
import { seededRandom } from './seeded-random.ts';

const catalog = await readPracticeCatalog();
const offer = offerOf(catalog);
const path = readCourse('en').path.flatMap(({ lessons }) => lessons);
const practised = path.filter((id) => entriesOfLesson(offer, id).length > 0);
const random = seededRandom();
const at = (day: number, hour: number): number => new Date(2027, 0, day, hour).getTime();

/** A learner who has finished these lessons on the evening of January 31. */
function after(lessonIds: readonly string[], nowMs: number, record = noRecord): Situation {
  return { catalog, offer, record, nowMs, finished: lessonIds.map((id) => ({ id, finishedAtMs: at(31, 23) })) };
}

function draw(wish: Wish, situation: Situation): Exercise {
  const recipe = chooseNext(wish, situation, random) ?? expect.fail('no exercise');
  return makeExercise(catalog, recipe, 'en') ?? expect.fail('no such code');
}

const solve = (exercise: Exercise, { record, nowMs }: Situation) =>
  withAttempt(record, exercise, { hintCount: 0, isSolved: true }, nowMs);

it('draws an exercise that the lesson explains, for each lesson that has one', () => {
  expect(practised.length).toBeGreaterThan(20);
  for (const lessonId of practised) {
    const { explainedBy } = draw({ kind: 'lesson', lessonId }, after([], 0));
    expect(explainedBy.map(({ lesson }) => lesson)).toEqual([lessonId]);
  }
});

it('brings a finished lesson back on the next morning, and not before', () => {
  const situations = [at(31, 23), at(32, 1), at(32, 7), at(90, 7)].map((nowMs) => after(['expose'], nowMs));
  expect(situations.map((one) => [dueReviewsOf(one).length, mayHaveDueReviews(one), nextReviewAtMs(one)])).toEqual([
    [0, false, at(32, 4)],
    [0, false, at(32, 4)],
    [1, true, undefined],
    [1, true, undefined],
  ]);
});

it('ends that review with an exercise of the next day, and not with one right after the lesson', () => {
  const evening = after(['expose'], at(31, 23));
  const first = draw({ kind: 'lesson', lessonId: 'expose' }, evening);
  const morning = after(['expose'], at(32, 7), solve(first, evening));
  const review = draw({ kind: 'review' }, morning);
  expect(review.explainedBy.map(({ lesson }) => lesson)).toEqual(['expose']);
  expect(review.skills).not.toEqual(first.skills);
  expect(dueReviewsOf({ ...morning, record: solve(review, morning) })).toEqual([]);
});

it('has no review for a lesson without exercises', () => {
  const others = path.filter((id) => !practised.includes(id));
  expect(others).not.toEqual([]);
  expect(dueReviewsOf(after(others, at(32, 7)))).toEqual([]);
});

it('offers at most three at a time, and loses none', () => {
  let situation = after(practised.slice(0, 5), at(32, 7));
  const counts: number[] = [];
  for (let done = 0; done < 5; done++) {
    counts.push(dueReviewsOf(situation).length);
    situation = { ...situation, record: solve(draw({ kind: 'review' }, situation), situation) };
  }
  expect([...counts, dueReviewsOf(situation).length]).toEqual([3, 3, 3, 2, 1, 0]);
});
