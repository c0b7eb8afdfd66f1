import type { Catalog, Language } from './catalog.ts';
import type { Recipe } from './code.ts';
import { type Draft, type Exercise, toExercise } from './exercise.ts';
import { draftPuzzle, placeFaults } from './puzzle.ts';
import { draftTask, withRepairGuard } from './task.ts';

/** Undefined if this catalog has no such exercise. A newer Drydock may have made its code. */
export function makeExercise(catalog: Catalog, recipe: Recipe, language: Language): Exercise | undefined {
  const draft = draftOf(catalog, recipe, language);
  return draft && toExercise(recipe, draft, catalog.texts, language);
}

function draftOf(catalog: Catalog, recipe: Recipe, language: Language): Draft | undefined {
  if ('task' in recipe) {
    const task = catalog.tasks.find(({ number }) => number === recipe.task);
    return task && withRepairGuard(draftTask(task, recipe, language), catalog.texts, language);
  }
  const puzzle = placeFaults(catalog, recipe);
  return puzzle && draftPuzzle(catalog, puzzle, language);
}
