import { describe, it, vi } from 'vitest';
import { firstSeed, openPracticeLab } from './lab.ts';
import { playSolution } from './play-task.ts';

vi.setConfig({ maxConcurrency: 24, testTimeout: 240_000 });
const lab = await openPracticeLab();

describe.concurrent('the scripted learner', () => {
  for (const task of lab.catalog.tasks) it(`solves ${task.id}`, () => playSolution(lab, task, firstSeed));
});
