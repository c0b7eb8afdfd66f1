import { fail } from '../errors.ts';
import { markPosition } from '../motions/motions.ts';
import { splitPattern, usePattern } from '../motions/pattern.ts';
import { findNext } from '../motions/search.ts';
import type { ViState } from '../state.ts';

/** Rows, inclusive. The address 0 is the row -1. */
export interface ExRange {
  readonly first: number;
  readonly last: number;
  readonly addressCount: number;
}

/** What a `:` command gets. It takes its arguments from `line` before it changes anything. */
export interface ExCall extends ExRange {
  readonly line: ExLine;
  readonly isForced: boolean;
}

/** A row of the table of `:` commands. */
export interface ExCommand {
  /** As in Vim's help, where `d[elete]` may be shortened to `d`. Spaces separate synonyms. */
  readonly names: string;
  /** `line` and `file` name the default range. `gap` is like `line`, and allows 0. Undefined: it takes no range. */
  readonly range?: 'line' | 'file' | 'gap';
  run(vi: ViState, call: ExCall): unknown;
}

/** The part of a command line that has not been read yet. */
export class ExLine {
  rest: string;

  constructor(text: string) {
    this.rest = text;
  }

  /** Skips blanks, and takes what an anchored pattern matches, or nothing. */
  take(pattern: RegExp): string {
    const text = this.rest.trimStart();
    const token = pattern.exec(text)?.[0] ?? '';
    this.rest = text.slice(token.length);
    return token;
  }

  /** Takes the text before the next command or comment. */
  takeArgument(): string {
    return this.take(/^[^|"]*/).trimEnd();
  }

  /** Takes a pattern and its closing delimiter. */
  takePattern(delimiter: string): string {
    const [pattern, rest = ''] = splitPattern(this.rest, delimiter);
    this.rest = rest;
    return pattern;
  }

  /** Throws ViError if the command has more arguments. */
  expectEnd(): void {
    const extra = this.takeArgument();
    if (extra !== '') fail(`E488: Trailing characters: ${extra}`);
  }
}

/** Reads a range, which may lie outside the text. Vim: `:help :range`. */
export async function readRange(vi: ViState, line: ExLine): Promise<ExRange> {
  if (line.take(/^%/)) return { first: 0, last: vi.buffer.lastRow, addressCount: 2 };
  const address = await readAddress(vi, line);
  const first = address ?? vi.cursor.row;
  const separator = line.take(/^[,;]/);
  if (separator === '') return { first, last: first, addressCount: address === undefined ? 0 : 1 };
  if (separator === ';') vi.buffer.cursor = vi.buffer.clamp({ ...vi.cursor, row: first });
  return { first, last: (await readAddress(vi, line)) ?? vi.cursor.row, addressCount: 2 };
}

/** Reads an address with its offsets, and returns its row. */
export async function readAddress(vi: ViState, line: ExLine): Promise<number | undefined> {
  let row = await baseRow(vi, line);
  for (let offset = line.take(/^[+-]?\d*/); offset !== ''; offset = line.take(/^[+-]?\d*/))
    row = (row ?? vi.cursor.row) + Number(/\d/.test(offset) ? offset.slice(0, 12) : `${offset}1`);
  return row;
}

async function baseRow(vi: ViState, line: ExLine): Promise<number | undefined> {
  const base = line.take(/^(?:\d+|'.|[.$/?])/);
  const { row } = vi.cursor;
  if (base === '') return undefined;
  if (base === '.') return row;
  if (base === '$') return vi.buffer.lastRow;
  if (base.startsWith("'")) return markPosition(vi, base.slice(1)).row;
  if (base !== '/' && base !== '?') return Number(base) - 1;
  const isBackward = base === '?';
  vi.last.searchedBackward = isBackward;
  const matcher = usePattern(vi, line.takePattern(base));
  return (await findNext(vi, matcher, { row, column: isBackward ? 0 : Infinity }, isBackward)).row;
}

/** Reads a command's last argument, a count of lines that start at the end of its range. */
export function countedRange(vi: ViState, call: ExCall): ExRange {
  const count = call.line.take(/^[1-9]\d*/);
  call.line.expectEnd();
  if (count === '') return call;
  return { first: call.last, last: Math.min(vi.buffer.lastRow, call.last + Number(count) - 1), addressCount: 2 };
}
