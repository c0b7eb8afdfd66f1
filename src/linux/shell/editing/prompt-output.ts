import type { TerminalControl } from '../../kernel/process/open-file.ts';
import type { Process } from '../../kernel/process/process.ts';
import { giveWay } from '../../lib/cpu-and-memory.ts';
import { clearScreen, screenSize } from '../../lib/full-screen.ts';
import { LineDisplay, type LineView, type ScreenSize } from './line-display.ts';

const bracketedPasteOn = '\x1b[?2004h';
const bracketedPasteOff = '\x1b[?2004l';
/** A long command is written in parts of so many characters. */
const partLength = 32 * 1024;

/**
 * Draws a line editor on standard error. A managed prompt always starts on an empty row, and pastes are
 * bracketed. A plain one starts where the cursor is, as busybox's does.
 */
export class PromptOutput {
  private readonly process: Process;
  private readonly terminal: TerminalControl;
  private readonly isManaged: boolean;
  /** Undefined while no prompt is on the screen. */
  private display: LineDisplay | undefined;
  private shown: LineView | undefined;
  private ownWriteCount = 0;
  private wasResized = false;

  constructor(process: Process, terminal: TerminalControl) {
    this.process = process;
    this.terminal = terminal;
    this.isManaged = process.system.spec.profile.prompt === 'managed';
  }

  get size(): ScreenSize {
    return screenSize(this.process, this.terminal);
  }

  /**
   * Call this at each resize, also one to the same size. While panes move, VS Code's terminal has widths that it never
   * reports, and cuts the prompt to them. So the next `show` draws all of it again.
   */
  noteResize(): void {
    this.wasResized = true;
  }

  /** Brings the screen up to date. */
  async show(view: LineView): Promise<void> {
    const { shown } = this;
    const isSame = shown?.prompt === view.prompt && shown.text === view.text && shown.cursor === view.cursor;
    if (isSame && this.isDisturbed) return;
    await this.draw((display) => display.show(view));
    this.shown = view;
  }

  /** Shows the view for the last time, and goes to the row below it. */
  async leave(view: LineView): Promise<void> {
    await this.draw((display) => (this.isManaged ? bracketedPasteOff : '') + display.leave(view));
    this.forget();
  }

  /** Leaves the cursor after the prompt, for the shell's last word. */
  async close(): Promise<void> {
    if (this.isManaged) await this.write(bracketedPasteOff);
    this.forget();
  }

  /** Puts whole lines in the place of the prompt. The next `show` draws it below them. */
  async printAbove(lines: string): Promise<void> {
    const isShown = this.display !== undefined && !this.isDisturbed;
    if (isShown) await this.draw((display) => display.erase());
    await this.write((this.terminal.screen.isRowEmpty ? '' : '\n') + lines);
    this.forget();
  }

  /** Empties the screen. The next `show` draws the prompt at its top. */
  async clear(): Promise<void> {
    await this.write(clearScreen);
    this.forget();
  }

  /** True if a background job has written over the prompt. */
  private get isDisturbed(): boolean {
    return this.isManaged && this.terminal.screen.writeCount > this.ownWriteCount;
  }

  private forget(): void {
    this.display = undefined;
    this.shown = undefined;
  }

  private draw(change: (display: LineDisplay) => string): Promise<void> {
    const isVsCode = this.process.variable('TERM_PROGRAM') === 'vscode';
    const mayBeCut = isVsCode && this.wasResized;
    this.wasResized = false;
    if (this.display !== undefined && !this.isDisturbed) {
      const erasure = this.display.resize(this.size, isVsCode) + (mayBeCut ? this.display.eraseAfterCut() : '');
      return this.write(erasure + change(this.display));
    }
    const { column, isRowEmpty } = this.terminal.screen;
    const start = this.isManaged ? (isRowEmpty && column === 0 ? '' : '\n') + bracketedPasteOn : '';
    this.display = new LineDisplay(this.size, this.isManaged ? 0 : column);
    return this.write(start + change(this.display));
  }

  private async write(text: string): Promise<void> {
    for (let from = 0; from < text.length;) {
      const isInsidePair = (text.codePointAt(from + partLength - 1) ?? 0) > 0xffff;
      const to = from + partLength + (isInsidePair ? 1 : 0);
      this.ownWriteCount = this.terminal.screen.writeCount + 1;
      await this.process.write(2, text.slice(from, to));
      from = to;
      if (from < text.length) await giveWay(this.process);
    }
  }
}
