/** Windows share a lesson's lab and its progress. The progress arrives late, and without an event. */
import type { Lesson, LessonProgress } from '../../../lessons/index.ts';
import type { LiveSession, RunTools } from './run-tools.ts';

/** How often a window checks what another one has done. */
export const otherWindowPeriodMs = 500;
/** VS Code passes stored values on within a few seconds. Another browser never gets them. */
const arrivalMsMax = 15_000;

/** True if two records of progress differ in what the learner has done or written. */
export const hasOtherWork = (a: LessonProgress, b: LessonProgress): boolean => workOf(a) !== workOf(b);

const workOf = ({ doneSteps, choices, texts, note, sceneId }: LessonProgress): string =>
  JSON.stringify([doneSteps, choices, texts, note, sceneId]);

/**
 * Waits until no window replays. If the replay has completed, it also waits for the new progress: with the old one,
 * the lesson would say that its work is gone. sceneId: that of the old progress. The signal ends the wait.
 */
export async function untilOtherReplayEnds(
  { clock, replays, library }: RunTools<LiveSession>,
  lesson: Lesson,
  sceneId: string | undefined,
  signal: AbortSignal,
): Promise<void> {
  let waitedMs = 0;
  while (!signal.aborted) {
    if (await replays.isRunning(lesson)) waitedMs = 0;
    else {
      const isInterrupted = replays.readMarker(lesson) !== undefined;
      const hasArrived = library.progressOf(lesson.id).sceneId !== sceneId;
      if (isInterrupted || hasArrived || waitedMs >= arrivalMsMax) return;
    }
    await clock.sleep(otherWindowPeriodMs, signal);
    waitedMs += otherWindowPeriodMs;
  }
}
