import { Unsupported, ViError } from '../errors.ts';
import { control, isCancel, isSpecialKey, keys, pastedText, quoteKeys } from '../keys.ts';
import { motions, moveTo } from '../motions/motions.ts';
import { Scanner } from '../motions/scanner.ts';
import { scrollCommands } from '../motions/scroll.ts';
import { wordStartBefore } from '../motions/words.ts';
import type { ViState } from '../state.ts';
import type { Position } from '../text/buffer.ts';
import {
  blanksStart,
  characterAt,
  columnOf,
  indentEnd,
  isBlank,
  nextColumn,
  previousColumn,
} from '../text/characters.ts';
import { checkSize } from '../text/limits.ts';
import { autoIndent, blanksBetween, shiftLine } from './indent.ts';

/** How insert mode begins. */
export interface InsertStart {
  readonly count?: number;
  readonly mode?: 'insert' | 'replace';
  /** After `o`, `O` and `cc`. Each repetition gets a line, and an unused automatic indentation is removed. */
  readonly isNewLine?: boolean;
}

/** Runs insert mode at the cursor, until Esc. */
export async function insertMode(
  vi: ViState,
  { count = 1, mode = 'insert', isNewLine = false }: InsertStart = {},
): Promise<void> {
  const { input } = vi;
  if (vi.suspendedInsertDepth === input.depth) {
    // As in Ctrl-O A. The waiting insert mode goes on from here, so one Esc ends it.
    if (vi.cursor.column === vi.buffer.line().length) vi.wantedCell = Infinity;
    return;
  }
  const insertion = new Insertion(vi, isNewLine);
  const logStart = input.log.length;
  vi.mode = mode;
  try {
    await insertion.readUntilEscape();
    if (count > 1 && !insertion.hasMoved) {
      const typed = (isNewLine ? keys.enter : '') + input.log.slice(logStart, -1);
      checkSize(typed.length * count);
      await input.runOn(typed, count - 1, async () => insertion.press(await input.next()));
    }
  } finally {
    vi.mode = 'normal';
  }
  insertion.dropUnusedIndent();
  vi.buffer.marks.set('^', vi.cursor);
  vi.cursor = { ...vi.cursor, column: previousColumn(vi.buffer.line(), vi.cursor.column) };
}

/** What the keys of insert mode do. */
class Insertion {
  hasMoved = false;
  private readonly vi: ViState;
  private start: Position;
  private hasUnusedIndent: boolean;
  private lastKey = '';
  /** In replace mode: what each typed character has replaced, for Backspace. */
  private replaced: string[] = [];

  constructor(vi: ViState, isNewLine: boolean) {
    this.vi = vi;
    this.start = vi.cursor;
    this.hasUnusedIndent = isNewLine && vi.options.autoindent;
  }

  /** An error does not end the mode: the rest of the user's text would run as commands. */
  async readUntilEscape(): Promise<void> {
    const { vi } = this;
    for (let key = await vi.input.next(); !isCancel(key); key = await vi.input.next()) {
      try {
        await this.press(key);
      } catch (error) {
        if (!(error instanceof ViError) || (error.message !== '' && !vi.input.isTyped)) throw error;
        vi.message = error.message;
      }
    }
  }

  async press(key: string): Promise<void> {
    const { vi, lastKey } = this;
    this.lastKey = key;
    const pasted = pastedText(key);
    if (pasted !== undefined) return this.type(pasted);
    switch (key) {
      case keys.enter:
      case '\n':
        return this.breakLine();
      case '\t':
        return this.tab();
      case keys.backspace:
        return this.backspace(lastKey === ' ');
      case keys.delete:
        return this.deleteForward();
      case keys.insert:
        vi.mode = vi.mode === 'insert' ? 'replace' : 'insert';
        return;
      case control('w'):
        return this.eraseTyped(wordStartBefore(vi.buffer.line(), vi.cursor.column));
      case control('u'): {
        const indent = vi.options.autoindent ? indentEnd(vi.buffer.line()) : 0;
        return this.eraseTyped(indent < vi.cursor.column ? indent : 0);
      }
      case control('t'):
        return this.shift(1);
      case control('d'):
        return this.shift(-1);
      case control('v'):
        return this.type(await vi.input.next());
      case control('r'): {
        const { text, shape } = vi.registers.read(await vi.input.character());
        return this.type(shape === 'lines' ? `${text}\n` : text);
      }
      case control('o'):
        return this.runOneCommand();
      default:
        return key < ' ' ? this.move(key) : this.type(key);
    }
  }

  dropUnusedIndent(): void {
    const line = this.vi.buffer.line();
    if (this.hasUnusedIndent && this.vi.cursor.column === line.length)
      this.replaceBack(blanksStart(line, line.length), '');
    this.hasUnusedIndent = false;
  }

  private type(text: string): void {
    const { vi } = this;
    const { buffer, cursor } = vi;
    const old = vi.mode === 'replace' ? characterAt(buffer.line(), cursor.column) : '';
    vi.cursor = buffer.replace(cursor, { ...cursor, column: cursor.column + old.length }, text);
    if (vi.mode === 'replace') for (const [index] of [...text].entries()) this.replaced.push(index === 0 ? old : '');
    this.hasUnusedIndent = false;
  }

  /** Replaces the text between a column and the cursor. */
  private replaceBack(column: number, text: string): void {
    const { buffer, cursor } = this.vi;
    this.vi.cursor = buffer.replace({ ...cursor, column }, cursor, text);
  }

