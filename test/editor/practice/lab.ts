import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll } from 'vitest';
import { readPracticeCatalog } from '../../../scripts/lesson/course.ts';
import { type Attempt, attempt } from '../../../scripts/lesson/play-exercise.ts';
import { connectSession } from '../../../src/editor/extension/connection/session.ts';
import { type Exercise, makeExercise, type Recipe, seedCount } from '../../../src/editor/practice/index.ts';
import { buildProgram, startCluster } from '../../tools/kubectl/cluster.ts';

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
  const play = (exercise: Exercise, run: (open: Attempt) => Promise<void>) =>
    attempt(cluster, exercise, mkdtempSync(path.join(home, 'attempt-')), run);
  return { catalog, cluster, make, play };
}

/** SEED=7 plays other values and places. */
export const firstSeed = Number(process.env['SEED'] ?? 1) % seedCount;
