import type { SimulatedClock } from '../../src/platform/simulated/index.ts';

/** Lets simulated time pass until the work has ended, and returns its result. Rejects after the limit. */
export async function passUntil<T>(clock: SimulatedClock, work: Promise<T>, limitMs = 60_000): Promise<T> {
  let isSettled = false;
  const onSettled = () => (isSettled = true);
  work.then(onSettled, onSettled);
  await clock.advanceUntil(() => isSettled, limitMs);
  return work;
}
