// @module-tag fixed-ports
// @module-tag also-long
// @module-tag virtual-time
// The three laws for a learner who strays: see ../README.md. LESSONS=pods,rbac selects lessons.
import { expect, it, vi } from 'vitest';
import { readLessons } from '../../../../scripts/lesson/course.ts';
import { sweepOf } from '../../../support/gate-sample.ts';
import { buildProgram } from '../../../support/program.ts';
import { findBrokenLaws, type Straying } from './straying-learner.ts';

vi.setConfig({ testTimeout: 1_800_000 });
const program = await buildProgram();
const lessonIds = process.env['LESSONS']?.split(',') ?? (await readLessons('en')).map(({ id }) => id);

/** Each with the lesson that every run plays. */
const laws: readonly (readonly [Straying, string, always: string])[] = [
  ['careless', 'ticks a goal only for its work, and keeps what was observed', 'static-pods'],
  ['twice', 'goes on after each step’s commands have run twice', 'gitops'],
  ['previous', 'goes on after the previous step’s commands have run again', 'manifest'],
];

for (const [straying, law, always] of laws)
  for (const id of sweepOf(`the law "${straying}"`, lessonIds, [always], 1))
    it(`${id} ${law}`, async () => expect(await findBrokenLaws(id, straying, program)).toEqual([]));
