import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { connectSession, type LabSession } from '../../src/editor/extension/connection/session.ts';
import { createLessonScene } from '../../src/editor/extension/lessons/lesson-scene.ts';
import {
  type Catalog,
  drawPuzzle,
  type Exercise,
  makeExercise,
  type PuzzleWish,
} from '../../src/editor/practice/index.ts';
import { createSeededRandom } from '../../src/platform/simulated/index.ts';
import { readPracticeCatalog } from '../lesson/course.ts';
import { startBuiltCluster } from './built-cluster.ts';
import { costRow, middleOf, type Row } from './row.ts';

const rounds = 12;

/** Measures the time from drawing a puzzle until its scene is set. The floor is a scene with only the visitor's pod. */
export async function measurePractice(folder: string): Promise<Row[]> {
  const { environment, cluster } = await startBuiltCluster(folder);
  const session = await connectSession(environment.KUBECONFIG, 30_000, () => undefined);
  try {
    const readFromMs = performance.now();
    const catalog = await readPracticeCatalog();
    const readMs = performance.now() - readFromMs;
    const random = createSeededRandom(1);
    const draw = (wish: Partial<PuzzleWish>) => () => drawExercise(catalog, wish, () => random.next());
    const rollouts = catalog.faults.filter(({ earlier }) => earlier !== undefined);
    const [floorMs, usualMs, rolloutMs]: [number[], number[], number[]] = [[], [], []];
    for (let round = 0; round < rounds; round++) {
      const usual = draw({
        level: ([1, 2, 3] as const)[round % 3] ?? 1,
        faults: catalog.faults.filter(({ earlier }) => !earlier),
      });
      usualMs.push(await timeScene(session, folder, usual));
      rolloutMs.push(await timeScene(session, folder, draw({ faults: rollouts })));
      const bare = usual();
      floorMs.push(await timeScene(session, folder, () => ({ ...bare, lesson: { ...bare.lesson, broken: [] } })));
    }
    const rows = (name: string, times: readonly number[]) => [
      costRow(`practice: ${name} is ready, median; floor: only its visitor`, middleOf(times), 'ms', middleOf(floorMs)),
      costRow(`practice: ${name} is ready, slowest`, Math.max(...times), 'ms', Math.max(...floorMs)),
    ];
    return [
      costRow('practice: reading the catalog, once', readMs, 'ms'),
      ...rows('a new puzzle', usualMs),
      ...rows('a puzzle whose old version has to run first', rolloutMs),
    ];
  } finally {
    session.dispose();
    cluster.kill();
  }
}

function drawExercise(catalog: Catalog, wish: Partial<PuzzleWish>, next: () => number): Exercise {
  const recipe = drawPuzzle(catalog, { level: 1, apps: catalog.apps, faults: catalog.faults, ...wish }, next);
  const exercise = recipe && makeExercise(catalog, recipe, 'en');
  if (exercise === undefined) throw new Error('no puzzle was found');
  return exercise;
}

async function timeScene(session: LabSession, folder: string, make: () => Exercise): Promise<number> {
  const startMs = performance.now();
  const { lesson, files } = make();
  const source = path.join(folder, lesson.id);
  await mkdir(path.join(source, 'start'), { recursive: true });
  for (const [file, text] of files) await writeFile(path.join(source, file), text);
  const scene = createLessonScene(session, lesson, source, { cliPath: '', folder: source, onLog: () => undefined });
  await scene.set();
  const tookMs = performance.now() - startMs;
  await scene.clear();
  return tookMs;
}
