import type { Clock } from '../../../platform/index.ts';

/** The handshakes of a burst hold the thread together, for about 2 ms each. */
const connectionsMax = 64;

/**
 * Returns a function to await for each new connection of one port. It resolves when no more connections wait to be
 * accepted. Node.js accepts only one in each turn of its event loop. If the first ones were served at once, their
 * requests would make the turns long, and the last client of a burst would wait for seconds.
 */
export function createBurstWait(clock: Clock): () => Promise<void> {
  let burst: { count: number; ended: Promise<void> } | undefined;
  const untilEnd = async () => {
    let seen = 0;
    await clock.sleep(0);
    while (burst !== undefined && seen < burst.count && burst.count < connectionsMax) {
      seen = burst.count;
      await clock.sleep(0);
    }
    burst = undefined;
  };
  return () => {
    burst ??= { count: 0, ended: untilEnd() };
    burst.count++;
    return burst.ended;
  };
}
