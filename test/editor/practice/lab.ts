import path from 'node:path';
import { readPracticeCatalog } from '../../../scripts/lesson/course.ts';
import { type LabOptions, withLab } from '../../../scripts/lesson/lab.ts';
import { type Attempt, attempt } from '../../../scripts/lesson/play-exercise.ts';
import {
  type Catalog,
  type Exercise,
  makeExercise,
  needsOwnLab,
  type Recipe,
  seedCount,
} from '../../../src/editor/practice/index.ts';
import { buildProgram } from '../../support/program.ts';

/** Makes exercises, and plays each in a new lab. */
export interface PracticeLab {
  readonly catalog: Catalog;
  make(recipe: Recipe): Exercise;
  play(exercise: Exercise, run: (open: Attempt) => Promise<void>): Promise<void>;
}

/** Call this at the top of a test file. In virtual time, its tests can't be concurrent. */
export async function openPracticeLab(time: LabOptions['time'] = 'virtual'): Promise<PracticeLab> {
  const [program, catalog] = await Promise.all([buildProgram(), readPracticeCatalog()]);
  return {
    catalog,
    make(recipe) {
      const exercise = makeExercise(catalog, recipe, 'en');
      if (exercise === undefined) throw new Error(`there is no exercise ${JSON.stringify(recipe)}`);
      return exercise;
    },
    play: (exercise, run) =>
      withLab(
        { program, time, isOnDisk: needsOwnLab(exercise.lesson), strictInit: !needsOwnLab(exercise.lesson) },
        ({ session, home }) => attempt(session, exercise, path.join(home, 'attempt'), run),
      ),
  };
}

/** SEED=7 plays other values and places. */
export const firstSeed = Number(process.env['SEED'] ?? 1) % seedCount;
