import type { App, Catalog, Fault } from './catalog.ts';
import { seedCount } from './code.ts';
import { type Level, placeFaults, type PuzzleRecipe } from './puzzle.ts';

/** What a new puzzle may be made of. */
export interface PuzzleWish {
  readonly level: Level;
  readonly apps: readonly App[];
  readonly faults: readonly Fault[];
  /** A fault that it has to have. */
  readonly wanted?: Fault | undefined;
}

/** Most pairs of faults don't make a puzzle of a given level. */
const triesMax = 600;

/** Draws a puzzle. next: a random number in [0, 1). Undefined if none was found among what the wish allows. */
export function drawPuzzle(catalog: Catalog, wish: PuzzleWish, next: () => number): PuzzleRecipe | undefined {
  const { level, wanted } = wish;
  const draw = <T>(items: readonly T[]) => items[Math.floor(next() * items.length)];
  const fits = (fault: Fault, app: App) => fault.apps?.includes(app.id) !== false;
  const faults = wish.faults.filter(({ stage }) => level !== 3 || stage !== undefined);
  for (let tries = 0; tries < triesMax; tries++) {
    const first = wanted ?? draw(faults);
    const app = first && draw(wish.apps.filter((one) => fits(first, one)));
    if (first === undefined || app === undefined) continue;
    const second = level === 1 ? [] : (draw(faults.filter((fault) => fits(fault, app))) ?? []);
    const inOrder = [first, second].flat().toSorted((a, b) => (a.stage ?? 0) - (b.stage ?? 0));
    const recipe = {
      app: app.number,
      faults: inOrder.map(({ number }) => number),
      seed: Math.floor(next() * seedCount),
    };
    if (placeFaults(catalog, recipe)?.level === level) return recipe;
  }
  return undefined;
}
