import { expect, it } from 'vitest';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { formatProgressFile, noProgress } from '../../../src/editor/lessons/index.ts';
import { noRecord, readPupil, withAttempt, withExam } from '../../../src/editor/practice/index.ts';

const [pods, shop, labels] = await Promise.all([
  readLessonAt('pods', 'en'),
  readLessonAt('quiet-shop', 'en'),
  readLessonAt('labels', 'en'),
]);
const stepsOf = ({ steps }: typeof pods) => steps.map(({ id }) => id);

it('tells where a pupil has stopped, what needed help, and the scores', () => {
  const progress = new Map([
    ['labels', { ...noProgress, doneSteps: stepsOf(labels) }],
    ['pods', { ...noProgress, doneSteps: stepsOf(pods).slice(0, 2) }],
    ['quiet-shop', { ...noProgress, hints: { [stepsOf(shop).join()]: 2 } }],
    ['<b>own</b>', { ...noProgress, doneSteps: ['a'] }],
    ['only-opened', noProgress],
  ]);
  const hinted = withAttempt(
    noRecord,
    { code: 'A', kind: 'task', skills: ['x'] },
    { hintCount: 3, isSolved: false },
    0,
  );
  const record = withExam(hinted, { startedAtMs: 7, tasks: [{ code: 'B', domain: 'design', isSolved: true }] }, [], 9);
  expect(readPupil(formatProgressFile(progress, record), [pods, shop, labels])).toEqual({
    doneCount: 1,
    stops: [
      { lesson: shop.title, step: { number: 1, title: shop.steps[0]?.title, hintCount: 2 } },
      { lesson: pods.title, step: { number: 3, title: pods.steps[2]?.title, hintCount: 0 } },
      { lesson: '<b>own</b>', step: undefined },
    ],
    skills: hinted.skills,
    attempts: hinted.attempts,
    exams: [{ startedAtMs: 7, percent: 100, taskCount: 1 }],
  });
});

it.each([
  ['', undefined],
  ['null', undefined],
  ['{ "kind": "Pod" }', undefined],
  ['{ "kind": "DrydockProgress", "formatVersion": 2 }', 'newer'],
])('reads no pupil from %j', (text, expected) => expect(readPupil(text, [])).toBe(expected));
