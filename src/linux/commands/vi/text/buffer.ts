import { indentEnd, previousColumn } from './characters.ts';
import { checkSize, lengthOfLines, viLengthMax } from './limits.ts';

/** A place in the text. Both numbers start at 0. */
export interface Position {
  readonly row: number;
  readonly column: number;
}

/** Negative if `one` comes first, 0 if both are the same. */
export const comparePositions = (one: Position, other: Position): number =>
  one.row - other.row || one.column - other.column;

/** Restores an earlier text: `lines` replace all but the first `head` and the last `tail` lines. */
interface UndoStep {
  head: number;
  tail: number;
  readonly lines: readonly string[];
  readonly cursor: Position;
  readonly marks: ReadonlyMap<string, Position>;
  readonly version: number;
}

const undoStepsMax = 1000;
const undoLengthMax = 8 * viLengthMax;

/** The lines that vi edits, with the cursor, the marks and the undo history. */
export class TextBuffer {
  cursor: Position = { row: 0, column: 0 };
  readonly marks = new Map<string, Position>();
  /** Names the content. Undo brings an earlier version back. */
  version = 0;
  /** While `:global` runs: for each line, whether it is still to be visited. */
  flags: boolean[] | undefined;
  /** An empty file has none, but is shown with one. */
  private readonly lines: string[];
  private length: number;
  private lastVersion = 0;
  /** It holds all the old lines until it is closed, so its size does not depend on the number of edits. */
  private openStep: UndoStep | undefined;
  private readonly history: Record<'undo' | 'redo', { step: UndoStep; length: number }[]> = { undo: [], redo: [] };

  /** Throws ViError if the text is too long. */
  constructor(text: string) {
    this.lines = splitLines(text);
    this.length = lengthOfLines(this.lines);
  }

  get lastRow(): number {
    return Math.max(0, this.lines.length - 1);
  }

  get isEmpty(): boolean {
    return this.lines.length === 0;
  }

  line(row = this.cursor.row): string {
    return this.lines[row] ?? '';
  }

  /** The lines from `first` to `last`, inclusive. */
  rows(first: number, last: number): string[] {
    return this.isEmpty ? [''] : this.lines.slice(first, last + 1);
  }

  /** Lines as a file holds them. */
  text(first = 0, last = this.lastRow): string {
    return this.isEmpty ? '' : `${this.rows(first, last).join('\n')}\n`;
  }

  /** The first character of a line that is not blank, or else its last one. */
  firstNonBlank(row: number): Position {
    return this.clamp({ row, column: indentEnd(this.line(Math.min(row, this.lastRow))) });
  }

  /** The place after the last character of a line. */
  endOf(row: number): Position {
    return { row, column: this.line(row).length };
  }

  /** The nearest character, or with `allowsEnd` also the end of a line. */
  clamp(position: Position, allowsEnd = false): Position {
    const row = Math.max(0, Math.min(position.row, this.lastRow));
    const line = this.line(row);
    const column = Math.min(position.column, line.length - (allowsEnd ? 0 : 1));
    return { row, column: previousColumn(line, column + 1) }; // never inside a surrogate pair
  }

  setLine(row: number, line: string): void {
    this.replaceLines(row, 1, [line]);
  }

  /** Replaces `count` lines. If the text would be too long, throws ViError and changes nothing. */
  replaceLines(row: number, count: number, lines: readonly string[]): void {
    if (this.isEmpty && count === 0) return this.replaceLines(0, 1, row === 0 ? [...lines, ''] : ['', ...lines]);
    const growth = lengthOfLines(lines) - lengthOfLines(this.lines.slice(row, row + count));
    checkSize(this.length + growth, this.lines.length + lines.length - count);
    const step = this.beginUndoStep(row);
    step.head = Math.min(step.head, row);
    step.tail = Math.max(0, Math.min(step.tail, this.lines.length - row - count));
    this.splice(row, count, lines);
    this.version = ++this.lastVersion;
    this.marks.set('.', { row, column: row === this.cursor.row ? this.cursor.column : 0 });
  }

  /** Replaces the characters before `end`. Returns the place after the new ones. */
  replace(start: Position, end: Position, text: string): Position {
    const after = this.line(end.row).slice(end.column);
    const lines = (this.line(start.row).slice(0, start.column) + text + after).split('\n');
    this.replaceLines(start.row, end.row - start.row + 1, lines);
    const row = start.row + lines.length - 1;
    return { row, column: this.line(row).length - after.length };
  }

  /** Notes the cursor for undo, unless a step is open already. */
  beginUndoStep(row = this.cursor.row): UndoStep {
    const { lines, cursor, version } = this;
    this.openStep ??= {
      head: row,
      tail: lines.length - row,
      lines: [...lines],
      cursor,
      version,
      marks: new Map(this.marks),
    };
    return this.openStep;
  }

  /** The changes since the last call become one step for `u`. The oldest steps are dropped to bound the memory. */
  closeUndoStep(): void {
    const { openStep, history } = this;
    if (openStep === undefined) return;
    this.openStep = undefined;
    history.redo = [];
    this.pushStep('undo', openStep);
    let total = history.undo.reduce((sum, { length }) => sum + length, 0);
    while (total > undoLengthMax || history.undo.length > undoStepsMax) total -= history.undo.shift()?.length ?? 0;
  }

  /** Undoes or redoes one step. Returns false if there is none. */
  travel(direction: 'undo' | 'redo'): boolean {
    this.closeUndoStep();
    const step = this.history[direction].pop()?.step;
    if (step === undefined) return false;
    const { head, tail, lines, cursor } = step;
    const inverse = { ...step, lines: this.lines, version: this.version, marks: new Map(this.marks) };
    this.pushStep(direction === 'undo' ? 'redo' : 'undo', inverse);
    const firstChanged =
      head +
      Math.max(
        0,
        lines.findIndex((line, index) => line !== this.lines[head + index]),
      );
    this.splice(head, this.lines.length - head - tail, lines);
    this.version = step.version;
    for (const [name, position] of step.marks) this.marks.set(name, position);
    const isNear = cursor.row >= head - 1 && cursor.row <= head + lines.length && cursor.row <= this.lastRow;
    this.cursor = isNear ? this.clamp(cursor) : this.firstNonBlank(firstChanged);
    return true;
  }

  private pushStep(direction: 'undo' | 'redo', whole: UndoStep): void {
    const lines = whole.lines.slice(whole.head, whole.lines.length - whole.tail);
    this.history[direction].push({ step: { ...whole, lines }, length: lengthOfLines(lines) + 8 * lines.length });
  }

  private splice(row: number, count: number, lines: readonly string[]): void {
    this.length += lengthOfLines(lines) - lengthOfLines(this.lines.splice(row, count, ...lines));
    const added = lines.length - count;
    if (added === 0) return;
    const keptEnd = row + Math.min(count, lines.length);
    this.flags?.splice(keptEnd, Math.max(0, -added), ...lines.slice(count).map(() => false));
    for (const [name, mark] of this.marks) {
      if (mark.row >= row + count) this.marks.set(name, { ...mark, row: mark.row + added });
      else if (mark.row >= keptEnd && /[a-z]/.test(name)) this.marks.delete(name);
    }
  }
}

/** The lines of a file's text. Throws ViError if there are too many. */
export function splitLines(text: string): string[] {
  const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n');
  checkSize(text.length, lines.length);
  return lines;
}
