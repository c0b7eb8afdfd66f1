import { describe, expect, it, vi } from 'vitest';
import { firstSeed, openPracticeLab } from './lab.ts';
import { playSolution } from './play-task.ts';

vi.setConfig({ maxConcurrency: 24, testTimeout: 240_000 });
const lab = await openPracticeLab();

/** A few with different actions and checks. `test:long` plays all tasks, and so does TASKS=all. */
const sample = ['create-deployment', 'kustomize-overlay', 'find-in-logs', 'least-rights', 'repair-service'];
const tasks = lab.catalog.tasks.filter(({ id }) => process.env['TASKS'] === 'all' || sample.includes(id));

describe.concurrent('the scripted learner', () => {
  for (const task of tasks) it(`solves ${task.id}`, () => playSolution(lab, task, firstSeed));
});

it('has no text that a comma has cut short, as in { en: a, b, ko: c }', () => {
  const texts = lab.catalog.tasks.flatMap(({ title, text, result, hints, checks, keeps = [] }) => [
    ...[title, text, result, ...hints],
    ...[...checks, ...keeps].map((check) => check.text),
  ]);
  expect(texts.filter((text) => Object.keys(text).join() !== 'en,ko')).toEqual([]);
});
