import { fail } from '../errors.ts';
import { control, keys } from '../keys.ts';
import type { Prefix, ViCommand, ViState } from '../state.ts';
import { indentEnd, nextColumn } from '../text/characters.ts';
import { autoIndent } from './indent.ts';
import { insertMode } from './insert.ts';
import { joinRows } from './join.ts';
import { operators } from './operators.ts';
import { put } from './put.ts';

/** The commands of normal mode that change the text without a motion. `.` repeats them. */
export const changes: Readonly<Record<string, ViCommand>> = {
  i: insertAt((_, column) => column),
  [keys.insert]: insertAt((_, column) => column),
  a: insertAt(nextColumn),
  I: insertAt(indentEnd),
  gI: insertAt(() => 0),
  A: insertAt((line) => line.length),
  gi(vi, { count }) {
    vi.cursor = vi.buffer.clamp(vi.buffer.marks.get('^') ?? vi.cursor, true);
    return insertMode(vi, { count });
  },
  R: (vi, { count }) => insertMode(vi, { count, mode: 'replace' }),
  o: (vi, { count }) => openLine(vi, vi.cursor.row + 1, count),
  O: (vi, { count }) => openLine(vi, vi.cursor.row, count),
  p: putRegister('after'),
  P: putRegister('before'),
  J: (vi, { count }) => join(vi, count, true),
  gJ: (vi, { count }) => join(vi, count, false),
  r: replaceCharacters,
  '~'(vi, { count }) {
    const end = { ...vi.cursor, column: nextColumn(vi.buffer.line() || fail(), vi.cursor.column, count) };
    operators['g~'](vi, { shape: 'characters', start: vi.cursor, end });
    vi.cursor = end;
  },
  [control('a')]: (vi, { count }) => addToNumber(vi, count),
  [control('x')]: (vi, { count }) => addToNumber(vi, -count),
};

function insertAt(columnIn: (line: string, column: number) => number): ViCommand {
  return (vi, { count }) => {
    vi.cursor = { ...vi.cursor, column: columnIn(vi.buffer.line(), vi.cursor.column) };
    return insertMode(vi, { count });
  };
}

function openLine(vi: ViState, row: number, count: number): Promise<void> {
  vi.buffer.replaceLines(row, 0, [autoIndent(vi.buffer.line(), vi.options)]);
  vi.cursor = vi.buffer.endOf(row);
  return insertMode(vi, { count, isNewLine: true });
}

function putRegister(side: 'before' | 'after'): ViCommand {
  return (vi, prefix) => {
    // Even from an empty register, this is the last change for `.` and `u`.
    vi.last.change = { prefix, keys: vi.input.log, extent: undefined };
    vi.buffer.beginUndoStep();
    put(vi, vi.registers.read(prefix.register), side, prefix.count);
  };
}

function join(vi: ViState, count: number, adjustsSpaces: boolean): void {
  const { buffer, cursor } = vi;
  if (cursor.row === buffer.lastRow && count <= 2) fail();
  joinRows(vi, cursor.row, Math.min(buffer.lastRow, cursor.row + Math.max(1, count - 1)), adjustsSpaces);
}

async function replaceCharacters(vi: ViState, { count }: Prefix): Promise<void> {
  const { buffer, cursor, input } = vi;
  const typed = await input.character();
  const character = typed === control('v') ? await input.character() : typed;
  const line = buffer.line();
  if (nextColumn(line, cursor.column, count - 1) >= line.length) fail();
  const end = { ...cursor, column: nextColumn(line, cursor.column, count) };
  if ('\r\n\t'.includes(typed)) {
    buffer.replace(cursor, end, '');
    return input.runOn(typed, typed === '\t' ? count : 1, () => insertMode(vi));
  }
  const after = buffer.replace(cursor, end, character.repeat(count));
  vi.cursor = { ...after, column: after.column - 1 };
}

function addToNumber(vi: ViState, amount: number): void {
  const { buffer, cursor } = vi;
  vi.last.change = {
    prefix: { count: Math.abs(amount), hasCount: true, register: '"' },
    keys: vi.input.log,
    extent: undefined,
  };
  buffer.beginUndoStep();
  for (const { 0: number, index } of buffer.line().matchAll(/0x[\da-f]{1,16}|0b[01]{1,64}|-?\d{1,20}/gi)) {
    const end = index + number.length;
    if (end <= cursor.column) continue;
    const after = buffer.replace({ ...cursor, column: index }, { ...cursor, column: end }, added(number, amount));
    vi.cursor = { ...after, column: after.column - 1 };
    return;
  }
  fail();
}

/** The sum has the base, the leading zeros and the case of the number. */
function added(number: string, amount: number): string {
  const sum = BigInt(number) + BigInt(amount);
  if (/^0[xb]/i.test(number)) {
    const digits = BigInt.asUintN(64, sum)
      .toString(/x/i.test(number) ? 16 : 2)
      .padStart(number.length - 2, '0');
    return number.slice(0, 2) + (/[A-FX]\d*$/.test(number) ? digits.toUpperCase() : digits);
  }
  const width = /^-?(0\d*)$/.exec(number)?.[1]?.length ?? 0;
  return String(sum).replace(/\d+/, (digits) => digits.padStart(width, '0'));
}
