// @module-tag fixed-ports
// @module-tag isolated
import { it, onTestFinished } from 'vitest';
import { readLessons } from '../../scripts/lesson/course.ts';
import { playLesson } from '../../scripts/lesson/play-lesson.ts';
import { electronNodeRanges, installNode } from '../electron/node-versions.ts';
import { realElectron, writeStandIn } from '../electron/stand-in.ts';
import { needsPosix } from '../support/needs.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { sampleOf } from './sample.ts';

const program = await buildProgram();

const electrons = realElectron
  ? [{ name: 'a real Electron', range: '' }]
  : electronNodeRanges.map((range) => ({ name: `the stand-in with Node.js ${range}`, range }));

const lessons = sampleOf('Electron', (await readLessons('en')).slice(0, 10), 1);
const plays = electrons.flatMap((electron) => lessons.map(({ id }) => ({ ...electron, id })));

it.for(plays)("plays $id in the lab's terminal, on $name", needsPosix, async ({ id, range }, { skip }) => {
  const node = realElectron ?? installNode(range) ?? skip(`npm can't install Node.js ${range}`);
  const folder = temporaryFolder();
  // As in the extension host, the cluster and the terminals start from process.execPath.
  const { execPath } = process;
  process.execPath = realElectron ?? (await writeStandIn(folder, { node }));
  onTestFinished(() => {
    process.execPath = execPath;
  });
  await playLesson(id, { program, time: 'real' });
});
