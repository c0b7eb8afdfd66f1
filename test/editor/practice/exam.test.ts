import { expect, it } from 'vitest';
import { readPracticeCatalog } from '../../../scripts/lesson/course.ts';
import {
  drawExam,
  examWeights,
  minutesLeftOf,
  parseExam,
  scoreOf,
  type Task,
} from '../../../src/editor/practice/index.ts';
import { seededRandom } from './seeded-random.ts';

const domains = [...examWeights.keys(), 'cka-storage'];
const tasks = Array.from({ length: 60 }, (_, at) => ({ number: at + 1, domain: domains[at % 6] }) as Task);
const countsOf = (drawn: ReturnType<typeof drawExam>) =>
  domains.map((id) => drawn.filter(({ domain }) => domain === id).length);

it('draws different tasks by the weights of the domains', () => {
  const full = drawExam(tasks, 20, seededRandom());
  expect(countsOf(full)).toEqual([4, 4, 3, 5, 4, 0]);
  expect(new Set(full.map(({ recipe }) => 'task' in recipe && recipe.task)).size).toBe(20);
  expect(countsOf(drawExam(tasks, 5, seededRandom()))).toEqual([1, 1, 1, 1, 1, 0]);
});

it('is shorter if there are too few tasks', () =>
  expect(countsOf(drawExam(tasks.slice(0, 8), 20, seededRandom()))).toEqual([2, 2, 1, 1, 1, 0]));

it('scores each domain by its weight', () => {
  const task = (domain: string, isSolved: boolean) => ({ code: '', domain, isSolved });
  const solved = [task('configuration', true), task('observability', true), task('observability', false)];
  expect(scoreOf({ startedAtMs: 0, tasks: solved }).percent).toBe(81); // 25 + 7.5 of 40
  expect(scoreOf({ startedAtMs: 0, tasks: [] }).percent).toBe(0);
});

it('counts each task the same in an exam with a code, also those of CKA', () => {
  const solved = ['design', 'design', 'cka-storage'].map((domain, at) => ({ code: '', domain, isSolved: at > 0 }));
  expect(scoreOf({ code: 'A', startedAtMs: 0, tasks: solved }).percent).toBe(67);
});

it('has the same clock after it was stored', () => {
  const exam = { startedAtMs: 0, endsAtMs: 120_000, tasks: [{ lessonId: 'a', domain: 'design', namespace: 'b' }] };
  const stored = parseExam(JSON.parse(JSON.stringify(exam))) ?? expect.fail();
  expect([0, 60_000, 119_999, 120_000, 1e9].map((nowMs) => minutesLeftOf(stored, nowMs))).toEqual([2, 1, 1, 0, 0]);
  expect([stored, parseExam(undefined)]).toEqual([exam, undefined]);
});

it('draws and scores a mock CKA by the weights of its curriculum', async () => {
  const catalog = await readPracticeCatalog();
  const take = (count: number) => {
    const drawn = drawExam(catalog.tasks, count, seededRandom(), 'CKA');
    const taken = drawn.map(({ domain }) => ({ code: '', domain, isSolved: domain === 'cka-troubleshooting' }));
    const score = scoreOf({ startedAtMs: 0, tasks: taken });
    return [score.percent, score.domains.map((domain) => domain.tasks.length)];
  };
  expect([take(20), take(5)]).toEqual([
    [30, [5, 3, 4, 2, 6]],
    [30, [1, 1, 1, 1, 1]],
  ]);
});
