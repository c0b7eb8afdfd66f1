// @module-tag fixed-ports
// @module-tag isolated
// Drops a flag, changes a value or skips a command in the lessons' solutions, and applies wrong values before the right
// ones. LESSONS=pods,rbac selects lessons, and MUTANTS='^role: ' selects mutants.
import { expect, it } from 'vitest';
import { readLessons } from '../../scripts/lesson/course.ts';
import { needsRealTime } from '../../scripts/lesson/runtimes.ts';
import { isBrokenCluster } from '../../src/editor/lessons/index.ts';
import { sweepCommands } from '../editor/lessons/mutation/sweep-commands.ts';
import { buildProgram } from '../support/program.ts';
import { sampleOf } from './sample.ts';

const program = await buildProgram();

/** No warning follows these mutants, but the sentence of the unmet check names the repair. Model-labelled. */
const explainedByCheck = [
  'login: skip docker login -u {{user}}\n  push:',
  'pipeline: skip git commit -am "Change the notice"\n  sync:',
  'write: correct ConfigMap/pay data.CURRENCY changed\n  write: In pay, CURRENCY has another value. After you correct it, recreate',
  'write: correct Secret/pay stringData.TOKEN changed\n  write: In pay, TOKEN has another value. After you correct it, recreate',
];

const lessonIds: string[] = [];
for (const lesson of await readLessons('en'))
  if (!isBrokenCluster(lesson) && !(await needsRealTime(lesson.id))) lessonIds.push(lesson.id);

for (const id of process.env['LESSONS']?.split(',') ?? sampleOf('lessons with mutated commands', lessonIds, 1))
  it(`lets ${id} go on after each mutated command that passes its step`, async () => {
    const report = await sweepCommands(id, program, new RegExp(process.env['MUTANTS'] ?? '.'));
    console.log(id, { ...report, refused: report.refused.length, corrected: report.corrected.length });
    expect.soft(report.wrongTicks).toEqual([]);
    expect(report.deadEnds.filter((one) => !explainedByCheck.some((known) => one.startsWith(known)))).toEqual([]);
  });
