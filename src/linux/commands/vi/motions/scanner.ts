import type { Position, TextBuffer } from '../text/buffer.ts';
import { type CharacterClass, characterAt, classOf, nextColumn, previousColumn } from '../text/characters.ts';

/** Where a step has led: to a character of the same line, to its end, to another line, or nowhere. */
type Step = 'character' | 'end' | 'line' | 'stuck';

/** Steps through the text. The end of each line is a place of its own. */
export class Scanner {
  row: number;
  column: number;
  readonly buffer: TextBuffer;
  private readonly hasBigWords: boolean;

  /** With `hasBigWords`, only blanks separate words. */
  constructor(buffer: TextBuffer, from: Position, hasBigWords = false) {
    this.buffer = buffer;
    this.row = from.row;
    this.column = from.column;
    this.hasBigWords = hasBigWords;
  }

  get position(): Position {
    return { row: this.row, column: this.column };
  }

  get line(): string {
    return this.buffer.line(this.row);
  }

  get character(): string {
    return characterAt(this.line, this.column);
  }

  get kind(): CharacterClass {
    const kind = classOf(this.character);
    return this.hasBigWords && kind !== 'blank' ? 'word' : kind;
  }

  isOnBlank(): boolean {
    return this.kind === 'blank';
  }

  forward(): Step {
    if (this.column < this.line.length) {
      this.column = nextColumn(this.line, this.column);
      return this.column < this.line.length ? 'character' : 'end';
    }
    if (this.row >= this.buffer.lastRow) return 'stuck';
    this.row++;
    this.column = 0;
    return 'line';
  }

  back(): Step {
    if (this.column > 0) {
      this.column = previousColumn(this.line, this.column);
      return 'character';
    }
    if (this.row === 0) return 'stuck';
    this.row--;
    this.column = this.line.length;
    return 'line';
  }

  /** A step that passes over the end of a line, unless the line is empty. */
  skip(direction: 'forward' | 'back'): Step {
    const step = this[direction]();
    return step !== 'stuck' && this.character === '' && this.column > 0 ? this[direction]() : step;
  }

  /** Steps while a condition holds. Returns false if the text ends first. */
  moveWhile(direction: 'forward' | 'back', holds: () => boolean): boolean {
    while (holds()) if (this[direction]() === 'stuck') return false;
    return true;
  }
}
