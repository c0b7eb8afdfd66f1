/** Vim: `:help text-objects`. In visual mode, an object extends a selection of more than one character. */
import { fail, Unsupported } from '../errors.ts';
import { quoteKeys } from '../keys.ts';
import type { ViState } from '../state.ts';
import { comparePositions, type Position } from '../text/buffer.ts';
import { blanksStart, indentEnd, isBlank, previousColumn } from '../text/characters.ts';
import { findBracket, partnerOf, quoteColumns } from './brackets.ts';
import { stopAt, type Target } from './motions.ts';
import { Scanner } from './scanner.ts';
import { runStart, toNextWord, toWordEnd } from './words.ts';

interface ObjectCall {
  readonly count: number;
  /** True after `a`, false after `i`. */
  readonly isAround: boolean;
  /** The other end of the selection, or else the cursor. */
  readonly anchor: Position;
}

/** Reads the key after `i` or `a`, and finds that object at the cursor. Throws ViError. */
export async function readTextObject(vi: ViState, article: string, count: number): Promise<Target> {
  const name = await vi.input.character();
  const call = { count, isAround: article === 'a', anchor: vi.selection?.anchor ?? vi.cursor };
  vi.wantedCell = undefined;
  if (name === 'w' || name === 'W') return word(vi, call, new Scanner(vi.buffer, vi.cursor, name === 'W'));
  if (name === 'p') return paragraph(vi, call);
  if ('"\'`'.includes(name)) return quoted(vi, call, name);
  const opening = ['()b', '{}B', '[]', '<>'].find((names) => names.includes(name))?.[0];
  if (opening === undefined) throw new Unsupported(`the text object ${quoteKeys(article + name)}`);
  return bracketed(vi, call, opening);
}

function word(vi: ViState, call: ObjectCall, scanner: Scanner): Target {
  const { count, isAround, anchor } = call;
  const order = comparePositions(vi.cursor, anchor);
  if (order < 0) return wordsBefore(call, scanner);
  if (order === 0) scanner.column = runStart(scanner);
  let from = order === 0 ? scanner.position : anchor;
  const needsBlanks = order === 0 && isAround && !scanner.isOnBlank();
  let reach: Target['reach'] = 'inclusive';
  for (let done = 0; done < count; done++) {
    const isFirst = done === 0 && order === 0;
    reach = 'inclusive';
    if (!isFirst && scanner.skip('forward') === 'stuck') stopAt(vi, scanner.position);
    if (scanner.isOnBlank() === isAround) {
      if (!toWordEnd(scanner, true, true)) stopAt(vi, scanner.position);
      continue;
    }
    toNextWord(scanner, true);
    if (isFirst || scanner.column > 0) scanner.skip('back');
    else reach = 'exclusive';
  }
  // Without blanks after the word, `aw` takes those before it, but no indentation.
  if (needsBlanks && (!scanner.isOnBlank() || reach === 'exclusive'))
    from = { ...from, column: blanksStart(vi.buffer.line(from.row), from.column) || from.column };
  return { from, to: scanner.position, reach };
}

function wordsBefore({ count, isAround, anchor }: ObjectCall, scanner: Scanner): Target {
  for (let done = 0; done < count; done++) {
    if (scanner.skip('back') === 'stuck') fail();
    const startsOnBlank = scanner.isOnBlank();
    if (isAround) scanner.moveWhile('back', () => scanner.isOnBlank() && scanner.line !== '');
    scanner.column = runStart(scanner);
    if (isAround && !startsOnBlank) scanner.column = blanksStart(scanner.line, scanner.column);
  }
  return { from: anchor, to: scanner.position, reach: 'inclusive' };
}

