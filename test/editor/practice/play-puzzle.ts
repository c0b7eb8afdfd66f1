import { draftPuzzle, placeFaults, type PuzzleRecipe, symptomOf } from '../../../src/editor/practice/puzzle.ts';
import { toExercise } from '../../../src/editor/practice/exercise.ts';
import type { PracticeLab } from './lab.ts';
import { expectNoProblem, expectReason } from '../../support/ask-why.ts';

/** A healthy app answers within this time, so a broken one has to stay silent longer. */
const silenceMs = 6000;

function puzzleOf({ catalog }: PracticeLab, recipe: PuzzleRecipe) {
  const puzzle = placeFaults(catalog, recipe);
  if (puzzle === undefined) throw new Error(`there is no puzzle ${JSON.stringify(recipe)}`);
  return puzzle;
}

/** Without its faults, the puzzle solves itself, and *Why?* has nothing to say. */
export function playHealthy(lab: PracticeLab, recipe: PuzzleRecipe): Promise<void> {
  const broken = puzzleOf(lab, recipe);
  // A fault's keeps may protect what only the fault adds.
  const placements = broken.placements.map((one) => ({ ...one, fault: { ...one.fault, keeps: [] } }));
  const puzzle = { ...broken, placements };
  const draft = { ...draftPuzzle(lab.catalog, puzzle, 'en'), start: [lab.catalog.visitor], broken: puzzle.app.objects };
  const exercise = toExercise(recipe, draft, lab.catalog.texts, 'en');
  return lab.play(exercise, async (open) => {
    await open.expectSolved('the healthy app');
    await expectNoProblem(open.cluster, exercise.lesson.namespace);
  });
}

/** It is broken as the visitor says, *Why?* names the reason of a single fault, it stays broken until the last fault is repaired, and is solved then. */
export function playRepair(lab: PracticeLab, recipe: PuzzleRecipe, restarts = false): Promise<void> {
  const exercise = lab.make(recipe);
  const { app, placements } = puzzleOf(lab, recipe);
  const visit = `kubectl exec deploy/visitor -- ${app.visit}`;
  const shows = new RegExp(lab.catalog.symptoms[symptomOf({ app, placements })]!.shows);
  return lab.play(exercise, async (open) => {
    if (restarts) await open.act(['kubectl delete pods -l app!=visitor --wait=false']);
    for (const { fault, repair } of placements) {
      // One of several faults may hide the reason of another.
      await Promise.all([
        open.expectUnsolved(`an app with the fault ${fault.id}`, silenceMs),
        placements.length === 1 &&
          expectReason(open.cluster, exercise.lesson.namespace, fault.reason, () => open.tryOnce(visit)),
      ]);
      if (fault === placements[0]?.fault) await open.expectOutput(visit, shows);
      await open.expectTrueGraph(`the fault ${fault.id} of ${exercise.code}`);
      await open.act(repair);
    }
    await open.expectSolved('the repair');
    await open.expectTrueGraph(`the repair of ${exercise.code}`);
  });
}

/** The short cut, if there is one, makes the app answer or not, but never solves the puzzle. */
export async function playShortCut(lab: PracticeLab, recipe: PuzzleRecipe): Promise<void> {
  const exercise = lab.make(recipe);
  const { shortCut } = exercise;
  if (shortCut === undefined) return;
  await lab.play(exercise, async (open) => {
    await open.act(shortCut);
    await open.expectAdvice('the short cut');
    await open.expectUnsolved('the short cut', 3000);
  });
}

export async function playOtherRepair(lab: PracticeLab, recipe: PuzzleRecipe): Promise<void> {
  const exercise = lab.make(recipe);
  const { otherSolution } = exercise;
  if (otherSolution === undefined) return;
  await lab.play(exercise, async (open) => {
    await open.act(otherSolution);
    await open.expectSolved('another honest repair');
  });
}
