// Finds output that a step depends on, and that does not fit the step's `rows`.
import { literally } from '../../src/base/index.ts';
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
/** They redraw their lines, so their plain text is taller than what the terminal shows. */
const showsProgress = /^docker (?:build|pull|push) /;

/** At most one line, with the texts that are out of sight and the `rows` that would show them. */
export function findHiddenOutput(lesson: Lesson, step: LessonStep, played: PlayedStep): readonly string[] {
  if (isBrokenCluster(lesson)) return []; // there, searching is the task
  const { rows } = layoutOf(lesson, step.id);
  const hidden = [...measureNeededTexts(step, played)].filter(([, needed]) => needed > rows);
  if (hidden.length === 0) return [];
  const list = hidden.map(([text]) => `"${text}"`).join(', ');
  const enough = Math.max(...hidden.map(([, needed]) => needed));
  const side = step.scroll === 'top' ? 'below' : 'above';
  return [`step ${step.id}: ${list} is ${side} the terminal's ${rows} rows. Print less, or declare "rows: ${enough}"`];
}

/**
 * The printed texts that a step asks to read, each with the rows that show it. What the step quotes has to be visible
 * after one of its commands. An answer has to be visible after the last one, because the question comes below them.
 */
function measureNeededTexts(step: LessonStep, played: PlayedStep): ReadonlyMap<string, number> {
  const printed = played.printed
    .filter(({ command }, index, all) => command !== all[index + 1]?.command) // repeated by the recorder
    .filter(({ command }) => !showsProgress.test(command.run));
  const running = printed.filter(({ command }) => command.keepsRunning);
  const columns = step.commands.some(({ keepsRunning }) => keepsRunning) ? columnsSplit : columnsWhole;
  const afterEach = printed.map((run) => [run]);
  const atEnd = [printed.filter((run) => !running.includes(run)), ...running.map((run) => [run])];
  const countRows = step.scroll === 'top' ? countRowsTo : countRowsFrom;
  const measure = (screens: readonly PrintedOutput[][], texts: readonly string[]): readonly [string, number][] =>
    texts
      .filter((text) => printed.some(({ output }) => hasWord(output, text)))
      .map((text) => [text, Math.min(...screens.map((runs) => countRows(text, runs, columns)))]);

  const commands = [...step.commands, ...printed.map(({ command }) => command)]; // a node echoes the lines for it
  const known = [...step.files, ...commands.map(({ run }) => run)].join('\n');
  const quoted = codeSpansOf([step.body, ...step.hints]).filter((text) => !hasWord(known, text));
  const rightOptions = step.questions.flatMap(({ options }) => options.filter(({ isRight }) => isRight));
  const answers = [...played.answers, ...codeSpansOf(rightOptions.map(({ text }) => text))];
  return new Map([...measure(afterEach, quoted), ...measure(atEnd, answers)]);
}

/** The rows from the last occurrence of a word to the next prompt, including both. Infinity if it does not occur. */
function countRowsFrom(word: string, runs: readonly PrintedOutput[], columns: number): number {
  const rows = wrapRuns(runs, columns);
  const first = rows.findLastIndex((_, index) => hasWord(rows.slice(index).join(''), word));
  return first < 0 ? Infinity : rows.length - first + 1;
}

/** The rows from a command's line to the first occurrence of a word in its output. Infinity if it does not occur. */
function countRowsTo(word: string, runs: readonly PrintedOutput[], columns: number): number {
  const run = runs.findLast(({ output }) => hasWord(output, word));
  if (run === undefined) return Infinity;
  const rows = wrapRuns([run], columns);
  return rows.findIndex((_, index) => hasWord(rows.slice(0, index + 1).join(''), word)) + 1;
}

function wrapRuns(runs: readonly PrintedOutput[], columns: number): readonly string[] {
  const text = runs.map(({ command, output }) => `$ ${command.run}\n${output}`).join('');
  return text.match(new RegExp(`.{1,${columns}}\n?|\n`, 'g')) ?? [];
}

const codeSpansOf = (texts: readonly string[]): readonly string[] =>
  texts.flatMap((text) =>
    [...text.matchAll(/`([^`\n]+)`/g)].map(([, code = '']) => code).filter((code) => /\w/.test(code)),
  );

const hasWord = (text: string, word: string): boolean => new RegExp(`(?<!\\w)${literally(word)}(?!\\w)`).test(text);
