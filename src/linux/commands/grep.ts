import { FileError } from '../kernel/files/inodes.ts';
import { type Process, readAllBytesMax } from '../kernel/process/process.ts';
import { TextBuilder } from '../lib/long-text.ts';
import { forEachLine, inputsOf, linePartsOf } from '../lib/input.ts';
import { complainAbout, hasBusybox, programName } from '../lib/error-messages.ts';
import { printText, wantsColor } from '../lib/output.ts';
import { isSameFile } from '../lib/same-file.ts';
import { parseCount } from '../lib/units.ts';
import { exclusionFlags, type Matcher, matcherFlags, matcherOf, shortContext } from './grep-flags.ts';
import { groupOf, withoutLookAround } from '../lib/regex/look-around.ts';
import { type Expression, PatternMemory, compileExpression, patternLengthMax } from '../lib/regex/expression.ts';
import { PatternError } from '../lib/regex/posix.ts';
import { WordsExpression, isWord } from '../lib/regex/word-list.ts';
import { type Work, doWork, giveWay } from '../lib/cpu-and-memory.ts';
import { isUtf8Locale } from '../lib/locale.ts';
import { filesBelow } from './grep-files.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

/** The memory that a line needs besides its letters. */
const bytesPerLine = 50;

export const grep = defineCommand({
  summary: 'Print the lines that match a pattern',
  usage: 'PATTERN [FILE]...',
  usageExitCode: 2,
  rewrite: shortContext,
  flags: {
    matchers: matcherFlags,
    givenPatterns: flag.texts('-e --regexp PATTERN', 'Search for PATTERN; may be repeated'),
    patternFiles: flag.texts('-f --file FILE', 'Search for each line of FILE'),
    ignoresCase: flag.boolean('-i --ignore-case', 'Treat upper and lower case alike'),
    inverts: flag.boolean('-v --invert-match', "Choose the lines that don't match"),
    wholeWords: flag.boolean('-w --word-regexp', 'A match must be a whole word'),
    wholeLines: flag.boolean('-x --line-regexp', 'A match must be a whole line'),
    linesMax: flag.text('-m --max-count N', 'Leave each file after N chosen lines'),
    onlyCounts: flag.boolean('-c --count', 'Print how many lines are chosen'),
    onlyMatches: flag.boolean('-o --only-matching', 'Print each match without the rest of its line'),
    isQuiet: flag.boolean('-q --quiet --silent', 'Answer only with the exit code'),
    lists: flag.lastOf({
      matching: flag.boolean('-l --files-with-matches', 'Name the files with a match'),
      others: flag.boolean('-L --files-without-match', 'Name the files without one'),
    }),
    numbersLines: flag.boolean('-n --line-number', 'Begin each line with its number'),
    fileNames: flag.lastOf({
      shown: flag.boolean('-H --with-filename', 'Begin each line with its file'),
      hidden: flag.boolean('-h --no-filename', 'Never begin a line with its file'),
    }),
    linesAfter: flag.text('-A --after-context N', 'Add N lines after each match'),
    linesBefore: flag.text('-B --before-context N', 'Add N lines before each match'),
    linesAround: flag.text('-C --context N', 'Add N lines on both sides'),
    color: flag.text('--color [WHEN]', 'Show matches in red: auto, always or never'),
    colour: flag.text('--colour [WHEN]', 'The same as --color'),
    entersFolders: flag.boolean('-r --recursive', 'Search all files in directories'),
    followsLinks: flag.boolean('-R', 'Like -r, and follow symbolic links'),
    isExcluded: exclusionFlags,
    binaryFiles: flag.lastOf({
      read: flag.boolean('-a --text', 'Read binary files as text (default)'),
      skipped: flag.boolean('-I', 'Skip binary files (not in BusyBox)'),
    }),
    hidesErrors: flag.boolean('-s --no-messages', "Don't report files that can't be read"),
    lineBuffered: flag.noEffect('--line-buffered', 'output is written before more input is awaited'),
  },
  async run(
    process,
    {
      matchers,
      givenPatterns,
      patternFiles,
      ignoresCase,
      inverts,
      wholeWords,
      wholeLines,
      linesMax,
      onlyCounts,
      onlyMatches,
      isQuiet,
      lists,
      numbersLines,
      fileNames,
      linesAfter,
      linesBefore,
      linesAround,
      color,
      colour,
      entersFolders,
      followsLinks,
      isExcluded,
      binaryFiles,
      hidesErrors,
    },
    args,
  ) {
    const name = programName(process);
    const operands = [...args];
    const patterns = [...givenPatterns];
    let held = 0;
    for (const file of patternFiles) {
      const status = await forEachLine(process, [file], async (line) => {
        patterns.push(line);
        held += line.length + bytesPerLine;
        return held < readAllBytesMax;
      });
      if (status !== 0) return 2;
    }
    if (held >= readAllBytesMax) return process.complain('grep: memory exhausted', 2);
    if (givenPatterns.length === 0 && patternFiles.length === 0) {
      const first = operands.shift();
      if (first === undefined)
        return process.complain(
          `Usage: ${name} [-HhnlLoqvsrRiwFE] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... | -f FILE... } [FILE]...`,
          2,
        );
      patterns.push(...first.split('\n'));
    }
    const syntax = matcherOf(process, matchers);
    const whole = wholeLines ? 'line' : wholeWords ? 'word' : undefined;
    const expressions = await compilePatterns(process, patterns, { syntax, ignoresCase, whole });
    if (expressions === undefined) return 2;
    const isRecursive = entersFolders || followsLinks;
    const files = isRecursive
      ? filesBelow(process, operands, { followsLinks, hidesErrors, isExcluded })
      : inputsOf(operands);
    const showsName = fileNames !== undefined ? fileNames === 'shown' : operands.length > 1 || isRecursive;
    const [before = 0, after = 0] = [linesBefore, linesAfter].map((lines) =>
      parseCount(lines ?? linesAround ?? '0', 0),
    );
    const skipsBinary = binaryFiles === 'skipped' && !hasBusybox(process);
    const colors = wantsColor(process, color ?? colour);
    const stopsAtFirst = isQuiet || lists !== undefined;
    const limit = parseCount(linesMax ?? '-1');
    const countMax = Math.min(stopsAtFirst ? 1 : Infinity, limit < 0 ? Infinity : limit);

    /** Prints what is found in a file. Returns the number of selected lines. */
    const search = async (path: string, shown: string): Promise<number> => {
      let count = 0;
      let number = 0;
      let afterLeft = 0;
      let lastPrinted = 0;
      const past: { number: number; line: string }[] = [];
      const print = async (at: number, line: string, mark: string) => {
        if ((before > 0 || after > 0) && lastPrinted > 0 && at > lastPrinted + 1) await printText(process, '--\n');
        lastPrinted = at;
        await printText(process, `${shown === '' ? '' : shown + mark}${numbersLines ? `${at}${mark}` : ''}${line}\n`);
      };
      const printMatches = async (line: string) => {
        for (let from = 0; from <= line.length;) {
          const [start, end] = await doWork(process, nextMatch(expressions, line, from));
          if (end < 0) return;
          if (end > start) await print(number, colors ? inRed(line.slice(start, end)) : line.slice(start, end), ':');
          from = end > start ? end : end + 1;
        }
      };
      for await (const lines of linePartsOf(process, path)) {
        if (skipsBinary && lines.some((line) => line.includes('\0'))) return count;
        for (const line of lines) {
          number++;
          const found = doWork(process, matchesAny(expressions, line));
          if ((typeof found === 'boolean' ? found : await found) === inverts || count >= countMax) {
            if (afterLeft > 0) {
              afterLeft--;
              await print(number, line, '-');
              if (count >= countMax && afterLeft === 0) return count;
            } else if (count >= countMax) return count;
            else if (before > 0) {
              past.push({ number, line });
              if (past.length > before) past.shift();
            }
            continue;
          }
          count++;
          if (!stopsAtFirst && !onlyCounts) {
            for (const earlier of past.splice(0)) await print(earlier.number, earlier.line, '-');
            if (onlyMatches) await printMatches(line);
            else await print(number, colors ? await doWork(process, highlight(expressions, line)) : line, ':');
            afterLeft = after;
          }
          if (count >= countMax && afterLeft === 0) return count;
        }
      }
      return count;
    };

    let matched = false;
    let failed = false;
    for await (const file of files) {
      const path = typeof file === 'string' ? file : file.path;
      try {
        if (typeof file !== 'string') throw file.error;
        if (!isRecursive && path !== '-' && (await doWork(process, isExcluded(path, false)))) continue;
        const label = path === '-' ? '(standard input)' : path;
        if (countMax > 1 && !onlyCounts && isSameFile(process, path === '-' ? 0 : path, 1)) {
          failed = true;
          if (!hidesErrors) await process.complain(`grep: ${label}: input file is also the output`);
          continue;
        }
        const shown = showsName ? label : '';
        const count = await search(path, shown);
        matched ||= count > 0;
        if (count > 0 && isQuiet) return 0;
        if (onlyCounts && !stopsAtFirst) await printText(process, `${shown === '' ? '' : `${shown}:`}${count}\n`);
        if (!isQuiet && lists === (count > 0 ? 'matching' : 'others')) await printText(process, `${label}\n`);
      } catch (error) {
        failed = true;
        if (error instanceof PatternError) return process.complain(`grep: ${error.message}`, 2);
        if (!(error instanceof FileError)) throw error;
        if (!hidesErrors) await complainAbout(process, path, error);
      }
    }
    return failed ? 2 : matched ? 0 : 1;
  },
});

