// Counts the runs of the commands that a step's `assumesOnce` names.
import { ownValue } from '../../../base/index.ts';
import type { LessonStep } from '../lesson.ts';
import { hasWordsOf } from '../match-command.ts';
import type { LessonProgress } from '../progress/progress.ts';
import type { LessonState } from '../session/session-state.ts';

type Position = Pick<LessonState, 'lesson' | 'step' | 'progress'>;

/** Counts a line that has succeeded. Returns the same progress if no step cares about it. */
export function withRunCounted({ lesson, step, progress }: Position, line: string): LessonProgress {
  const commands = lesson.steps.flatMap(({ assumesOnce = [] }) => assumesOnce).filter((one) => hasWordsOf(one, line));
  if (commands.length === 0) return progress;

  // A replay has run the commands of the earlier steps, and has not counted them.
  const earlier = lesson.steps.slice(0, lesson.steps.indexOf(step));
  const counts = commands.map((one) => [one, Math.max(countRuns(progress, one), countShown(earlier, one)) + 1]);
  return { ...progress, runCounts: { ...progress.runCounts, ...Object.fromEntries(counts) } };
}

/** A command that has run more often than the shown step assumes. */
export function findRepeatedCommand({ lesson, step, progress }: Position): string | undefined {
  const steps = lesson.steps.slice(0, lesson.steps.indexOf(step) + 1);
  return step.assumesOnce?.find((command) => countRuns(progress, command) > countShown(steps, command));
}

const countRuns = ({ runCounts = {} }: LessonProgress, command: string): number => ownValue(runCounts, command) ?? 0;

const countShown = (steps: readonly LessonStep[], command: string): number =>
  steps.flatMap(({ commands }) => commands).filter(({ run }) => run === command).length;
