import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { listedIn } from '../src/editor/lessons/index.ts';
import { buildProgram } from '../test/tools/kubectl/cluster.ts';
import { lessonsFolder, readCourse, readLessons } from './lesson/course.ts';
import { coverageOf } from './lesson/coverage.ts';
import { playLessons } from './lesson/play-lessons.ts';

const usage = `npm run lesson -- check [folder …]   plays lessons as a learner would; without a folder, the usual way of each
npm run lesson -- resume [folder …]  the same, with a restart of the lab and the terminal at each step
npm run lesson -- added [folder …]   only the steps with "added", as one who has finished the lesson before
npm run lesson -- coverage           writes lessons/coverage.md`;

const [verb, ...names] = process.argv.slice(2);
if (verb === 'coverage')
  await writeFile(path.join(lessonsFolder, 'coverage.md'), coverageOf(readCourse('en'), await readLessons('en')));
else if (verb === 'check' || verb === 'resume' || verb === 'added') {
  const folders =
    names.length === 0
      ? listedIn(readCourse('en'), await readLessons('en'))
          // The last milestone runs the manifests of all others. The long tests play each one.
          .filter((lesson, _, all) => !lesson.milestone || lesson === all.findLast(({ milestone }) => milestone))
          .map(({ id }) => path.join(lessonsFolder, id))
      : names.map((name) => path.resolve(process.env['INIT_CWD'] ?? '.', name)); // where npm was called
  const program = await buildProgram();
  const failed = await playLessons(folders, {
    program,
    reloads: verb === 'resume',
    onlyAdded: verb === 'added',
    withAllTrials: names.length > 0,
    log: console.log,
  }).finally(program.remove);
  console.log(`${folders.length - failed.length} passed, ${failed.length} failed, 0 skipped`);
  process.exit(failed.length === 0 ? 0 : 1);
} else {
  console.error(usage);
  process.exit(2);
}
