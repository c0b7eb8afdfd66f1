import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { messageOf } from '../src/base/index.ts';
import { lessonsFolder, readCourse, readLessons, usualLessonIds } from './lesson/course.ts';
import { coverageOf } from './lesson/coverage.ts';

const usage = `npm run lesson -- check [folder …]   plays lessons as a learner would; without a folder, the usual way of each
npm run lesson -- resume [folder …]  the same, with a restart of the lab and the terminal at each step
npm run lesson -- added [folder …]   only the steps with "added", as one who has finished the lesson before
npm run lesson -- skip [folder …]    plays lessons without their optional steps
npm run lesson -- record [folder …]  records the output that Read and the handbook show, where it is missing or stale
npm run lesson -- preview [folder …] saves readings and pictures as images, and says what is hard to read
npm run lesson -- handbook FILE [ko] saves the course as one HTML file, in English (en) or Korean
npm run lesson -- coverage           writes lessons/coverage.md`;

const [verb, ...names] = process.argv.slice(2);
const fromCaller = (name: string): string => path.resolve(process.env['INIT_CWD'] ?? '.', name); // where npm was called
const chosenFolders = async (): Promise<readonly string[]> =>
  names.length === 0 ? usualLessonIds() : names.map(fromCaller);

if (verb === 'coverage')
  await writeFile(path.join(lessonsFolder, 'coverage.md'), coverageOf(readCourse('en'), await readLessons('en')));
else if (verb === 'handbook' && names.length > 0 && ['en', 'ko', undefined].includes(names[1])) {
  const { formatHandbook, readBook } = await import('./lesson/handbook.ts');
  const language = names[1] === 'ko' ? 'ko' : 'en';
  await writeFile(fromCaller(names[0] ?? ''), await formatHandbook(await readBook(language), language));
} else if (verb === 'preview') {
  const { previewLessons } = await import('./lesson/preview.ts');
  const problems = await previewLessons(await chosenFolders());
  for (const problem of problems) console.log(`  ✖ ${problem}`);
  process.exitCode = problems.length === 0 ? 0 : 1;
} else if (verb === 'check' || verb === 'record' || verb === 'resume' || verb === 'added' || verb === 'skip') {
  const { buildProgram } = await import('../test/support/program.ts');
  const { playLesson } = await import('./lesson/play-lesson.ts');
  const { recordedLessonIds, recordLesson } = await import('./lesson/output/record-lesson.ts');
  const records = verb === 'record';
  if (records) process.env['TZ'] = 'UTC'; // so that the times in a text are those of the output
  const folders = await (records && names.length === 0 ? recordedLessonIds() : chosenFolders());
  const program = await buildProgram();
  const options = {
    program,
    reloads: verb === 'resume' ? ('atStart' as const) : undefined,
    onlyAdded: verb === 'added',
    onlyRequired: verb === 'skip',
    withAllTrials: names.length > 0,
  };
  let failedCount = 0;
  for (const folder of folders) {
    const startedMs = performance.now();
    try {
      await (records ? recordLesson : playLesson)(folder, options);
      console.log(`  ✔ ${path.basename(folder)} (${Math.round(performance.now() - startedMs)} ms)`);
    } catch (error) {
      failedCount++;
      console.log(`  ✖ ${path.basename(folder)}: ${messageOf(error).replaceAll('\n', '\n      ')}`);
    }
  }
  console.log(`${folders.length - failedCount} passed, ${failedCount} failed, 0 skipped`);
  process.exit(failedCount === 0 ? 0 : 1);
} else {
  console.error(usage);
  process.exit(2);
}
