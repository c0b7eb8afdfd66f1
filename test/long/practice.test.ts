// @module-tag isolated
import { describe, it } from 'vitest';
import { drawPuzzle, formatCode, type Level } from '../../src/editor/practice/index.ts';
import { placementsOf } from '../../src/editor/practice/placement.ts';
import { placeFaults, type PuzzleRecipe } from '../../src/editor/practice/puzzle.ts';
import { createSeededRandom } from '../../src/platform/simulated/index.ts';
import { firstSeed, openPracticeLab } from '../editor/practice/lab.ts';
import { playHealthy, playOtherRepair, playRepair, playShortCut } from '../editor/practice/play-puzzle.ts';
import { playNearMiss, playOtherSolution, playSolution } from '../editor/practice/play-task.ts';
import { sampleOf } from './sample.ts';

// SEEDS says how many puzzles are drawn.
const lab = await openPracticeLab();
const realLab = await openPracticeLab('real');
const { catalog } = lab;
const { apps, faults, tasks } = catalog;
const seeds = Number(process.env['SEEDS'] ?? 500);

/** For each place of a fault in an app, the first recipe that chooses it. */
function recipesOfPlaces(app: number, fault: (typeof faults)[number]): readonly PuzzleRecipe[] {
  const found = new Map<string, PuzzleRecipe>();
  for (let seed = firstSeed; ; seed++) {
    const recipe = { app, faults: [fault.number], seed };
    const puzzle = placeFaults(catalog, recipe);
    if (puzzle === undefined) return [];
    const [{ index = 0, path = [] } = {}] = puzzle.placements;
    found.set(`${index} ${path.join('.')}`, recipe);
    if (found.size === placementsOf(fault, puzzle.app, puzzle.values).length) return [...found.values()];
  }
}

async function playAll(recipe: PuzzleRecipe) {
  await playRepair(lab, recipe);
  await playShortCut(lab, recipe);
  await playOtherRepair(lab, recipe);
}

describe('every place', () => {
  const places = faults.flatMap((fault) =>
    apps.flatMap((app) => recipesOfPlaces(app.number, fault).map((recipe) => ({ fault, app, recipe }))),
  );
  for (const { fault, app, recipe } of sampleOf('places of faults', places, 6))
    it(`${fault.id} in ${app.id}: ${formatCode(recipe)}`, () => playAll(recipe));
});

describe('drawn puzzles', () => {
  for (const seed of sampleOf('drawn puzzles', [...Array(seeds).keys()], 3)) {
    const random = createSeededRandom(firstSeed * 10_000 + seed);
    const level = ((seed % 3) + 1) as Level;
    const recipe = drawPuzzle(catalog, { level, apps, faults }, () => random.next()) as PuzzleRecipe;
    it(`level ${level}: ${formatCode(recipe)}`, async () => {
      await playHealthy(lab, recipe);
      await playAll(recipe);
    });
  }
});

describe('every task', () => {
  for (const task of sampleOf('tasks with other answers', tasks, 3)) {
    it(`${task.id} refuses a near miss`, () => playNearMiss(lab, task, firstSeed + 1));
    if (task.otherSolution !== undefined)
      it(`${task.id} takes another right answer`, () => playOtherSolution(lab, task, firstSeed + 2));
    it(`${task.id} is solved with other values`, async () => {
      for (let seed = 3; seed < 6; seed++) await playSolution(lab, task, firstSeed + seed);
    });
  }
});

describe.concurrent('in real time', () => {
  for (const task of sampleOf('tasks in real time', tasks, 2))
    it(`${task.id} is solved`, () => playSolution(realLab, task, firstSeed));
  for (const fault of sampleOf('puzzles in real time', faults, 2))
    for (const recipe of apps.flatMap((app) => recipesOfPlaces(app.number, fault)).slice(0, 1))
      it(`${fault.id} is repaired: ${formatCode(recipe)}`, () => playRepair(realLab, recipe));
});
