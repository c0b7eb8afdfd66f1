import { expect, it } from 'vitest';
import { countEarlyEnds, soonMs } from '../../../src/editor/web/lab/early-ends.ts';
import { createSimulatedClock } from '../../../src/platform/simulated/clock.ts';

type Visit = 'killed early' | 'killed late' | 'killed while idle' | 'killed before a start' | 'closed early';

/** Plays the visits, and resolves with whether the next one asks. */
async function asksAfter(visits: readonly Visit[]) {
  let count = 0;
  let wasClosed = false;
  const stored = { get: () => count, set: (value: number) => void (count = value) };
  for (const visit of visits) {
    const clock = createSimulatedClock(0);
    const ends = countEarlyEnds(stored, clock, wasClosed);
    if (visit !== 'killed before a start') ends.noteStart();
    if (visit === 'killed while idle') ends.noteIdle();
    await clock.advance(visit === 'killed late' ? soonMs : soonMs - 1);
    wasClosed = visit === 'closed early';
  }
  return countEarlyEnds(stored, createSimulatedClock(0), wasClosed).isSuspect;
}

it.each<[boolean, Visit[]]>([
  [false, []],
  [false, ['killed early']],
  [true, ['killed early', 'killed early']],
  [true, ['killed early', 'killed before a start', 'killed early']],
  [false, ['killed late', 'killed late']],
  [false, ['killed early', 'killed late', 'killed early']],
  [false, ['killed early', 'killed while idle']],
  [false, ['killed early', 'closed early']],
  [false, ['closed early', 'killed early']],
  [false, ['killed early', 'killed early', 'closed early']],
])('asks: %s, after the tab was %j', async (asks, visits) => {
  expect(await asksAfter(visits)).toBe(asks);
});
