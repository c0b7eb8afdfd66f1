import { fail, Unsupported } from '../errors.ts';
import { control, keys } from '../keys.ts';
import { readPrompt } from '../prompt.ts';
import type { Prefix, ViState } from '../state.ts';
import { comparePositions, type Position } from '../text/buffer.ts';
import { blanksStart, columnOf, nextColumn, previousColumn } from '../text/characters.ts';
import { findBracket, partnerOf } from './brackets.ts';
import { splitPattern, usePattern } from './pattern.ts';
import { Scanner } from './scanner.ts';
import { findNext, patternAtCursor } from './search.ts';
import { toNextWord, toPreviousWord, toPreviousWordEnd, toWordEnd } from './words.ts';

/** Where a motion leads. Vim: `:help exclusive`. An `exact` end is exclusive, and stays at the start of a line. */
export interface Target {
  readonly to: Position;
  readonly reach: 'exclusive' | 'exact' | 'inclusive' | 'lines';
  /** A text object has a start of its own. */
  readonly from?: Position;
  readonly wantedCell?: number;
  readonly isJump?: boolean;
}

/** A motion's count, and the operator that waits for it. */
export interface MotionCall extends Pick<Prefix, 'count' | 'hasCount'> {
  readonly operator?: string;
}

type Motion = (vi: ViState, call: MotionCall) => Target | Promise<Target>;

const exclusive = (to: Position): Target => ({ to, reach: 'exclusive' });
const inclusive = (to: Position): Target => ({ to, reach: 'inclusive' });
const jump = (target: Target): Target => ({ ...target, isJump: true });
const toLine = (vi: ViState, row: number): Target => ({ to: vi.buffer.firstNonBlank(row), reach: 'lines' });

const table: readonly (readonly [readonly string[], Motion])[] = [
  [['h', keys.left], (vi, call) => left(vi, call, false)],
  [[keys.backspace], (vi, call) => left(vi, call, true)],
  [['l', keys.right], (vi, call) => right(vi, call, false)],
  [[' '], (vi, call) => right(vi, call, true)],
  [['j', keys.down, '\n', control('n')], (vi, { count }) => vertical(vi, count)],
  [['k', keys.up, control('p')], (vi, { count }) => vertical(vi, -count)],
  [['+', keys.enter], (vi, { count }) => toLine(vi, rowBelow(vi, count))],
  [['-'], (vi, { count }) => toLine(vi, rowBelow(vi, -count))],
  [['_'], wholeLines],
  [['0', keys.home], ({ cursor }) => exclusive({ ...cursor, column: 0 })],
  [['^'], ({ buffer, cursor }) => exclusive(buffer.firstNonBlank(cursor.row))],
  [['$', keys.end], lineEnd],
  [['g_'], lastNonBlank],
  [['|'], (vi, { count }) => toCell(vi, vi.cursor.row, count - 1, 'exclusive')],
  [['gg'], (vi, { count }) => jump(toLine(vi, count - 1))],
  [['G'], (vi, { count, hasCount }) => jump(toLine(vi, hasCount ? count - 1 : vi.buffer.lastRow))],
  [['H'], (vi, { count }) => jump(toLine(vi, Math.min(vi.view.bottom, vi.view.top + count - 1)))],
  [['M'], (vi) => jump(toLine(vi, (vi.view.top + vi.view.bottom) >> 1))],
  [['L'], (vi, { count }) => jump(toLine(vi, Math.max(vi.view.top, vi.view.bottom - count + 1)))],
  [['w'], wordsForward('start', false)],
  [['W'], wordsForward('start', true)],
  [['e'], wordsForward('end', false)],
  [['E'], wordsForward('end', true)],
  [['b'], wordsBack('start', false)],
  [['B'], wordsBack('start', true)],
  [['ge'], wordsBack('end', false)],
  [['gE'], wordsBack('end', true)],
  [['}'], (vi, { count }) => jump(paragraphs(vi, count, 1))],
  [['{'], (vi, { count }) => jump(paragraphs(vi, count, -1))],
  [['%'], percent],
  ...[...'fFtT'].map((command) => [[command], findTyped(command)] as const),
  [[';'], (vi, { count }) => findInLine(vi, count, 'again')],
  [[','], (vi, { count }) => findInLine(vi, count, 'reversed')],
  ...[...'/?'].map((sign) => [[sign], searchTyped(sign)] as const),
  ...['*', '#', 'g*', 'g#'].map((command) => [[command], searchWord(command)] as const),
  [['n'], (vi, { count }) => search(vi, '', count, vi.last.searchedBackward === true)],
  [['N'], (vi, { count }) => search(vi, '', count, vi.last.searchedBackward !== true)],
  [['`'], async (vi) => jump(exclusive(markPosition(vi, await vi.input.character())))],
  [["'"], async (vi) => jump(toLine(vi, markPosition(vi, await vi.input.character()).row))],
];