  private breakLine(): void {
    const { buffer, cursor, options } = this.vi;
    const { row, column } = cursor;
    const line = buffer.line();
    const from = this.hasUnusedIndent ? blanksStart(line, column) : column;
    const to = column + (options.autoindent ? indentEnd(line.slice(column)) : 0);
    this.vi.cursor = buffer.replace(
      { row, column: from },
      { row, column: to },
      `\n${autoIndent(line.slice(0, column), options)}`,
    );
    this.hasUnusedIndent = options.autoindent;
    this.replaced = [];
  }

  /** The cells that Tab and Backspace move by at the cursor, or 0 if they handle single characters. */
  private get softWidth(): number {
    const { options, cursor, buffer } = this.vi;
    return options.smarttab && cursor.column <= indentEnd(buffer.line()) ? options.shiftwidth : options.softtabstop;
  }

  private tab(): void {
    const { vi, softWidth } = this;
    const { options } = vi;
    if (!options.expandtab && softWidth === 0) return this.type('\t');
    const width = softWidth || options.tabstop;
    this.type(' '.repeat(width - (vi.cellAt(vi.cursor) % width)));
    if (options.expandtab) return;
    const column = blanksStart(vi.buffer.line(), vi.cursor.column);
    this.replaceBack(column, blanksBetween(vi.cellAt({ ...vi.cursor, column }), vi.cellAt(vi.cursor), options));
  }

  private backspace(followsSpace: boolean): void {
    const { vi, softWidth } = this;
    const { cursor, options } = vi;
    const line = vi.buffer.line();
    const isSingle = softWidth === 0 || !isBlank(line[cursor.column - 1]) || (followsSpace && !options.smarttab);
    if (isSingle) return this.erase(previousColumn(line, cursor.column));
    const goal = Math.floor((vi.cellAt(cursor) - 1) / softWidth) * softWidth;
    this.erase(Math.max(blanksStart(line, cursor.column), columnOf(line, goal, options.tabstop)));
    const missing = goal - vi.cellAt(vi.cursor);
    if (missing > 0) this.type(' '.repeat(missing));
  }

  /** Ctrl-W and Ctrl-U stop once where the typing began. */
  private eraseTyped(column: number): void {
    const { start, vi } = this;
    const hasTyped = start.row === vi.cursor.row && start.column < vi.cursor.column;
    this.erase(hasTyped ? Math.max(column, start.column) : column);
  }

  /** Erases back to a column, or at the start of a line the line break. */
  private erase(column: number): void {
    const { vi } = this;
    const { buffer, cursor } = vi;
    if (cursor.column === 0 && cursor.row === 0) return;
    const to = cursor.column === 0 ? buffer.endOf(cursor.row - 1) : { ...cursor, column };
    const erased = vi.mode === 'replace' ? [...(buffer.line().slice(column, cursor.column) || '\n')] : [];
    buffer.replace(
      to,
      cursor,
      erased.reduceRight((text, character) => (this.replaced.pop() ?? character) + text, ''),
    );
    vi.cursor = to;
    if (column <= 1) this.hasUnusedIndent = false;
  }

  private deleteForward(): void {
    const { buffer, cursor } = this.vi;
    const scanner = new Scanner(buffer, cursor);
    if (scanner.forward() !== 'stuck') buffer.replace(cursor, scanner.position, '');
  }

  private shift(levels: number): void {
    const { buffer, cursor, options } = this.vi;
    const old = buffer.line();
    const line = shiftLine(old, levels, { ...options, shiftround: true });
    buffer.setLine(cursor.row, line);
    this.vi.cursor = { ...cursor, column: Math.max(0, cursor.column + line.length - old.length) };
  }

  private async move(key: string): Promise<void> {
    const { vi } = this;
    const [motion, scroll] = isSpecialKey(key) ? [motions.get(key), scrollCommands[key]] : [];
    if (motion === undefined && scroll === undefined) throw new Unsupported(`${quoteKeys(key)} in insert mode`);
    const once = { count: 1, hasCount: false, register: '"' };
    const target = await motion?.(vi, once);
    if (target?.to.row !== vi.cursor.row) this.dropUnusedIndent();
    if (target !== undefined) moveTo(vi, target);
    scroll?.(vi, once);
    this.restart();
  }

  private async runOneCommand(): Promise<void> {
    const { vi } = this;
    const { mode, cursor, suspendedInsertDepth } = vi;
    const wasAtEnd = cursor.column === vi.buffer.line().length;
    vi.mode = 'normal';
    vi.cursor = vi.buffer.clamp(cursor);
    vi.suspendedInsertDepth = vi.input.depth;
    try {
      do await vi.runCommand();
      while (vi.selection !== undefined);
    } finally {
      vi.suspendedInsertDepth = suspendedInsertDepth;
    }
    vi.mode = mode;
    const end = vi.buffer.endOf(vi.cursor.row);
    const wantsEnd =
      vi.wantedCell === Infinity || (end.row === cursor.row && (wasAtEnd || cursor.column === end.column));
    if (wantsEnd && nextColumn(vi.buffer.line(), vi.cursor.column) === end.column) vi.cursor = end;
    this.restart();
  }

  /** After the cursor was moved, typing is a new insertion for `u` and `.`. */
  private restart(): void {
    const { vi } = this;
    if (vi.input.isTyped) vi.buffer.closeUndoStep();
    vi.input.log = vi.mode === 'replace' ? 'R' : 'i';
    this.start = vi.cursor;
    this.hasMoved = true;
    this.hasUnusedIndent = false;
    this.replaced = [];
  }
}
