import { readTypedLine } from '../../formats/index.ts';
import { hasWordsOf } from './match-command.ts';
import { choiceOf } from './progress/step-goals.ts';
import { isOnlyInput } from './session/program-input.ts';
import type { LessonState } from './session/session-state.ts';

/**
 * Decides whether the shown step's questions still wait for its commands. Some ways to do a step can't be seen, so the
 * caller must also show the questions on request.
 */
export function areQuestionsWaiting(state: LessonState): boolean {
  const { step, progress } = state;
  if (step.type === 'predict' || step.questions.length === 0) return false;
  if (progress.doneSteps.includes(step.id) || progress.solvedStep === step.id) return false;
  if (step.questions.some((question) => choiceOf(step, question, progress) !== undefined)) return false;
  return !haveCommandsRun(state);
}

function haveCommandsRun({ lesson, step, results, progress }: LessonState): boolean {
  const { terminalLines = [] } = progress;
  // No shell reports what is typed into a program, such as ssh.
  const wanted = step.commands
    .filter((command) => !isOnlyInput(lesson, command))
    .flatMap(({ run }) => splitLine(run).slice(0, 1));
  const typed = terminalLines.filter(({ isAwaited }) => !isAwaited).flatMap(({ line }) => splitLine(line));
  if (includesEach(typed, wanted)) return true;

  // The learner has taken another way, or the shell reports nothing.
  const open = step.checks.filter(({ id }) => !results.get(id)?.passed);
  const isWorkDone = open.length < step.checks.length && open.every(({ kind }) => kind === 'answer');
  return isWorkDone && (terminalLines.length === 0 || typed.length >= wanted.length);
}

const splitLine = (line: string): readonly string[] => readTypedLine(line).map(({ text }) => text);

/** A command that is wanted twice has to be typed twice. */
function includesEach(typed: readonly string[], wanted: readonly string[]): boolean {
  const missing = [...wanted];
  for (const command of typed) {
    const at = missing.findIndex((template) => hasWordsOf(template, command));
    if (at !== -1) missing.splice(at, 1);
  }
  return missing.length === 0;
}
