// @module-tag fixed-ports
// @module-tag isolated
// Changes one field at a time in each manifest that a lesson asks for. LESSONS=pods,rbac selects lessons, and
// MUTANTS='write .*image' selects steps and mutants.
import { expect, it } from 'vitest';
import { playLesson } from '../../scripts/lesson/play-lesson.ts';
import { stepLabels, sweepSteps } from '../editor/lessons/mutation/sweep-lesson.ts';
import { buildProgram } from '../support/program.ts';
import { sampleOf } from './sample.ts';

const program = await buildProgram();

const swept = Object.entries(stepLabels).flatMap(([step, { skip }]) => (skip ? [] : step.replace(/\/.*/, '')));

for (const id of process.env['LESSONS']?.split(',') ?? sampleOf('lessons with mutated fields', [...new Set(swept)], 1))
  it(`passes a mutant in ${id} exactly if it meets the goal`, () => {
    const beforeStep = sweepSteps(
      (step, { mutants, invalid, ...faults }) => {
        console.log(`${step}: ${mutants} mutants, ${invalid} of them invalid`);
        expect.soft(faults, step).toEqual({ wrongPasses: [], wrongRefusals: [], unexplained: [] });
      },
      new RegExp(process.env['MUTANTS'] ?? '.'),
    );
    return playLesson(id, { program, beforeStep });
  });
