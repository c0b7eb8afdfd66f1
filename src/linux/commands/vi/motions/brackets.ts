import type { Position, TextBuffer } from '../text/buffer.ts';
import { Scanner } from './scanner.ts';

const brackets = '()[]{}<>';

/** The other bracket of a pair. */
export const partnerOf = (bracket: string): string => brackets.charAt(brackets.indexOf(bracket) ^ 1);

/** How findBracket searches. */
interface BracketSearch {
  readonly direction: 'forward' | 'back';
  readonly count?: number;
  /** Ignores brackets in double-quoted strings, except in the one where the search starts. */
  readonly skipsStrings?: boolean;
}

/** Finds a bracket whose partner does not lie between it and `from`. */
export function findBracket(
  buffer: TextBuffer,
  from: Position,
  wanted: string,
  search: BracketSearch,
): Position | undefined {
  const scanner = new Scanner(buffer, from);
  const partner = partnerOf(wanted);
  const hasStrings = (): boolean => search.skipsStrings === true && quoteColumns(scanner.line, '"').length % 2 === 0;
  let depth = search.count ?? 1;
  let [countsQuotes, isInString] = [hasStrings(), false];
  for (let step = scanner[search.direction](); step !== 'stuck'; step = scanner[search.direction]()) {
    if (step === 'line') [countsQuotes, isInString] = [hasStrings(), false];
    const { character, line, column } = scanner;
    if (line[column - 1] === '\\') continue;
    if (character === '"' && countsQuotes) isInString = !isInString;
    if (isInString) continue;
    if (character === partner) depth++;
    else if (character === wanted && --depth === 0) return scanner.position;
  }
  return undefined;
}

/** The columns of the quotes that no backslash escapes. */
export function quoteColumns(line: string, quote: string): number[] {
  const columns: number[] = [];
  for (let column = 0; column < line.length; column++) {
    if (line[column] === '\\') column++;
    else if (line[column] === quote) columns.push(column);
  }
  return columns;
}
