import type { Process } from '../../kernel/process/process.ts';
import { giveWay } from '../../lib/cpu-and-memory.ts';
import { keyBatchesOf, screenSize } from '../../lib/full-screen.ts';
import { DraftReporter } from './draft-reporter.ts';
import { createEditor, runEditor, type StartCommand } from './editor.ts';
import { Interrupted, Quit } from './errors.ts';
import { control, type Keyboard, keys } from './keys.ts';
import { drawFrame, followCursor } from './screen.ts';
import type { ViFile, ViState } from './state.ts';
import { viLengthMax } from './text/limits.ts';

/** The alternate screen, and bracketed paste. */
const enterScreen = '\x1b[?1049h\x1b[?2004h';
const leaveScreen = '\x1b[?2004l\x1b[?1049l';
/** After so many pauses a command counts as a step of the process, and looks for Ctrl-C. */
const pausesPerStep = 64;
const synonyms: ReadonlyMap<string, string> = new Map([
  ['\x7f', keys.backspace],
  ['\x1b[1~', keys.home],
  ['\x1b[4~', keys.end],
]);

/** Connects an editor to the terminal of a process. */
export class TerminalSession implements Keyboard {
  private readonly process: Process;
  private readonly vi: ViState;
  private readonly batches: AsyncGenerator<readonly string[], void>;
  private readonly drafts: DraftReporter;
  /** The keys that have arrived. The next one is the last. */
  private typed: string[] = [];
  private shown: readonly string[] = [];
  private pauses = 0;
  private hasInputEnded = false;

  constructor(process: Process, file: ViFile) {
    this.process = process;
    this.vi = createEditor(file, this);
    this.batches = keyBatchesOf(process);
    this.drafts = new DraftReporter(process, this.vi);
  }

  /** Resolves with the exit code. */
  async run(startCommands: readonly StartCommand[]): Promise<number> {
    const { process } = this;
    const resizes = process.file(0)?.terminal?.onResize(() => {
      this.shown = [];
      process.post(1, this.redraw());
    });
    try {
      await process.print(enterScreen);
      const exitCode = await runEditor(this.vi, startCommands);
      if (!this.hasInputEnded) await this.drafts.withdraw();
      return exitCode;
    } finally {
      resizes?.dispose();
      await process.print(leaveScreen);
    }
  }

  async read(): Promise<string> {
    if (this.typed.length === 0) {
      await this.drafts.report();
      await this.process.print(this.redraw());
    } else followCursor(this.vi, screenSize(this.process).rows);
    const key = await this.nextKey();
    this.pauses = 0;
    this.vi.message = '';
    if (key === control('l')) this.shown = [];
    return key === keys.pasteStart ? this.readPaste() : (synonyms.get(key) ?? key);
  }

  pause(): Promise<void> | undefined {
    return ++this.pauses % pausesPerStep === 0 ? this.checkInterrupt() : giveWay(this.process);
  }

  private async checkInterrupt(): Promise<void> {
    await this.process.step();
    if (this.process.file(0)?.terminal?.hasInput !== true) return;
    const batch = await this.nextBatch();
    this.typed = [...batch, ...this.typed];
    if (!batch.includes(control('c')) && this.typed.length <= viLengthMax) return;
    this.typed = [];
    throw new Interrupted();
  }

  private async nextKey(): Promise<string> {
    while (this.typed.length === 0) this.typed = await this.nextBatch();
    return this.typed.pop() as string;
  }

  private async nextBatch(): Promise<string[]> {
    const { done, value } = await this.batches.next();
    this.hasInputEnded = done === true;
    if (done) throw new Quit();
    return [...value].reverse();
  }

  /** A paste that is too long is cut to a length that the buffer still refuses. */
  private async readPaste(): Promise<string> {
    let [text, tail] = ['', ''];
    while (tail !== keys.pasteEnd) {
      const key = this.typed.pop() ?? (await this.nextKey());
      tail = (tail + key).slice(-keys.pasteEnd.length); // the bracket may arrive in two parts
      if (text.length < 3 * viLengthMax) text += key;
    }
    return keys.pasteStart + text.replace(/\r\n?/g, '\n');
  }

  /** What brings the terminal up to date: the rows that have changed, and the cursor. */
  private redraw(): string {
    const size = screenSize(this.process);
    followCursor(this.vi, size.rows);
    const { rows, cursor } = drawFrame(this.vi, size.columns);
    const changes = rows.map((text, row) => (text === this.shown[row] ? '' : `\x1b[${row + 1};1H${text}\x1b[K`));
    this.shown = rows;
    return `${changes.join('')}\x1b[${cursor[0] + 1};${cursor[1] + 1}H`;
  }
}
