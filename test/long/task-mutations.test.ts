// @module-tag isolated
import { describe, expect, it } from 'vitest';
import type { Task } from '../../src/editor/practice/index.ts';
import { openPracticeLab } from '../editor/practice/lab.ts';
import { rightAnswers, wrongAnswers } from '../editor/practice/mutation/answers.ts';
import { playAnswer, prepareTask, sweepTask } from '../editor/practice/mutation/sweep-task.ts';
import { sampleOf } from './sample.ts';

const lab = await openPracticeLab();

/** Their solutions set no field of a manifest. Neither do node puzzles, or tasks that ask to find a value. */
const withoutManifest = [
  'debug-container',
  'drain-a-node',
  'back-up-etcd',
  'restore-etcd',
  'join-a-node',
  'name-in-coredns',
];
const tasks = lab.catalog.tasks.filter(
  ({ id, reason }) => reason === undefined && !id.startsWith('find-') && !withoutManifest.includes(id),
);

describe('a solution with one field changed passes only if it meets the goal:', () => {
  for (const task of sampleOf('mutated tasks', tasks, 2))
    it(task.id, async () => {
      const { mutants, invalid, ...mistakes } = await sweepTask(lab, task);
      console.log(`${task.id}: ${mutants} mutants, of which the API server refuses ${invalid}`);
      expect(mutants).toBeGreaterThan(invalid);
      expect(mistakes).toEqual({ wrongPasses: [], wrongRefusals: [], unexplained: [], falseTicks: [] });
    });
});

describe.each([
  ['passes', rightAnswers, true],
  ['is refused', wrongAnswers, false],
])('a written answer %s:', (_, answers, isRight) => {
  for (const [id, what, actions] of sampleOf('written answers', answers, 6))
    it(`${id} with ${what}`, async () => {
      const { exercise, filled } = prepareTask(lab, lab.catalog.tasks.find((task) => task.id === id) as Task, actions);
      const whole = filled.flatMap((action) => (action === 'SOLUTION' ? exercise.solution : [action]));
      expect(await playAnswer(lab, exercise, whole)).toMatchObject({ passed: isRight, failedActions: [] });
    });
});
