import { type GraphMoment, togetherMs } from '../../../src/editor/protocol/index.ts';

/** A longer pause is drawn as short as this, so that a quiet hour does not push everything else together. */
const pauseMsMax = 20_000;
/** The last moment stands so far from the end, which is now. */
const sinceLast = 0.04;

/** Where each moment stands on the track, from 0 to 1. */
export function placesOf(moments: readonly GraphMoment[]): readonly number[] {
  const ends = [0];
  for (let index = 1; index < moments.length; index++) {
    const pauseMs = (moments[index]?.timeMs ?? 0) - (moments[index - 1]?.timeMs ?? 0);
    ends.push((ends[index - 1] as number) + Math.min(pauseMsMax, Math.max(0, pauseMs)) + 200);
  }
  const whole = (ends.at(-1) || 1) * (1 + sinceLast);
  return ends.map((end) => end / whole);
}

/** The nearest moment to a point of the track. */
export function nearestTo(places: readonly number[], at: number): number {
  let best = 0;
  for (const [index, place] of places.entries())
    if (Math.abs(place - at) < Math.abs((places[best] as number) - at)) best = index;
  return best;
}

/**
 * Leaves out a change that belongs to the one after it. Trouble that repeats until the next change is one moment, the
 * first, which says how often it came.
 */
export function joined(moments: readonly GraphMoment[]): readonly GraphMoment[] {
  const kept: GraphMoment[] = [];
  /** The trouble since the last change: where it stands in kept, and how often it came. */
  let troubles = new Map<string, { readonly at: number; count: number }>();
  for (const [index, moment] of moments.entries()) {
    const { type, text, timeMs } = moment;
    if (type === 'trouble') {
      const known = troubles.get(text);
      if (known !== undefined) {
        known.count++;
        kept[known.at] = { ...(kept[known.at] as GraphMoment), text: `${text} ×${known.count}` };
        continue;
      }
      troubles.set(text, { at: kept.length, count: 1 });
    } else if (type === 'change') {
      const next = moments.slice(index + 1).find((later) => later.type === type);
      if (next?.text === text && next.timeMs - timeMs <= togetherMs) continue;
      troubles = new Map();
    }
    kept.push(moment);
  }
  return kept;
}

/** The space between two labels, and the width of a mark, in pixels. */
const gapWidth = 8;
const markWidth = 7;

/**
 * Where the label of each mark begins, in pixels; undefined for none. A label is shown whole or not at all. What people
 * did comes first, the newest before older ones; trouble gets what is left. lefts: where the marks stand.
 */
export function labelLefts(
  marks: readonly Pick<GraphMoment, 'type' | 'text'>[],
  lefts: readonly number[],
  trackWidth: number,
  widthOf: (text: string) => number,
): readonly (number | undefined)[] {
  const found: (number | undefined)[] = marks.map(() => undefined);
  const taken: (readonly [start: number, end: number])[] = [];
  const newestFirst = [...marks.entries()].reverse();
  for (const type of ['change', 'trouble'] as const)
    for (const [index, mark] of newestFirst) {
      if (mark.type !== type) continue;
      const [left, width] = [lefts[index] as number, widthOf(mark.text)];
      const start = left + width <= trackWidth ? left : left + markWidth - width;
      if (start < 0 || taken.some(([from, to]) => start < to + gapWidth && from < start + width + gapWidth)) continue;
      taken.push([start, start + width]);
      found[index] = start;
    }
  return found;
}
