import { readTypedLine } from '../../../formats/index.ts';
import type { LessonCommand, LessonStep } from '../lesson.ts';
import { hasWordsOf } from '../match-command.ts';
import type { LessonProgress } from '../progress/progress.ts';

interface ShownStep {
  readonly step: LessonStep;
  readonly progress: LessonProgress;
}

/** The shown step's `afterRestart` commands, without those whose effect the learner has undone on purpose. */
export function commandsAfterRestart({ step, progress }: ShownStep): readonly LessonCommand[] {
  const typed = (progress.terminalLines ?? []).flatMap(({ line }) => readTypedLine(line));
  return step.afterRestart.filter(
    ({ unless }) => unless === undefined || !typed.some(({ text }) => hasWordsOf(unless, text)),
  );
}
