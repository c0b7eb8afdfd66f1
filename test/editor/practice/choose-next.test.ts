import { describe, expect, it } from 'vitest';
import { readCourse, readPracticeCatalog } from '../../../scripts/lesson/course.ts';
import {
  chooseNext,
  makeExercise,
  nextUnlock,
  noRecord,
  offerOf,
  type PracticeRecord,
  type Wish,
  withAttempt,
} from '../../../src/editor/practice/index.ts';
import { seededRandom } from './seeded-random.ts';

const catalog = await readPracticeCatalog();
const path = readCourse('en').path.flatMap(({ lessons }) => lessons);
const everything = offerOf(catalog);
const among = (ids: readonly string[]) => (id: string) => ids.includes(id);
const easy: Wish = { kind: 'puzzle', level: 1 };
const hourMs = 3_600_000;
const random = seededRandom();

function next(wish: Wish, record = noRecord, nowMs = 0, offer = everything) {
  const recipe = chooseNext(wish, { catalog, offer, record, nowMs, finished: [] }, random);
  return recipe && makeExercise(catalog, recipe, 'en');
}

describe('the offer', () => {
  it('is empty before the first lesson', () => {
    const wishes: Wish[] = [easy, { kind: 'task' }, { kind: 'review' }];
    expect(wishes.flatMap((wish) => next(wish, noRecord, 0, offerOf(catalog, among([]))) ?? [])).toEqual([]);
  });

  it('has only what the finished lessons explain', () => {
    const done = path.slice(0, path.indexOf('expose') + 1);
    const offer = offerOf(catalog, among(done));
    const lessons = Array.from(
      { length: 10 },
      () => next(easy, noRecord, 0, offer)?.explainedBy.map(({ lesson }) => lesson) ?? 'none',
    ).flat();
    expect(lessons.filter((id) => !done.includes(id))).toEqual([]);
  });

  it('grows to the whole catalog by the lessons that it names', () => {
    const done: string[] = [];
    for (let id = nextUnlock(catalog, path, among(done)); id; id = nextUnlock(catalog, path, among(done)))
      done.push(id);
    expect(offerOf(catalog, among(done))).toEqual({ apps: catalog.apps, faults: catalog.faults, tasks: catalog.tasks });
  });
});

it('ten puzzles in a row have ten faults', () => {
  let record: PracticeRecord = noRecord;
  for (let at = 1; at <= 10; at++)
    record = withAttempt(record, next(easy, record, at) ?? expect.fail(), { hintCount: 0, isSolved: true }, at);
  expect(record.skills).toHaveLength(10);
});

it('a task is of the domain that was asked for', () => {
  const { domain } = catalog.tasks.at(-1) ?? expect.fail();
  const [id] = next({ kind: 'task', domain })?.skills ?? [];
  expect(catalog.tasks.find((task) => task.id === id)?.domain).toBe(domain);
  expect(next({ kind: 'task', domain: 'other' })).toBeUndefined();
});

describe.each<Wish>([easy, { kind: 'task' }])('a $kind that needed a hint', (wish) => {
  const first = next(wish) ?? expect.fail();
  const record = withAttempt(noRecord, first, { hintCount: 1, isSolved: true }, 1);

  it('comes back when it is due, with another code', () => {
    const again = next(wish, record, hourMs);
    expect([again?.skills, again?.code === first.code]).toEqual([first.skills, false]);
  });

  it('can be reviewed then, also if no lesson covers it', () => {
    const review = (nowMs: number) => next({ kind: 'review' }, record, nowMs, offerOf(catalog, among([])))?.skills;
    expect([review(2), review(hourMs)]).toEqual([undefined, first.skills]);
  });

  it('makes room for others after it was skipped', () => {
    const skipped = withAttempt(record, { ...first, code: 'B' }, { hintCount: 0, isSolved: false }, hourMs);
    expect(next(wish, skipped, hourMs + 1)?.skills).not.toEqual(first.skills);
  });
});
