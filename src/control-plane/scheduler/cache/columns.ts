import { newNumbers, type Numbers } from './number-pool.ts';

/**
 * A column's values for some rows. They are valid until the column changes or the next decision begins.
 * The rows must go up. They may begin again once, as a search does, but must then stay below the first row.
 * Mostly they follow each other without a gap. Then the result is a part of the column, not a copy.
 */
export function valuesAt(column: Numbers, rows: Numbers): Numbers {
  const { length } = rows;
  const first = rows[0] ?? 0;
  if (rows[length - 1] === first + length - 1) return column.subarray(first, first + length);
  const values = newNumbers(length);
  for (let index = 0; index < length; index++) values[index] = column[rows[index] as number] as number;
  return values;
}

/** Returns the column, or a longer copy if it has no room for the row. */
export function withRoomFor(column: Int32Array, row: number): Int32Array {
  if (row < column.length) return column;
  const longer = new Int32Array(2 * (row + 1));
  longer.set(column);
  return longer;
}
