import { type GoValue, GoObject, mapOf } from '../../../formats/template/index.ts';
import { ChartError } from './chart-error.ts';

/** Counts work before it is done, and throws when a chart has done too much. A unit is about one item of a list. */
export type Spend = (work: number) => void;

/** Large public charts need less than a fifth of this. */
const workMax = 30_000_000;

/** The meter for one rendering of a chart. */
export function createMeter(): Spend {
  let spent = 0;
  return (work) => {
    spent += Math.max(0, work);
    if (spent > workMax) throw new ChartError('the chart needs too much time or memory');
  };
}

/** Pays for a walk through a whole value. A value may contain itself, or the same list a billion times. */
export function spendOnAll(value: GoValue, spend: Spend, depth = 0): void {
  if (depth > 200) throw new ChartError('the value contains itself or is nested too deeply');
  spend(typeof value === 'string' ? 4 + value.length / 8 : 4 + depth / 4);
  if (Array.isArray(value)) for (const item of value) spendOnAll(item, spend, depth + 1);
  const fields = value instanceof GoObject ? value.fields : mapOf(value);
  for (const key in fields) {
    spend(key.length / 8);
    spendOnAll(fields[key], spend, depth + 1);
  }
}
