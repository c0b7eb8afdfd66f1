// @module-tag virtual-time
import path from 'node:path';
import { expect, it } from 'vitest';
import { lessonsFolder, readLessons } from '../../../../scripts/lesson/course.ts';
import {
  parseLearnerScript,
  readLearnerScript,
} from '../../../../src/editor/extension/course/player/learner-script.ts';
import { playLesson } from '../../../../scripts/lesson/play-lesson.ts';
import { buildProgram } from '../../../support/program.ts';
import { actionsOf, editsYaml, stepLabels, sweepSteps } from './sweep-lesson.ts';
import { sweep, type SweepReport } from './sweep.ts';

it('has labels for each step in which the learner edits a manifest', async () => {
  const steps = (await readLessons('en')).flatMap((lesson) =>
    parseLearnerScript(readLearnerScript(path.join(lessonsFolder, lesson.id)), lesson).flatMap((script, index) => {
      const step = lesson.steps[index];
      return !lesson.milestone && step && actionsOf(step, script).some(editsYaml) ? `${lesson.id}/${step.id}` : [];
    }),
  );
  expect(Object.keys(stepLabels).sort()).toEqual(steps.sort());
}, 120_000);

it('reports wrong passes and wrong refusals', async () => {
  const ids = ['fixed', 'fixed refused', 'free', 'free refused', 'free broken', 'free broken refused'];
  const report = await sweep({
    solution: [],
    mutants: ids.map((id) => ({ id, value: 0, objects: [] })),
    free: ['free'],
    attempt: async (_, mutant) => ({
      passed: !mutant?.id.includes('refused'),
      behaviour: mutant?.id.includes('broken') ? 'Pending' : 'Ready',
      unexplained: [],
    }),
  });
  expect([report.wrongPasses, report.wrongRefusals]).toEqual([['fixed', 'free broken'], ['free refused']]);
});

it('refuses a wrong token, and accepts another container name', async () => {
  const program = await buildProgram();
  const reports: SweepReport[] = [];
  const only = /write .*(TOKEN|containers.0.name) changed/;
  await playLesson('configuration', { program, beforeStep: sweepSteps((_, report) => reports.push(report), only) });
  expect(reports).toEqual([{ mutants: 2, invalid: 0, wrongPasses: [], wrongRefusals: [], unexplained: [] }]);
}, 600_000);