function paragraph({ buffer, cursor, selection }: ViState, { count, isAround, anchor }: ObjectCall): Target {
  const isGap = (row: number): boolean => indentEnd(buffer.line(row)) === buffer.line(row).length;
  const exists = (row: number): boolean => row >= 0 && row <= buffer.lastRow;
  const runEnd = (from: number, step: number): number => {
    let row = from;
    while (exists(row + step) && isGap(row + step) === isGap(row)) row += step;
    return row;
  };
  const extend = (from: number, step: number): Position => {
    let row = from;
    for (let done = 0; done < count; done++) {
      row = exists(row + step) ? runEnd(row + step, step) : fail();
      if (isAround && exists(row + step)) row = runEnd(row + step, step);
    }
    return { row, column: 0 };
  };
  if (anchor.row !== cursor.row)
    return { from: anchor, to: extend(cursor.row, Math.sign(cursor.row - anchor.row)), reach: 'exact' };
  let first = runEnd(cursor.row, -1);
  const to = extend(first - 1, 1);
  if (isAround && isGap(first) && isGap(to.row)) fail();
  if (isAround && !isGap(first) && !isGap(to.row) && first > 0) first = runEnd(first - 1, -1);
  if (selection?.shape === 'lines' && first === cursor.row && to.row === first)
    return { from: anchor, to: extend(first, 1), reach: 'lines' };
  return {
    from: selection !== undefined && first === anchor.row ? anchor : { row: first, column: 0 },
    to,
    reach: 'lines',
  };
}

function quoted(
  { buffer, cursor, selection }: ViState,
  { count, isAround, anchor }: ObjectCall,
  quote: string,
): Target {
  const { row, column } = cursor;
  if (anchor.row !== row) fail();
  const line = buffer.line();
  const quotes = quoteColumns(line, quote);
  const nearest = Math.max(
    0,
    quotes.findLastIndex((each) => each <= column),
  );
  const index = quotes[nearest] === column ? nearest - (nearest % 2) : nearest;
  let start = quotes[index] ?? fail();
  let end = (quotes[index + 1] ?? fail()) + 1;
  const hasInside = anchor.column === start + 1 && column === end - 2 && anchor.column < column;
  if (isAround && isBlank(line[end])) end += indentEnd(line.slice(end));
  else if (isAround) start = blanksStart(line, start);
  else if (count === 1 && !hasInside) [start, end] = [start + 1, end - 1];
  return {
    from: { row, column: start },
    to: { row, column: selection ? previousColumn(line, end) : end },
    reach: 'exclusive',
  };
}

function bracketed(vi: ViState, { count, isAround, anchor }: ObjectCall, opening: string): Target {
  const { buffer, cursor, selection } = vi;
  const order = comparePositions(anchor, cursor);
  const [first, last] = order < 0 ? [anchor, cursor] : [cursor, anchor];
  let { column } = first;
  if (order === 0 && opening === '{') column = Math.max(column, indentEnd(buffer.line()));
  if (order === 0 && buffer.line()[column] === opening) column++;
  const origin = { ...first, column };
  // Outside any pair, the next one is meant.
  const direction = findBracket(buffer, origin, opening, { direction: 'back' }) ? 'back' : 'forward';
  const pairAt = (depth: number): Target & { from: Position } => {
    const from = findBracket(buffer, origin, opening, { direction, count: depth }) ?? fail();
    const to = findBracket(buffer, from, partnerOf(opening), { direction: 'forward', skipsStrings: true }) ?? fail();
    return isAround ? { from, to, reach: 'inclusive' } : between(vi, from, to);
  };
  const pair = pairAt(count);
  const isSelected = comparePositions(pair.from, first) >= 0 && comparePositions(pair.to, last) <= 0;
  return selection !== undefined && order !== 0 && !isAround && isSelected ? pairAt(count + 1) : pair;
}

/** A closing bracket on a line of its own keeps that line. */
function between({ buffer, selection }: ViState, opening: Position, closing: Position): Target & { from: Position } {
  const start = new Scanner(buffer, opening);
  start.skip('forward');
  const from = start.position;
  if (indentEnd(buffer.line(closing.row)) === closing.column)
    return { from, to: selection ? buffer.endOf(closing.row - 1) : { ...closing, column: 0 }, reach: 'exclusive' };
  return {
    from,
    to: selection ? buffer.clamp({ ...closing, column: closing.column - 1 }) : closing,
    reach: 'exclusive',
  };
}
