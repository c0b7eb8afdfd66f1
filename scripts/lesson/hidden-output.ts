// Finds output that a step depends on, and that has scrolled out of a laptop's terminal.
import { isBrokenCluster, type Lesson, type LessonStep, layoutOf } from '../../src/editor/lessons/index.ts';
import type { PrintedOutput } from './terminal.ts';

/** What the scripted learner has met in one step. */
export interface PlayedStep {
  readonly printed: readonly PrintedOutput[];
  /** The values that were read for `answer` checks. */
  readonly answers: readonly string[];
}

/** A lesson's terminal in a window of 1366 × 768. */
const columnsWhole = 91;
const columnsSplit = 44;
const adviceToScroll = /\bscroll\b[^.]*\bup\b|위로 (?:올[려리]|스크롤)|Ctrl[-+]F\b/i;
/** They redraw their lines, so their plain text is taller than what the terminal shows. */
const showsProgress = /^docker (?:build|pull|push) /;

/**
 * At most one line, with the texts that are out of sight. What the step quotes has to be visible after one of its
 * commands. An answer has to be visible after the last one, because the question comes below the commands.
 */
export function findHiddenOutput(lesson: Lesson, step: LessonStep, played: PlayedStep): readonly string[] {
  if (isBrokenCluster(lesson) || adviceToScroll.test(step.body)) return []; // in a broken cluster, searching is the task
  const printed = played.printed.filter(({ command }) => !showsProgress.test(command.run));
  const { rows } = layoutOf(lesson, step.id);
  const columns = printed.some(({ command }) => command.keepsRunning) ? columnsSplit : columnsWhole;
  const screenOf = (runs: readonly PrintedOutput[]): string => visiblePart(runs, rows, columns);
  const afterEach = printed.map((run) => screenOf([run]));
  const atEnd = [
    screenOf(printed.filter(({ command }) => !command.keepsRunning)),
    ...afterEach.filter((_, index) => printed[index]?.command.keepsRunning),
  ];
  const missingIn = (screens: readonly string[], texts: readonly string[]): readonly string[] =>
    texts
      .filter((text) => printed.some(({ output }) => hasWord(output, text)))
      .filter((text) => !screens.some((screen) => hasWord(screen, text)));
  const commands = [...step.commands, ...printed.map(({ command }) => command)]; // a node echoes the lines for it
  const known = [...step.files, ...commands.map(({ run }) => run)].join('\n');
  const quoted = codeSpansOf([step.body, ...step.hints]).filter((text) => !hasWord(known, text));
  const rightOptions = step.questions.flatMap(({ options }) => options.filter(({ isRight }) => isRight));
  const hidden = new Set([
    ...missingIn(afterEach, quoted),
    ...missingIn(atEnd, [...played.answers, ...codeSpansOf(rightOptions.map(({ text }) => text))]),
  ]);
  if (hidden.size === 0) return [];
  const list = [...hidden].map((text) => `"${text}"`).join(', ');
  return [
    `step ${step.id}: ${list} is above the terminal's ${rows} rows. Print less, or say "scroll up" ("위로 올려")`,
  ];
}

/** The text in the last rows, above the next prompt. A wrapped line stays one line. */
function visiblePart(runs: readonly PrintedOutput[], rows: number, columns: number): string {
  const text = runs.map(({ command, output }) => `$ ${command.run}\n${output}`).join('');
  const wrapped = text.match(new RegExp(`.{1,${columns}}\n?|\n`, 'g')) ?? [];
  return wrapped.slice(1 - rows).join('');
}

const codeSpansOf = (texts: readonly string[]): readonly string[] =>
  texts.flatMap((text) =>
    [...text.matchAll(/`([^`\n]+)`/g)].map(([, code = '']) => code).filter((code) => /\w/.test(code)),
  );

const hasWord = (text: string, word: string): boolean =>
  new RegExp(`(?<!\\w)${word.replaceAll(/\W/g, '\\$&')}(?!\\w)`).test(text);
