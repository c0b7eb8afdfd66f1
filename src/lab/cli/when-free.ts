import { DiskError } from '../../platform/index.ts';
import { lockHolder, realClock } from '../../platform/real/index.ts';

/** How often to try again if another process uses the folder. */
const tryAgainMs = 200;

/**
 * Starts as soon as no other process uses the folder. Calls `onWaiting` once for each process that it waits for.
 * Returns undefined if the signal comes first.
 */
export async function whenFree<Host>(
  folder: string,
  start: () => Promise<Host>,
  signal: AbortSignal,
  onWaiting: (holderPid: number, reason: string) => Promise<void>,
): Promise<Host | undefined> {
  let toldPid: number | undefined;
  while (!signal.aborted) {
    try {
      return await start();
    } catch (error) {
      if (!(error instanceof DiskError && error.code === 'ELOCKED')) throw error;
      const holderPid = await lockHolder(folder);
      if (holderPid !== undefined && holderPid !== toldPid) {
        await onWaiting(holderPid, error.message);
        toldPid = holderPid;
      }
      await realClock.sleep(tryAgainMs, signal);
    }
  }
  return undefined;
}
