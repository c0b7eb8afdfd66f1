import type { App } from './app.ts';
import type { Grid } from './node-columns.ts';
import { type Level, shapeRow, type StateOfLine } from './row-shape.ts';

/** The levels that need no details. */
const plainLevels = ['card', 'chip', 'mark', 'cell'] as const;
type PlainLevel = (typeof plainLevels)[number];

/** The levels, from the one that shows most. */
export const levels: readonly Level[] = ['close', ...plainLevels];

/** The narrowest column at which a level can be read. */
const columnMin: Readonly<Record<PlainLevel, number>> = { card: 108, chip: 84, mark: 36, cell: 0 };
/** How many screens the rows may fill. Chips may scroll a little, because the next level has no names or Services. */
const screensMax: Readonly<Record<PlainLevel, number>> = {
  card: 1,
  chip: 1.25,
  mark: 4,
  cell: Number.POSITIVE_INFINITY,
};
/** If marks would scroll too, chips stay unless they are so many times higher. */
const chipsPerMarksMax = 1.4;
/** More pods than this are too many to look at one by one. */
const marksMax = 1500;

/**
 * Chooses the first level at which all rows can be read and fit on the screen. Looks at counts only. gridOf gives the
 * columns of a level, and heightOf the height that its rows may fill.
 */
export function chooseLevel(
  apps: readonly App[],
  gridOf: (level: Level) => Grid,
  heightOf: (level: Level) => number,
  stateOf: StateOfLine,
): Level {
  const pods = apps.reduce((sum, { sets }) => sets.reduce((count, set) => count + set.pods.count, sum), 0);
  /** The height of the rows, or undefined if the level can't be read or they are higher than heightMax. */
  const measure = (level: PlainLevel, heightMax = heightOf(level) * screensMax[level]): number | undefined => {
    const grid = gridOf(level);
    if ((grid.columns[0]?.width ?? 0) < columnMin[level]) return undefined;
    let sum = 0;
    for (const app of apps) {
      sum += shapeRow(app, level, grid, stateOf, 0).height;
      if (sum > heightMax) return undefined;
    }
    return sum;
  };

  if (measure('card') !== undefined) return 'card';
  if (measure('chip') !== undefined) return 'chip';
  const marksHeight = pods > marksMax ? undefined : measure('mark');
  if (marksHeight === undefined) return 'cell';
  const gainsLittle = marksHeight > heightOf('mark') && measure('chip', marksHeight * chipsPerMarksMax) !== undefined;
  return gainsLittle ? 'chip' : 'mark';
}

/** In narrower columns, not even small marks can be told apart. */
const smallMarkColumnMin = 5;

/** The level of a row that the user has unfolded. */
export const unfoldedLevel = (grid: Grid): Level =>
  fullestLevel(grid) === 'cell' && (grid.columns[0]?.width ?? 0) >= smallMarkColumnMin ? 'mark' : fullestLevel(grid);

/** The level that shows most of a pod in columns of this width. */
function fullestLevel({ columns }: Grid): Level {
  return plainLevels.find((level) => (columns[0]?.width ?? 0) >= columnMin[level]) ?? 'cell';
}
