import { FileError } from '../kernel/files/inodes.ts';
import { type Program, readAllBytesMax } from '../kernel/process/process.ts';
import { TextBuilder } from '../lib/long-text.ts';
import { forEachLine, inputsOf, linePartsOf } from '../lib/input.ts';
import { complainAbout, hasBusybox, programName } from '../lib/error-messages.ts';
import { printText, wantsColor } from '../lib/output.ts';
import { isSameFile } from '../lib/same-file.ts';
import { parseCount } from '../lib/units.ts';
import { grepOptions, isExcluded, matcherOf } from './grep-flags.ts';
import { groupOf, withoutLookAround } from '../lib/regex/look-around.ts';
import { type Expression, PatternMemory, compileExpression, patternLengthMax } from '../lib/regex/expression.ts';
import { PatternError } from '../lib/regex/posix.ts';
import { WordsExpression, isWord } from '../lib/regex/word-list.ts';
import { type Work, doWork, giveWay } from '../lib/cpu-and-memory.ts';
import { isUtf8Locale } from '../lib/locale.ts';
import { filesBelow } from './grep-files.ts';

/** The memory that a line needs besides its letters. */
const bytesPerLine = 50;

export const grep: Program = async (process) => {
  const name = programName(process);
  const options = grepOptions(process);
  const operands = [...options.operands];
  const patterns = [...options.values('e')];
  let held = 0;
  for (const file of options.values('f')) {
    const status = await forEachLine(process, [file], async (line) => {
      patterns.push(line);
      held += line.length + bytesPerLine;
      return held < readAllBytesMax;
    });
    if (status !== 0) return 2;
  }
  if (held >= readAllBytesMax) return process.complain('grep: memory exhausted', 2);
  if (!options.has('e', 'f')) {
    const first = operands.shift();
    if (first === undefined)
      return process.complain(
        `Usage: ${name} [-HhnlLoqvsrRiwFE] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... | -f FILE... } [FILE]...`,
        2,
      );
    patterns.push(...first.split('\n'));
  }
  const matcher = matcherOf(process, options);
  const isFixed = matcher === 'F';
  const syntax = matcher === 'P' ? 'perl' : matcher === 'E' ? 'extended' : 'basic';
  const whole = options.has('x') ? 'line' : options.has('w') ? 'word' : undefined;
  const expressions: Expression[] = [];
  const words = new Set<string>();
  const unicodeClasses = isUtf8Locale(process.environment);
  const memory = new PatternMemory();
  for (const pattern of patterns) {
    const pause = giveWay(process);
    if (pause !== undefined) await pause;
    try {
      if (patterns.length > 10 && !options.has('i') && isWord(pattern, isFixed)) words.add(pattern);
      else {
        const inner = syntax === 'perl' && pattern.length <= patternLengthMax ? withoutLookAround(pattern) : undefined;
        const how = {
          syntax: isFixed ? 'fixed' : syntax,
          ignoresCase: options.has('i'),
          whole,
          memory,
          unicodeClasses,
        } as const;
        const expression = await compileExpression(process, inner?.source ?? pattern, how);
        expressions.push(inner === undefined ? expression : groupOf(expression, inner.group));
      }
    } catch (error) {
      if (!(error instanceof PatternError)) throw error;
      return process.complain(`grep: ${hasBusybox(process) ? `bad regex '${pattern}': ` : ''}${error.message}`, 2);
    }
  }
  if (words.size > 0) expressions.push(new WordsExpression(words, whole, unicodeClasses && syntax !== 'perl'));
  const isRecursive = options.has('r', 'R');
  const files = isRecursive ? filesBelow(process, operands, options) : inputsOf(operands);
  const showsName = options.has('H', 'h') ? options.last('H', 'h') === 'H' : operands.length > 1 || isRecursive;
  const [before = 0, after = 0] = [options.value('B'), options.value('A')].map((lines) =>
    parseCount(lines ?? options.value('C') ?? '0', 0),
  );
  const skipsBinary = options.last('a', 'I') === 'I' && !hasBusybox(process);
  const inverts = options.has('v');
  const colors = wantsColor(process, options.value('color') ?? options.value('colour'));
  const stopsAtFirst = options.has('q', 'l', 'L');
  const limit = parseCount(options.value('m') ?? '-1');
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
      await printText(process, `${shown === '' ? '' : shown + mark}${options.has('n') ? `${at}${mark}` : ''}${line}\n`);
    };
    const printMatches = async (line: string) => {
      for (let from = 0; from <= line.length; ) {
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
        if (!stopsAtFirst && !options.has('c')) {
          for (const earlier of past.splice(0)) await print(earlier.number, earlier.line, '-');
          if (options.has('o')) await printMatches(line);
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
      if (!isRecursive && path !== '-' && (await doWork(process, isExcluded(options, path, false)))) continue;
      const label = path === '-' ? '(standard input)' : path;
      if (countMax > 1 && !options.has('c') && isSameFile(process, path === '-' ? 0 : path, 1)) {
        failed = true;
        if (!options.has('s')) await process.complain(`grep: ${label}: input file is also the output`);
        continue;
      }
      const shown = showsName ? label : '';
      const count = await search(path, shown);
      matched ||= count > 0;
      if (count > 0 && options.has('q')) return 0;
      if (options.has('c') && !stopsAtFirst) await printText(process, `${shown === '' ? '' : `${shown}:`}${count}\n`);
      if (!options.has('q') && options.last('l', 'L') === (count > 0 ? 'l' : 'L'))
        await printText(process, `${label}\n`);
    } catch (error) {
      failed = true;
      if (error instanceof PatternError) return process.complain(`grep: ${error.message}`, 2);
      if (!(error instanceof FileError)) throw error;
      if (!options.has('s')) await complainAbout(process, path, error);
    }
  }
  return failed ? 2 : matched ? 0 : 1;
};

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
  for (let from = 0; from <= line.length; ) {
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
