// @module-tag rest
// @module-tag also-long
// @module-tag isolated
// The three laws for a learner who strays: see docs/testing.md. LESSONS=pods,rbac selects lessons, and SEED the sample.
import { hash } from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { readLessons } from '../../../../scripts/lesson/course.ts';
import { needsRealTime } from '../../../../scripts/lesson/runtimes.ts';
import { isSampled } from '../../../support/gate-sample.ts';
import { buildProgram } from '../../../support/program.ts';
import { findBrokenLaws, type Straying } from './straying-learner.ts';

vi.setConfig({ testTimeout: 1_800_000 });
const program = await buildProgram();
const lessonIds = process.env['LESSONS']?.split(',') ?? (await readLessons('en')).map(({ id }) => id);
const isSlow = await Promise.all(lessonIds.map(needsRealTime));
const quickIds = lessonIds.filter((_, index) => !isSlow[index]);

/** With the lessons that have broken each, which every run plays. */
const laws: readonly (readonly [Straying, string, always: readonly string[]])[] = [
  ['careless', 'ticks a goal only for its work, and keeps what was observed', ['static-pods']],
  ['twice', 'goes on after each step’s commands have run twice', ['gitops']],
  ['previous', 'goes on after the previous step’s commands have run again', []],
];

for (const [straying, law, always] of laws) {
  const sample = [...always, ...drawLessons(straying, 2)];
  for (const id of lessonIds.filter((one) => isSampled(one, sample)))
    it(`${id} ${law}`, async () => expect(await findBrokenLaws(id, straying, program)).toEqual([]));
}

function drawLessons(straying: Straying, count: number): readonly string[] {
  const rankOf = (id: string) => hash('sha256', `${process.env['SEED'] ?? 1} ${straying} ${id}`);
  return quickIds.toSorted((a, b) => rankOf(a).localeCompare(rankOf(b))).slice(0, count);
}
