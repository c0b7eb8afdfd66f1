// @module-tag fixed-ports
// @module-tag isolated
// Changes one field of each milestone's solution at a time. The guestbook needs real time, so each step tries a sample
// of MUTANTS valid changes, which SEED draws.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { it } from 'vitest';
import { lessonsFolder, readLessonAt } from '../../scripts/lesson/course.ts';
import { withLab } from '../../scripts/lesson/lab.ts';
import { readReference } from '../../src/editor/extension/course/project/project-files.ts';
import { createScene } from '../../src/editor/extension/course/project/project-scene.ts';
import { milestoneId, readSceneManifests } from '../../src/editor/lessons/index.ts';
import { MilestoneLab } from '../editor/lessons/mutation/milestone-lab.ts';
import { type Mutant, mutantsOf } from '../editor/lessons/mutation/mutants.ts';
import { sweep } from '../editor/lessons/mutation/sweep.ts';
import { buildProgram } from '../support/program.ts';
import { sampleOf, seed, shareOf } from './sample.ts';

const program = await buildProgram();
const sampleSize = Number(process.env['MUTANTS'] ?? shareOf(5));
const rankOf = ({ id }: Mutant): string => createHash('sha256').update(`${seed} ${id}`).digest('hex');
const parse = (text = '') => readSceneManifests(text, 'solution').map(({ body }) => body);

/** Model-labelled from the steps' texts: the changes that they allow, if the app works the same. */
const free: readonly string[] = [
  'containers.0.name changed',
  '(TITLE|DB_PASSWORD) changed',
  'Deployment/db spec.(replicas removed|strategy)',
  '^(Ingress|NetworkPolicy|HorizontalPodAutoscaler|PodDisruptionBudget)/\\w+ metadata.name',
  'ingressClassName removed', // nginx is the default class
  '(storage|accessModes.0) changed',
  '(period|timeout)Seconds',
  'NetworkPolicy/db spec.ingress.0.ports removed',
  'Deployment/web .*(httpGet.path removed|command.1 changed)', // the default path, and a longer sleep
];

it.concurrent.for(sampleOf('milestones', [7, 2, 8, 5, 4, 6, 3, 1], 1))(
  'passes a step of milestone %i exactly if a changed solution meets its goal',
  { timeout: 3_600_000 },
  (milestone, { expect }) =>
    withLab({ program, time: 'real', isOnDisk: true }, async ({ session, home: folder }) => {
      const source = path.join(lessonsFolder, milestoneId(milestone));
      const lesson = await readLessonAt(source, 'en');
      const options = { cliPath: program.cliPath, folder, onLog: console.log };
      const lab = new MilestoneLab(session, lesson, () => createScene(session, lesson, source, options));
      const earlier = await readReference(lessonsFolder, milestone - 1);
      await lab.setScene();
      for (const step of lesson.steps.filter(({ type }) => type === 'do')) {
        const solution = step.solution.flatMap((file) => parse(readFileSync(path.join(source, file), 'utf8')));
        const given = step.solution.flatMap((file) => parse(earlier.get(path.basename(file))));
        const valid: Mutant[] = [];
        for (const mutant of mutantsOf(solution, given)) if (await lab.accepts(mutant.objects)) valid.push(mutant);
        const mutants = valid.sort((a, b) => rankOf(a).localeCompare(rankOf(b))).slice(0, sampleSize);
        const report = await sweep({
          solution,
          mutants,
          free,
          attempt: (objects, mutant) => lab.attempt(step, objects, given, mutant !== undefined),
        });
        console.log(`${lesson.id}/${step.id}: ${mutants.length} of ${valid.length} valid mutants`);
        expect.soft(report, step.id).toMatchObject({ wrongPasses: [], wrongRefusals: [], unexplained: [] });
        await lab.apply(solution);
      }
    }),
);
