import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { lessonsFolder, readLessons } from '../../scripts/lesson/course.ts';
import { playLessons } from '../../scripts/lesson/play-lessons.ts';
import { electronNodeRanges, installNode } from '../electron/node-versions.ts';
import { realElectron, writeStandIn } from '../electron/stand-in.ts';
import { buildProgram } from '../tools/kubectl/cluster.ts';

const program = await buildProgram();
afterAll(program.remove);

const electrons = realElectron
  ? [{ name: 'a real Electron', range: '' }]
  : electronNodeRanges.map((range) => ({ name: `the stand-in with Node.js ${range}`, range }));

it.skipIf(process.platform === 'win32').for(electrons)(
  "plays the first ten lessons in the lab's terminal, on $name",
  async ({ range }, { skip }) => {
    const node = realElectron ?? installNode(range) ?? skip(`npm can't install Node.js ${range}`);
    const folder = await mkdtemp(path.join(tmpdir(), 'drydock-electron-'));
    // As in the extension host, the cluster and the terminals start from process.execPath.
    const { execPath } = process;
    process.execPath = realElectron ?? (await writeStandIn(folder, { node }));
    onTestFinished(() => {
      process.execPath = execPath;
      return rm(folder, { recursive: true, force: true });
    });
    const lessons = (await readLessons('en')).slice(0, 10).map(({ id }) => path.join(lessonsFolder, id));
    expect(await playLessons(lessons, { program, terminal: 'lab', log: console.log })).toEqual([]);
  },
);
