import { isEndless, readsKeys } from './command-line.ts';
import { isCommandOf, keepsRunningIn } from './session/program-input.ts';
import type { LessonState } from './session/session-state.ts';

/** After these times in the foreground, a command counts as holding its terminal. A step's own may be a slow one. */
export const holdAfterMs = { anyCommand: 4000, commandOfStep: 30_000 } as const;

/** endless: it is meant to run on, so the learner needs another terminal. unfinished: it should have ended. */
export type TerminalHold = 'endless' | 'unfinished';

/** Decides whether a command, which has run for so long in the terminal in sight, is in the way of the shown step. */
export function findTerminalHold(
  { lesson, step, progress }: Pick<LessonState, 'lesson' | 'step' | 'progress'>,
  line: string,
  runningMs: number,
): TerminalHold | undefined {
  const hasLabWork = step.commands.length + step.checks.length > 0 && !progress.doneSteps.includes(step.id);
  if (!hasLabWork || readsKeys(line) || runningMs < holdAfterMs.anyCommand) return undefined;

  if (isEndless(line) || keepsRunningIn(lesson, line)) {
    // A button finds a free terminal by itself.
    const hasMoreToType = step.commands.some((one) => !one.hasButton && !one.keepsRunning && !isEndless(one.run));
    return hasMoreToType || step.commands.length === 0 ? 'endless' : undefined;
  }
  return isCommandOf(step, line) && runningMs < holdAfterMs.commandOfStep ? undefined : 'unfinished';
}
