// @module-tag rest
// @module-tag also-long
// @module-tag isolated
// The three laws for a learner who strays: see docs/testing.md. LESSONS=pods,rbac selects lessons.
import { expect, it, vi } from 'vitest';
import { usualLessonIds } from '../../../../scripts/lesson/course.ts';
import { isSampled } from '../../../support/gate-sample.ts';
import { buildProgram } from '../../../support/program.ts';
import { findBrokenLaws, type Straying } from './straying-learner.ts';

vi.setConfig({ testTimeout: 1_800_000 });
const program = await buildProgram();
const lessonIds = process.env['LESSONS']?.split(',') ?? (await usualLessonIds());

const laws: readonly (readonly [Straying, string, sample: readonly string[]])[] = [
  ['careless', 'ticks a goal only for its work, and keeps what was observed', ['static-pods']],
  ['twice', 'goes on after each step’s commands have run twice', ['gitops']],
  ['previous', 'goes on after the previous step’s commands have run again', ['labels']],
];

for (const [straying, law, sample] of laws)
  for (const id of lessonIds.filter((one) => isSampled(one, sample)))
    it(`${id} ${law}`, async () => expect(await findBrokenLaws(id, straying, program)).toEqual([]));