/** The motions by their keys. One that fails throws ViError. */
export const motions: ReadonlyMap<string, Motion> = new Map(
  table.flatMap(([names, motion]) => names.map((name) => [name, motion] as const)),
);

/** Puts the cursor on a motion's target. */
export function moveTo(vi: ViState, { to, wantedCell, isJump }: Target): void {
  if (isJump) vi.buffer.marks.set("'", vi.cursor);
  vi.cursor = to;
  vi.wantedCell = wantedCell;
}

/** Throws ViError if the mark is not set. */
export function markPosition(vi: ViState, name: string): Position {
  return reachable(vi, vi.buffer.marks.get(name === '`' ? "'" : name) ?? fail('E20: Mark not set'));
}

/** The cell on which the cursor is drawn. In normal mode that is the last one of a tab. */
export function cursorCell(vi: ViState): number {
  const { cursor, selection } = vi;
  const startsSelection = selection !== undefined && comparePositions(cursor, selection.anchor) <= 0;
  const isAtTabEnd = vi.buffer.line()[cursor.column] === '\t' && vi.mode === 'normal' && !startsSelection;
  return isAtTabEnd ? vi.cellAt({ ...cursor, column: cursor.column + 1 }) - 1 : vi.cellAt(cursor);
}

const allowsEnd = (vi: ViState): boolean => vi.selection !== undefined || vi.mode !== 'normal';
const reachable = (vi: ViState, position: Position): Position => vi.buffer.clamp(position, allowsEnd(vi));

/** A distance that is too large is shortened, unless the cursor can't move at all. */
function rowBelow({ buffer, cursor }: ViState, distance: number): number {
  const row = Math.max(0, Math.min(buffer.lastRow, cursor.row + distance));
  return row === cursor.row && distance !== 0 ? fail() : row;
}

function toCell(vi: ViState, row: number, wantedCell: number, reach: Target['reach']): Target {
  const column = columnOf(vi.buffer.line(row), wantedCell, vi.settings.tabstop);
  return { to: reachable(vi, { row, column }), reach, wantedCell };
}

function vertical(vi: ViState, distance: number): Target {
  return toCell(vi, rowBelow(vi, distance), vi.wantedCell ?? cursorCell(vi), 'lines');
}

function wholeLines(vi: ViState, { count, operator }: MotionCall): Target {
  const row = rowBelow(vi, count - 1);
  return operator === 'y' ? { to: { ...vi.cursor, row }, reach: 'lines' } : toLine(vi, row);
}

function lineEnd(vi: ViState, { count }: MotionCall): Target {
  vi.wantedCell = Infinity;
  return toCell(vi, rowBelow(vi, count - 1), Infinity, 'inclusive');
}

function lastNonBlank(vi: ViState, { count }: MotionCall): Target {
  const row = rowBelow(vi, count - 1);
  const line = vi.buffer.line(row);
  return inclusive({ row, column: previousColumn(line, blanksStart(line, line.length)) });
}

function left(vi: ViState, { count, operator }: MotionCall, wraps: boolean): Target {
  const scanner = new Scanner(vi.buffer, vi.cursor);
  const takesNewline = operator === 'd' || operator === 'c' || allowsEnd(vi);
  for (let done = 0; done < count; done++) {
    if (scanner.column === 0 && (!wraps || scanner.row === 0)) {
      if (done === 0 && operator === undefined) fail();
      break;
    }
    if (takesNewline) scanner.back();
    else scanner.skip('back');
  }
  return { to: scanner.position, reach: takesNewline ? 'exact' : 'exclusive' };
}

function right(vi: ViState, { count, operator }: MotionCall, wraps: boolean): Target {
  let { row, column } = vi.cursor;
  let takesLast = false;
  for (let done = 0; done < count; done++) {
    const line = vi.buffer.line(row);
    const next = nextColumn(line, column);
    if ((allowsEnd(vi) ? column : next) < line.length) column = next;
    else if (operator !== undefined && !takesLast && line !== '') takesLast = true;
    else if (wraps && row < vi.buffer.lastRow) [row, column, takesLast] = [row + 1, 0, false];
    else if (done === 0 && operator === undefined) fail();
    else break;
  }
  return (takesLast ? inclusive : exclusive)({ row, column });
}

