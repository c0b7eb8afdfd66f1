export { type Action, type App, type Catalog, type Fault, practiceFolder, readCatalog, type Task } from './catalog.ts';
export { formatCode, lessonIdOf, parseCode, type Recipe, recipeOfLesson, seedCount } from './code.ts';
export { drawPuzzle, type PuzzleWish } from './draw-puzzle.ts';
export type { Exercise } from './exercise.ts';
export { makeExercise } from './make-exercise.ts';
export type { Level } from './puzzle.ts';