interface Matching {
  readonly syntax: Matcher;
  readonly ignoresCase: boolean;
  readonly whole: 'line' | 'word' | undefined;
}

/** Reports a wrong pattern, and then resolves with undefined. */
async function compilePatterns(
  process: Process,
  patterns: readonly string[],
  { syntax, ignoresCase, whole }: Matching,
): Promise<readonly Expression[] | undefined> {
  const expressions: Expression[] = [];
  const words = new Set<string>();
  const unicodeClasses = isUtf8Locale(process.environment);
  const memory = new PatternMemory();
  for (const pattern of patterns) {
    const pause = giveWay(process);
    if (pause !== undefined) await pause;
    try {
      if (patterns.length > 10 && !ignoresCase && isWord(pattern, syntax === 'fixed')) words.add(pattern);
      else {
        const inner = syntax === 'perl' && pattern.length <= patternLengthMax ? withoutLookAround(pattern) : undefined;
        const how = { syntax, ignoresCase, whole, memory, unicodeClasses };
        const expression = await compileExpression(process, inner?.source ?? pattern, how);
        expressions.push(inner === undefined ? expression : groupOf(expression, inner.group));
      }
    } catch (error) {
      if (!(error instanceof PatternError)) throw error;
      await process.complain(`grep: ${hasBusybox(process) ? `bad regex '${pattern}': ` : ''}${error.message}`);
      return undefined;
    }
  }
  if (words.size > 0) expressions.push(new WordsExpression(words, whole, unicodeClasses && syntax !== 'perl'));
  return expressions;
}

