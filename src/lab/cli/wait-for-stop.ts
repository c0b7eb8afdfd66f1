import { createDeferred, messageOf } from '../../base/index.ts';
import { type Clock, startDeadline } from '../../platform/index.ts';

const noticeAfterMs = 2000;
const stopMsMax = 15_000;

/** Waits for a lab that stops, and resolves with the problem, or with undefined if it has stopped cleanly. */
export async function waitForStop(
  stopped: Promise<unknown>,
  clock: Clock,
  log: (line: string) => void,
): Promise<string | undefined> {
  const notice = clock.schedule(noticeAfterMs, () => log('Waiting for the lab to stop and save its state ...'));
  const late = createDeferred<string>();
  const deadline = startDeadline(clock, stopMsMax, () => late.resolve(`it was still busy after ${stopMsMax / 1000} s`));
  const problem = await Promise.race([stopped.then(() => undefined, messageOf), late.promise]);
  notice.dispose();
  deadline.dispose();
  if (problem !== undefined) log(`The lab did not stop cleanly: ${problem}`);
  return problem;
}
