import {
  endsWithFullRow,
  type Glyph,
  isInvisible,
  moveCursor,
  placeGlyphs,
  type Position,
  showControls,
  splitPrompt,
  splitText,
} from './layout.ts';

/** What the user must see. */
export interface LineView {
  readonly prompt: string;
  readonly text: string;
  readonly cursor: number;
}

/** The size of a terminal in cells. */
export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

interface Frame {
  readonly glyphs: readonly Glyph[];
  /** The index of the glyph at the cursor. */
  readonly cursorIndex: number;
  /** True if the view is taller than the screen, so that only the rows around the cursor are shown. */
  readonly isClipped: boolean;
}

const eraseBelow = '\x1b[J';
/** So many characters on each side of the cursor are laid out at most, so a key takes equally long in any draft. */
const reachMax = 16 * 1024;
const reachMin = 2048;

/** Knows what a prompt and its draft look like on the screen. Each method returns the output that changes them. */
export class LineDisplay {
  private size: ScreenSize;
  private origin: Position;
  private at: Position;
  private frame: Frame = { glyphs: [], cursorIndex: 0, isClipped: false };
  private topRow = 0;

  /** startColumn: where the terminal's cursor is now. */
  constructor(size: ScreenSize, startColumn: number) {
    this.size = size;
    this.origin = { row: 0, column: startColumn % size.columns };
    this.at = this.origin;
  }

  /** Shows a view. Writes only from the first glyph that has changed. */
  show(view: LineView): string {
    const old = this.frame.glyphs;
    this.frame = this.layOut(view);
    const { glyphs, cursorIndex } = this.frame;
    let same = 0;
    while (same < old.length && old[same]?.source === glyphs[same]?.source) same++;
    const erases = same < old.length;
    if (erases) {
      // Rewriting the glyph before a wrap keeps the two rows one line for the terminal.
      if (endsWithFullRow(glyphs.slice(0, same))) same--;
      // The colours of the prompt are right only if it is written from its start.
      if ([...old.slice(same), ...glyphs.slice(same)].some(({ source }) => isInvisible(source))) same = 0;
    }
    let output = '';
    if (erases || same < glyphs.length) {
      output = this.moveTo(glyphs[same - 1]?.end ?? this.origin) + (erases ? eraseBelow : '');
      for (const glyph of glyphs.slice(same)) output += glyph.output;
      if (endsWithFullRow(glyphs)) output += ' \r';
      this.at = glyphs.at(-1)?.end ?? this.origin;
    }
    return output + this.moveTo(glyphs[cursorIndex]?.start ?? glyphs.at(-1)?.end ?? this.origin);
  }

  /** Shows the whole view for the last time, and moves to the start of the row below it. */
  leave({ prompt, text }: LineView): string {
    const output = this.show({ prompt, text, cursor: text.length });
    if (this.frame.isClipped) return `${output}${this.erase()}${prompt}${showControls(text)}\n`;
    if (this.frame.glyphs.at(-1)?.source === '\n' && text !== '') return output;
    return output + (endsWithFullRow(this.frame.glyphs) ? '\x1b[K' : '\n');
  }

  /** Like `erase`, after a terminal may have cut the cursor's row and moved the cursor to the left. */
  eraseAfterCut(): string {
    if (this.frame.glyphs.length === 0) return '';
    this.at = { row: this.at.row, column: 0 };
    return `\r${this.erase()}`;
  }

  /** Removes the prompt and the draft from the screen. */
  erase(): string {
    if (this.frame.glyphs.length === 0) return '';
    this.frame = { glyphs: [], cursorIndex: 0, isClipped: false };
    return this.moveTo(this.origin) + eraseBelow;
  }

  /**
   * Follows a new size. The next `show` draws what this has erased. VS Code's terminal wraps all lines anew, except
   * the line of the cursor. Other terminals may wrap that one too. For them it erases as little as either case needs,
   * because a stale row does less harm than lost output.
   */
  resize(size: ScreenSize, isVsCode: boolean): string {
    const { glyphs, cursorIndex } = this.frame;
    const { columns, rows } = this.size;
    this.size = size;
    const end = glyphs.at(-1)?.end ?? this.origin;
    if ((columns === size.columns && rows === size.rows) || (end.row === 0 && end.column < size.columns)) return '';
    const above = glyphs.slice(0, glyphs.slice(0, cursorIndex).findLastIndex(({ source }) => source === '\n') + 1);
    let rowsUp = this.at.row - (above.at(-1)?.end.row ?? 0);
    if (!isVsCode) {
      const ownLine = glyphs.slice(above.length, cursorIndex).map(({ output }) => output);
      rowsUp = Math.min(rowsUp, placeGlyphs(splitPrompt(ownLine.join('')), 0, size.columns).at(-1)?.start.row ?? 0);
    }
    const shown = above.map(({ output }) => output).join('');
    for (const line of shown.split('\n').slice(0, -1))
      rowsUp += (placeGlyphs(splitPrompt(line), 0, size.columns).at(-1)?.start.row ?? 0) + 1;
    this.origin = { row: 0, column: this.origin.column < size.columns ? this.origin.column : 0 };
    this.at = { row: rowsUp, column: 0 };
    return `\r${this.erase()}`;
  }

  private moveTo(position: Position): string {
    const output = moveCursor(this.at, position);
    this.at = position;
    return output;
  }

  private layOut({ prompt, text, cursor }: LineView): Frame {
    const { columns, rows } = this.size;
    const reach = Math.min(Math.max(columns * rows, reachMin), reachMax);
    // It moves in whole steps, so that rows don't wrap anew with each key.
    const from = Math.max(0, Math.floor(cursor / reach) - 1) * reach;
    const before = [...(from === 0 ? splitPrompt(prompt) : []), ...splitText(text.slice(from, cursor))];
    const glyphs = placeGlyphs(
      [...before, ...splitText(text.slice(cursor, cursor + reach))],
      this.origin.column,
      columns,
    );
    const lastRow = glyphs.at(-1)?.end.row ?? 0;
    if (lastRow < rows) return { glyphs, cursorIndex: before.length, isClipped: from > 0 };
    // One row stays free for the cursor after the last shown row.
    const height = rows - 1;
    const cursorRow = glyphs[before.length]?.start.row ?? lastRow;
    this.topRow = Math.max(cursorRow - height + 1, Math.min(this.topRow, cursorRow, lastRow - height + 1));
    const isShown = ({ source, start }: Glyph) =>
      isInvisible(source) || (start.row >= this.topRow && start.row < this.topRow + height);
    const sources = glyphs.filter(isShown).map(({ source }) => source);
    return {
      glyphs: placeGlyphs(sources, this.origin.column, columns),
      cursorIndex: glyphs.slice(0, before.length).filter(isShown).length,
      isClipped: true,
    };
  }
}
