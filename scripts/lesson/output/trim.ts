import type { RecordedLine } from '../../../src/editor/book/index.ts';
import { translateHint } from './korean-hints.ts';
import type { OutputRule } from './rules.ts';

/** Without `show`, longer output keeps only its marked lines, and so many at each end. */
const linesMax = 24;
const endLinesCount = 8;
const lineLengthMax = 600;
const contextLength = 40;

/** Output as the book shows it. `missing` has the texts of `show` and `mark` that no line contains. */
export interface TrimmedOutput {
  readonly lines: readonly RecordedLine[];
  readonly missing: readonly string[];
}

/** Cuts and marks the lines of a command's output. */
export function trimOutput(
  printed: readonly string[],
  { show, mark, hide, translate, cutAt }: OutputRule,
): TrimmedOutput {
  const { rows, missing } = findShownRows(printed, show);
  const width = cutAt === undefined ? Infinity : (printed[0]?.indexOf(cutAt) ?? -1);
  if (cutAt !== undefined && width < 0) missing.push(cutAt);
  const isShown = (line: string, row: number): boolean => {
    if (containsAny(line, hide)) return false;
    if (show.length > 0) return rows.has(row);
    const isAtEnd = row < endLinesCount || row >= printed.length - endLinesCount;
    return printed.length <= linesMax || isAtEnd || containsAny(line, mark);
  };
  const lines = printed.map((line, row): RecordedLine => {
    if (!isShown(line, row)) return { kind: 'cut', text: '' };
    const text = line.length > width ? `${line.slice(0, width)}…` : shortenLine(line, mark);
    const korean = containsAny(line, translate) ? translateHint(text) : undefined;
    return { kind: containsAny(line, mark) ? 'marked' : 'plain', text, korean };
  });
  const unmarked = mark.filter((part) => !lines.some(({ text }) => containsAny(text, [part])));
  const withSingleCuts = lines.filter(({ kind }, row) => kind !== 'cut' || lines[row - 1]?.kind !== 'cut');
  return { lines: withSingleCuts, missing: [...missing, ...unmarked] };
}

/** Keeps the start of a very long line, and the first marked text that comes later. */
function shortenLine(line: string, mark: readonly string[]): string {
  if (line.length <= lineLengthMax) return line;
  const start = line.slice(0, lineLengthMax);
  const later = mark.find((part) => line.includes(part) && !start.includes(part));
  return later === undefined
    ? `${start} …`
    : `${start} … ${line.slice(line.indexOf(later)).slice(0, later.length + contextLength)} …`;
}

/** True if a line contains one of these texts. Any run of spaces counts as one, and so does each end of the line. */
export const containsAny = (line: string, parts: readonly string[]): boolean =>
  parts.some((part) => ` ${line} `.replaceAll(/\s+/g, ' ').includes(part.replaceAll(/\s+/g, ' ')));

/** Looks for each range below the one before it. A range without a first or last line goes as far as it can. */
function findShownRows(printed: readonly string[], show: readonly string[]): { rows: Set<number>; missing: string[] } {
  const rows = new Set<number>();
  const missing: string[] = [];
  const findRow = (part: string, from: number) =>
    printed.findIndex((line, row) => row >= from && containsAny(line, [part]));
  let next = 0;
  for (const range of show) {
    const [from = '', to = from] = range.split(/(?:^| )\.\.(?: |$)/);
    const first = findRow(from, next);
    const last = to === '' ? printed.length - 1 : findRow(to, first);
    if (first < 0 || last < 0) missing.push(range);
    else for (next = first; next <= last; next++) rows.add(next);
  }
  return { rows, missing };
}
