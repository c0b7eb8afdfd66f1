import { ownValue } from '../../../../base/index.ts';
import { fail, Unsupported } from '../errors.ts';
import { isCancel } from '../keys.ts';
import { type LineMatch, type Matcher, usePattern } from '../motions/pattern.ts';
import type { ViState } from '../state.ts';
import type { Position } from '../text/buffer.ts';
import { nextColumn } from '../text/characters.ts';
import { checkSize } from '../text/limits.ts';
import { countedRange, type ExCall, type ExLine } from './ex-line.ts';

/** One `:s` on its way through the lines. */
interface Run {
  readonly replacement: string;
  readonly flags: string;
  readonly matcher: Matcher;
  state: 'asking' | 'replacing' | 'stopped';
  hasMatched: boolean;
  count: number;
}

const replacementLengthMax = 8192;
const escapes: Readonly<Record<string, string>> = { '\\r': '\n', '\r': '\n', '\\t': '\t' };

/** `:s/PATTERN/REPLACEMENT/FLAGS`. Without a pattern it repeats the last one. */
export async function substitute(vi: ViState, call: ExCall): Promise<void> {
  const { buffer } = vi;
  const { pattern, replacement, flags } = readSubstitution(vi, call.line);
  const { first, last } = countedRange(vi, call);
  const matcher = usePattern(vi, pattern, /i/i.test(flags) ? !flags.includes('I') : undefined);
  vi.last.substitution = { pattern: vi.last.pattern ?? pattern, replacement, flags };

  const run: Run = {
    replacement,
    flags,
    matcher,
    state: flags.includes('c') ? 'asking' : 'replacing',
    hasMatched: false,
    count: 0,
  };
  const rowsAfter = buffer.lastRow - last;
  for (let row = first; row <= buffer.lastRow - rowsAfter && run.state !== 'stopped'; row++)
    row = await substituteInLine(vi, run, row);

  if (buffer.flags !== undefined) return;
  if (!run.hasMatched && !flags.includes('e')) fail(`E486: Pattern not found: ${vi.last.pattern}`);
  const [one, many] = flags.includes('n') ? ['match', 'matches'] : ['substitution', 'substitutions'];
  vi.message = `${run.count} ${run.count === 1 ? one : many}`;
}

function readSubstitution(vi: ViState, line: ExLine): NonNullable<ViState['last']['substitution']> {
  const previous = vi.last.substitution;
  const readFlags = (): string => [...new Set(line.take(/^&?[gciIen]*/).replace('&', previous?.flags ?? ''))].join('');
  const delimiter = line.take(/^(?:[^a-zA-Z\d\\"&|]|\|(?=.*\|))/);
  if (delimiter === '') return { ...(previous ?? fail('E35: No previous regular expression')), flags: readFlags() };
  const pattern = line.takePattern(delimiter);
  if (line.rest.startsWith('\\=')) throw new Unsupported('\\= in a replacement');
  let replacement = '';
  for (const token of tokensOf(line.rest)) {
    line.rest = line.rest.slice(token.length);
    if (token === delimiter) break;
    if (token === '\\n') fail('In a replacement, \\n is a NUL character. For a new line, type \\r');
    replacement += token === '~' ? (previous?.replacement ?? '') : token;
    if (replacement.length > replacementLengthMax) fail("The replacement is too long for this lab's vi");
  }
  return { pattern, replacement, flags: readFlags() };
}

const tokensOf = (replacement: string): readonly string[] => replacement.match(/\\?./gsu) ?? [];

/** Returns the last of the rows that the line has become. */
async function substituteInLine(vi: ViState, run: Run, row: number): Promise<number> {
  const { buffer } = vi;
  const line = buffer.line(row);
  const countBefore = run.count;
  /** `result` replaces the first `consumed` characters. The buffer gets it before a question, and at the end. */
  let [result, consumed, lastRow, writtenCount] = ['', 0, row, run.count];
  const flush = (): void => {
    if (writtenCount === run.count) return;
    vi.cursor = { row, column: 0 };
    lastRow = buffer.replace(vi.cursor, buffer.endOf(lastRow), result + line.slice(consumed)).row;
    writtenCount = run.count;
  };
  for await (const match of matchesIn(line, run)) {
    run.hasMatched = true;
    if (run.state === 'asking' && !run.flags.includes('n')) {
      flush();
      const column = buffer.line(lastRow).length - line.length + match.start;
      if (!(await confirm(vi, run, { row: lastRow, column }))) continue;
    }
    result += line.slice(consumed, match.start) + expand(run.replacement, match);
    checkSize(result.length);
    consumed = match.end;
    run.count++;
  }
  if (run.count === countBefore || run.flags.includes('n')) return row;
  flush();
  vi.cursor = buffer.firstNonBlank(lastRow);
  return lastRow;
}

async function* matchesIn(line: string, run: Run): AsyncGenerator<LineMatch> {
  let [from, previousEnd] = [0, -1];
  do {
    const match = await run.matcher(line, from);
    if (match === undefined) return;
    // An empty match directly after another match does not count.
    if (match.end === previousEnd) from = nextColumn(line, from);
    else {
      yield match;
      [from, previousEnd] = [match.end, match.end];
    }
  } while (from < line.length && run.flags.includes('g') && run.state !== 'stopped');
}

async function confirm(vi: ViState, run: Run, position: Position): Promise<boolean> {
  vi.cursor = position;
  while (true) {
    vi.message = `replace with ${run.replacement} (y/n/a/q/l)?`;
    const key = await vi.input.next();
    if (key === 'a') run.state = 'replacing';
    else if (key === 'q' || key === 'l' || isCancel(key)) run.state = 'stopped';
    else if (key !== 'y' && key !== 'n') continue;
    return 'yal'.includes(key);
  }
}

/** Vim: `:help sub-replace-special`. */
function expand(replacement: string, { groups }: LineMatch): string {
  let [result, caseOfAll, caseOfNext] = ['', '', ''];
  for (const token of tokensOf(replacement)) {
    if (/\\[ul]/.test(token)) caseOfNext = token;
    else if (/\\[ULEe]/.test(token)) caseOfAll = token;
    else {
      const isGroup = /^(?:&|\\\d)/.test(token);
      const text = isGroup
        ? groups[Number(token.slice(1))]
        : (ownValue(escapes, token) ?? token.replace(/^\\(?=.)/s, ''));
      if (!text) continue;
      result += inCase(text.charAt(0), caseOfNext || caseOfAll) + inCase(text.slice(1), caseOfAll);
      caseOfNext = '';
      checkSize(result.length);
    }
  }
  return result;
}

function inCase(text: string, marker: string): string {
  if (/u/i.test(marker)) return text.toUpperCase();
  return /l/i.test(marker) ? text.toLowerCase() : text;
}
