import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll } from 'vitest';
import { readPracticeCatalog } from '../../../scripts/lesson/course.ts';
import { type Attempt, attempt } from '../../../scripts/lesson/play-exercise.ts';
import { createTurnsByKey } from '../../../src/base/index.ts';
import { connectSession } from '../../../src/editor/extension/connection/session.ts';
import {
  type Exercise,
  makeExercise,
  needsOwnLab,
  type Recipe,
  seedCount,
} from '../../../src/editor/practice/index.ts';
import { buildProgram, startCluster } from '../../tools/kubectl/cluster.ts';

/** So many cluster-wide exercises are played at once, each in a lab of its own. */
const ownLabsMax = 4;

/** One lab for a test file, in which exercises are played side by side, each in its own namespace. */
export async function openPracticeLab() {
  const home = mkdtempSync(path.join(tmpdir(), 'drydock-practice-'));
  const [program, catalog] = await Promise.all([buildProgram(), readPracticeCatalog()]);
  const running = await startCluster(program, home);
  const cluster = await connectSession(running.kubeconfig, 60_000, () => undefined);
  afterAll(async () => {
    cluster.dispose();
    await running.stop();
    await program.remove();
    rmSync(home, { recursive: true, force: true });
  });
  const make = (recipe: Recipe) => {
    const exercise = makeExercise(catalog, recipe, 'en');
    if (exercise === undefined) throw new Error(`there is no exercise ${JSON.stringify(recipe)}`);
    return exercise;
  };
  const playAlone = async (exercise: Exercise, run: (open: Attempt) => Promise<void>): Promise<void> => {
    const folder = mkdtempSync(path.join(home, 'lab-'));
    const own = await startCluster(program, folder, ['--data-dir', path.join(folder, 'data')]);
    try {
      const session = await connectSession(own.kubeconfig, 60_000, () => undefined);
      await attempt(session, exercise, mkdtempSync(path.join(folder, 'attempt-')), run).finally(session.dispose);
    } finally {
      await own.stop();
    }
  };
  const lanes = createTurnsByKey();
  let ownLabCount = 0;
  const play = (exercise: Exercise, run: (open: Attempt) => Promise<void>) =>
    needsOwnLab(exercise.lesson)
      ? lanes(String(ownLabCount++ % ownLabsMax), () => playAlone(exercise, run))
      : attempt(cluster, exercise, mkdtempSync(path.join(home, 'attempt-')), run);
  return { catalog, cluster, make, play };
}

/** SEED=7 plays other values and places. */
export const firstSeed = Number(process.env['SEED'] ?? 1) % seedCount;
