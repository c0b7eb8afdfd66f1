import { readTypedLine } from '../../formats/index.ts';
import type { LessonCommand } from './lesson.ts';
import { hasWordsOf } from './match-command.ts';
import type { LessonState } from './session/session-state.ts';

/**
 * The commands whose output the shown step's result describes, and that the learner has not run. There are none if
 * that is unknown: the step was done earlier or by a replay, or the shell reports nothing.
 */
export function commandsBeforeResult({ step, progress }: LessonState): readonly LessonCommand[] {
  const { terminalLines = [] } = progress;
  if (progress.solvedStep === step.id || terminalLines.every(({ isAfterTick }) => isAfterTick)) return [];
  const typed = terminalLines.flatMap(({ line }) => readTypedLine(line));
  const hasRun = (line: string): boolean =>
    readTypedLine(line).every((wanted) => typed.some(({ text }) => hasWordsOf(wanted.text, text)));
  return step.commands.filter(({ run, isQuoted, lacksValue }) => isQuoted && !lacksValue && !hasRun(run));
}
