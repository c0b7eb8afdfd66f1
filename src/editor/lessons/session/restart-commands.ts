import { readTypedLine } from '../../../formats/index.ts';
import type { LessonCommand } from '../lesson.ts';
import { hasWordsOf } from '../match-command.ts';
import type { LessonState } from './session-state.ts';

/** The shown step's `afterRestart` commands, without those whose effect the learner has undone on purpose. */
export function commandsAfterRestart({
  step,
  progress,
}: Pick<LessonState, 'step' | 'progress'>): readonly LessonCommand[] {
  const typed = (progress.terminalLines ?? []).flatMap(({ line }) => readTypedLine(line));
  return step.afterRestart.filter(
    ({ unless }) => unless === undefined || !typed.some(({ text }) => hasWordsOf(unless, text)),
  );
}
