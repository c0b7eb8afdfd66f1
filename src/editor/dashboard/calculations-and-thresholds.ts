import type { Look, Threshold } from './dashboard.ts';
import { formatValue } from './units.ts';

/** A number as the user sees it. */
export interface Shown {
  readonly text: string;
  /** By Grafana's name, or as in CSS. May be empty. */
  readonly colour: string;
}

const sum = (values: readonly number[]) => values.reduce((all, value) => all + value, 0);
const calculations = new Map<string, (values: readonly number[]) => number | undefined>([
  ['lastNotNull', (values) => values.at(-1)],
  ['last', (values) => values.at(-1)],
  ['firstNotNull', (values) => values[0]],
  ['first', (values) => values[0]],
  ['min', (values) => values.reduce((a, b) => Math.min(a, b))],
  ['max', (values) => values.reduce((a, b) => Math.max(a, b))],
  ['mean', (values) => sum(values) / values.length],
  ['sum', sum],
  ['count', (values) => values.length],
]);

export const isCalculation = (name: string): boolean => calculations.has(name);

/** Makes one number of a series. NaN does not count. Undefined: no value is left, or the calculation is unknown. */
export function calculate(name: string, points: readonly (readonly [number, number])[]): number | undefined {
  const values = points.map(([, value]) => value).filter((value) => !Number.isNaN(value));
  return values.length === 0 ? undefined : calculations.get(name)?.(values);
}

/** The text and the colour of a value, by mappings, unit and thresholds. */
export function show(value: number | undefined, look: Look): Shown {
  if (value === undefined) return { text: look.noValue ?? '–', colour: '' };
  const mapping = look.mappings?.find(({ from, to }) => value >= from && value <= to);
  return {
    text: mapping?.text || formatValue(value, look.unit, look.decimals),
    colour: mapping?.colour || look.colour || (thresholdsOf(look).findLast(({ from }) => value >= from)?.colour ?? ''),
  };
}

/** The ends of a gauge. `largest` is the largest value that it has to show. */
export function boundsOf({ min = 0, max, unit }: Look, largest = 100): { readonly min: number; readonly max: number } {
  return { min, max: max ?? (unit === 'percentunit' ? 1 : unit === 'percent' ? 100 : largest) };
}

/** The thresholds, in the unit of the values. */
export function thresholdsOf(look: Look): readonly Threshold[] {
  const { inPercent = false, steps = [] } = look.thresholds ?? {};
  const { min, max } = boundsOf(look);
  return inPercent ? steps.map(({ from, colour }) => ({ colour, from: min + (from / 100) * (max - min) })) : steps;
}