function wordsForward(edge: 'start' | 'end', hasBigWords: boolean): Motion {
  return (vi, { count, operator }) => {
    const scanner = new Scanner(vi.buffer, vi.cursor, hasBigWords);
    const keepsBlanks = edge === 'start' && operator === 'c' && !scanner.isOnBlank(); // Vim: `:help cw`
    const seeksEnd = edge === 'end' || keepsBlanks;
    let hasMoved = true;
    for (let done = 0; done < count && hasMoved; done++)
      hasMoved = seeksEnd
        ? toWordEnd(scanner, keepsBlanks && done === 0)
        : toNextWord(scanner, operator !== undefined && done === count - 1);
    const to = reachable(vi, scanner.position);
    if (!hasMoved && operator === undefined) stopAt(vi, to);
    return seeksEnd || to.column < scanner.column ? inclusive(to) : exclusive(to);
  };
}

function wordsBack(edge: 'start' | 'end', hasBigWords: boolean): Motion {
  return (vi, { count }) => {
    const scanner = new Scanner(vi.buffer, vi.cursor, hasBigWords);
    for (let done = 0; done < count; done++) {
      if (!(edge === 'start' ? toPreviousWord : toPreviousWordEnd)(scanner)) stopAt(vi, scanner.position);
      if (scanner.row === 0 && scanner.column === 0 && scanner.line !== '') break;
    }
    return (edge === 'start' ? exclusive : inclusive)(scanner.position);
  };
}

/** Fails, but leaves the cursor as far as it came. */
export function stopAt(vi: ViState, position: Position): never {
  vi.cursor = position;
  return fail();
}

function paragraphs({ buffer, cursor }: ViState, count: number, step: 1 | -1): Target {
  let { row } = cursor;
  const isInside = (): boolean => row >= 0 && row <= buffer.lastRow;
  for (let done = 0; done < count; done++) {
    if (!isInside()) fail();
    while (isInside() && buffer.line(row) === '') row += step;
    while (isInside() && buffer.line(row) !== '') row += step;
  }
  const endsOnText = row > buffer.lastRow && buffer.line(buffer.lastRow) !== '';
  return endsOnText ? inclusive(buffer.clamp({ row, column: Infinity })) : exclusive(buffer.clamp({ row, column: 0 }));
}

function percent(vi: ViState, { count, hasCount }: MotionCall): Target {
  const { buffer } = vi;
  if (hasCount) return count > 100 ? fail() : jump(toLine(vi, Math.ceil((count * (buffer.lastRow + 1)) / 100) - 1));
  const { row, column } = buffer.clamp(vi.cursor);
  const { 0: bracket, index } = /[()[\]{}]/.exec(buffer.line().slice(column)) ?? fail();
  const direction = '([{'.includes(bracket) ? 'forward' : 'back';
  const found = findBracket(buffer, { row, column: column + index }, partnerOf(bracket), {
    direction,
    skipsStrings: true,
  });
  return jump(inclusive(found ?? fail()));
}

function findTyped(command: string): Motion {
  return async (vi, { count }) => {
    vi.last.find = { command, character: await vi.input.character() };
    return findInLine(vi, count, 'first');
  };
}

function findInLine(vi: ViState, count: number, use: 'first' | 'again' | 'reversed'): Target {
  const { command, character } = vi.last.find ?? fail();
  const line = vi.buffer.line();
  const isForward = /[ft]/.test(command) !== (use === 'reversed');
  const stopsShort = /t/i.test(command);
  const [advance, retreat] = isForward ? [nextColumn, previousColumn] : [previousColumn, nextColumn];
  let { row, column } = vi.cursor;
  if (stopsShort && use !== 'first' && count === 1) column = advance(line, column);
  for (let done = 0; done < count; done++) {
    column = isForward ? line.indexOf(character, column + 1) : line.slice(0, column).lastIndexOf(character);
    if (column < 0) fail();
  }
  return (isForward ? inclusive : exclusive)({ row, column: stopsShort ? retreat(line, column) : column });
}

function searchTyped(sign: string): Motion {
  return async (vi, { count }) => {
    const [pattern, offset] = splitPattern(await readPrompt(vi, sign), sign);
    if (offset) throw new Unsupported(`search offsets. To find ${sign}, type \\${sign}`);
    vi.last.searchedBackward = sign === '?';
    return search(vi, pattern, count, sign === '?');
  };
}

function searchWord(command: string): Motion {
  return (vi, { count }) => {
    const { pattern, start } = patternAtCursor(vi, !command.startsWith('g'));
    const { ignorecase, smartcase } = vi.settings;
    vi.last.searchedBackward = command.endsWith('#');
    return search(vi, ignorecase && smartcase ? pattern.toLowerCase() : pattern, count, command.endsWith('#'), start);
  };
}

async function search(
  vi: ViState,
  pattern: string,
  count: number,
  isBackward: boolean,
  from = vi.cursor,
): Promise<Target> {
  vi.wantedCell = undefined;
  const matcher = usePattern(vi, pattern);
  let found = from;
  for (let done = 0; done < count; done++) found = await findNext(vi, matcher, found, isBackward);
  return jump(exclusive(reachable(vi, found)));
}