function* matchesAny(expressions: readonly Expression[], line: string): Work<boolean> {
  for (const expression of expressions) {
    if (yield* expression.test(line)) return true;
    yield;
  }
  return false;
}

const inRed = (text: string): string => `\x1b[01;31m\x1b[K${text}\x1b[m\x1b[K`;

/** A line with its matches in colour. */
function* highlight(expressions: readonly Expression[], line: string): Work<string> {
  const text = new TextBuilder();
  let copied = 0;
  for (let from = 0; from <= line.length;) {
    const [start, end] = yield* nextMatch(expressions, line, from);
    if (end < 0) break;
    if (end > start) {
      text.add(line.slice(copied, start) + inRed(line.slice(start, end)));
      copied = end;
    }
    from = end > start ? end : end + 1;
  }
  return text.text() + line.slice(copied);
}

/** Where the leftmost match of all expressions starts and ends, or the longest of these. Without one, the end is -1. */
function* nextMatch(expressions: readonly Expression[], line: string, from: number): Work<readonly [number, number]> {
  let start = Infinity;
  let end = -1;
  for (const expression of expressions) {
    const [at = Infinity, to = -1] = (yield* expression.find(line, from)) ?? [];
    if (at < start || (at === start && to > end)) [start, end] = [at, to];
    yield;
  }
  return [start, end];
}
