import type { Lesson } from '../../../lessons/index.ts';
import type { RunProgress } from './run-progress.ts';
import type { LiveSession, RunTools } from './run-tools.ts';

/** How often a window checks what another one has done. */
export const otherWindowPeriodMs = 500;
/** VS Code passes stored values on within a few seconds. Another browser never gets them. */
const arrivalMsMax = 15_000;

/**
 * Waits until no window replays, or the signal aborts. If the replay has completed, it also waits for the new progress:
 * with the old one, the lesson would say that its work is gone.
 */
export async function untilOtherReplayEnds(
  { clock, replays }: RunTools<LiveSession>,
  lesson: Lesson,
  progress: RunProgress,
  signal: AbortSignal,
): Promise<void> {
  let waitedMs = 0;
  while (!signal.aborted) {
    if (await replays.isRunning(lesson)) waitedMs = 0;
    else if (replays.readMarker(lesson) !== undefined || progress.hasNewScene || waitedMs >= arrivalMsMax) return;
    await clock.sleep(otherWindowPeriodMs, signal);
    waitedMs += otherWindowPeriodMs;
  }
}
