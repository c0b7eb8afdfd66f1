import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { messageOf } from '../src/base/index.ts';
import { buildProgram } from '../test/tools/kubectl/cluster.ts';
import { lessonsFolder, readCourse, readLessons, usualLessonIds } from './lesson/course.ts';
import { coverageOf } from './lesson/coverage.ts';
import { playLesson } from './lesson/play-lesson.ts';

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
      ? await usualLessonIds()
      : names.map((name) => path.resolve(process.env['INIT_CWD'] ?? '.', name)); // where npm was called
  const program = await buildProgram();
  const options = { program, reloads: verb === 'resume', onlyAdded: verb === 'added', withAllTrials: names.length > 0 };
  let failedCount = 0;
  for (const folder of folders) {
    const startedMs = performance.now();
    try {
      await playLesson(folder, options);
      console.log(`  ✔ ${path.basename(folder)} (${Math.round(performance.now() - startedMs)} ms)`);
    } catch (error) {
      failedCount++;
      console.log(`  ✖ ${path.basename(folder)}: ${messageOf(error).replaceAll('\n', '\n      ')}`);
    }
  }
  await program.remove();
  console.log(`${folders.length - failedCount} passed, ${failedCount} failed, 0 skipped`);
  process.exit(failedCount === 0 ? 0 : 1);
} else {
  console.error(usage);
  process.exit(2);
}
