import { messageOf } from '../../base/index.ts';
import type { Clock } from '../../platform/index.ts';

const noticeAfterMs = 2000;
const stopMsMax = 15_000;

/** Waits for a lab that stops, and resolves with the exit code. It is 0 only if the lab has stopped. */
export async function waitForStop(
  stopped: Promise<unknown>,
  clock: Clock,
  log: (line: string) => void,
): Promise<number> {
  const notice = clock.schedule(noticeAfterMs, () => log('Waiting for the lab to stop and save its state ...'));
  const limit = new AbortController();
  const problem = await Promise.race([
    stopped.then(() => undefined, messageOf),
    clock.sleep(stopMsMax, limit.signal).then(() => `it was still busy after ${stopMsMax / 1000} s`),
  ]);
  notice.dispose();
  limit.abort();
  if (problem === undefined) return 0;
  log(`The lab did not stop cleanly: ${problem}`);
  return 1;
}
