import { hashOf } from '../../../src/editor/practice/values.ts';

/** Numbers in [0, 1) that are the same in each run. */
export function seededRandom(): () => number {
  let count = 0;
  return () => hashOf(`draw ${count++}`) / 2 ** 32;
}
