import { getEventListeners } from 'node:events';
import { createSimulatedClock } from '../../src/platform/simulated/clock.ts';
import { describe, expect, it } from 'vitest';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';

describe('A simulated clock', () => {
  it('leaves no listener on the signal of a sleep that has ended', async () => {
    const { clock } = createSimulatedWorld(1);
    const { signal } = new AbortController();
    await Promise.all([clock.sleep(10, signal), clock.advance(10)]);
    expect(getEventListeners(signal, 'abort')).toEqual([]);
  });

  it('runs timers of the same time in order, and lets promises and held work settle between them', async () => {
    const { clock } = createSimulatedWorld(1);
    const seen: string[] = [];
    clock.schedule(10, async () => {
      for (let step = 0; step < 100; step++) await undefined;
      seen.push('promises');
      clock.schedule(0, () => seen.push('set last'));
    });
    clock.schedule(10, () => seen.push('cancelled')).dispose();
    clock.schedule(10, () => clock.holdFor?.(new Promise((go) => setImmediate(go)).then(() => seen.push('held'))));
    clock.schedule(10, () => seen.push('plain'));
    expect(clock.pendingCount).toBe(3);
    await clock.advance(10);
    expect([seen, clock.pendingCount]).toEqual([['promises', 'held', 'plain', 'set last'], 0]);
  });

  it('gives the event loop a turn before a timer without a delay', async () => {
    const { clock } = createSimulatedWorld(1);
    const seen: string[] = [];
    clock.schedule(10, () => {
      setImmediate(() => seen.push('event loop'));
      clock.schedule(0, () => seen.push('no delay'));
    });
    clock.schedule(10, () => seen.push('same time'));
    await clock.advance(10);
    expect(seen).toEqual(['same time', 'event loop', 'no delay']);
  });

  it('stops between two timers of the same time when the condition holds', async () => {
    const { clock } = createSimulatedWorld(1);
    let runs = 0;
    for (let timer = 0; timer < 3; timer++) clock.schedule(10, () => runs++);
    await clock.advanceUntil(() => runs === 2, 10);
    expect([runs, clock.pendingCount]).toEqual([2, 1]);
  });
});

it('moves on for a delay that is too small to change a date', async () => {
  const clock = createSimulatedClock(Date.UTC(2027, 0));
  const startMs = clock.nowMs();
  let firedMs = 0;
  clock.schedule(0.00005, () => (firedMs = clock.nowMs()));
  await clock.advance(1);
  expect(firedMs).toBeGreaterThan(startMs);
});
