import { concatBytes, encodeText, serverText } from '../../../base/index.ts';
import { CanonicalLine } from './canonical-line.ts';
import type { TerminalControl } from './open-file.ts';
import type { SignalName } from './signals.ts';

/** So much input is echoed before a program reads it. It is also the most that one read in raw mode returns. */
const batchBytesMax = 16 * 1024;

const ctrlC = 3;
const ctrlD = 4;
const ctrlZ = 26;
const ctrlBackslash = 28;

const suspendNotice = serverText(
  '^Z\nDrydock cannot suspend a program. Press Ctrl-C to end it, and run it again with & at the end of the line.\n',
);

/** What a line discipline acts on. */
export interface DisciplineOutput {
  /** Shows a hint of the lab. */
  notify(text: string): void;
  echo(bytes: Uint8Array): void;
  signal(name: SignalName): void;
}

/**
 * A terminal's input between the keyboard and a read. In canonical mode it echoes, edits and returns whole lines.
 * Input that nobody has read yet follows a change of the mode, so keys that are typed ahead reach whoever reads next.
 * Linux: n_tty.
 */
export class LineDiscipline {
  /** False while a password is typed in canonical mode. */
  echoes = true;
  /** The size of `unprocessed`. */
  backlogBytes = 0;
  private currentMode: TerminalControl['mode'] = 'canonical';
  private readonly output: DisciplineOutput;
  /** The input in its order: whole lines (an empty one is Ctrl-D), the line being typed, and bytes as they came. */
  private lines: Uint8Array[] = [];
  private readonly line = new CanonicalLine();
  private unprocessed: Uint8Array[] = [];
  private linesBytes = 0;
  private followsReturn = false;

  constructor(output: DisciplineOutput) {
    this.output = output;
  }

  get mode(): TerminalControl['mode'] {
    return this.currentMode;
  }

  set mode(mode: TerminalControl['mode']) {
    this.currentMode = mode;
    if (mode === 'canonical') return;
    const lines = this.lines.map((line) => (line.length === 0 ? Uint8Array.of(ctrlD) : line));
    this.lines = [];
    this.linesBytes = 0;
    this.unread(concatBytes([...lines, this.line.take()]));
  }

  /** True if there is input that no program has read. */
  get hasInput(): boolean {
    return this.lines.length > 0 || this.backlogBytes > 0;
  }

  /** Takes what the user has typed. Ctrl-C acts at once, also if `keeps` is false and the rest is thrown away. */
  receive(chunk: Uint8Array, keeps: boolean): void {
    let bytes = this.followsReturn && chunk[0] === 10 ? chunk.subarray(1) : chunk;
    this.followsReturn = chunk.at(-1) === 13;
    if (this.mode === 'canonical') {
      const signalAt = Math.max(bytes.lastIndexOf(ctrlC), bytes.lastIndexOf(ctrlBackslash));
      if (signalAt >= 0) {
        this.unprocessed = [];
        this.backlogBytes = 0;
        this.interrupt(bytes[signalAt] as number);
        bytes = bytes.subarray(signalAt + 1);
      }
      if (bytes.includes(ctrlZ)) {
        this.output.notify(suspendNotice);
        bytes = bytes.filter((byte) => byte !== ctrlZ);
      }
    }
    if (!keeps || bytes.length === 0) return;
    const isNext = this.backlogBytes === 0;
    this.unprocessed.push(bytes);
    this.backlogBytes += bytes.length;
    if (isNext && this.mode === 'canonical') this.process(() => this.linesBytes >= batchBytesMax);
  }

  /** Returns the bytes for one read, 'end' for Ctrl-D, or undefined if the reader must wait. */
  take(): Uint8Array | 'end' | undefined {
    if (this.mode === 'raw') return this.takeUnprocessed();
    // Only one line, because the lines after it may be for the shell.
    if (this.lines.length === 0) this.process(() => this.lines.length > 0);
    const line = this.lines.shift();
    this.linesBytes -= line?.length ?? 0;
    return line?.length === 0 ? 'end' : line;
  }

  /** Puts bytes back for the next read. */
  unread(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    if (this.mode === 'raw') this.putBack(bytes);
    else {
      this.lines.unshift(bytes);
      this.linesBytes += bytes.length;
    }
  }

  private takeUnprocessed(): Uint8Array | undefined {
    const parts: Uint8Array[] = [];
    let size = 0;
    while (size < batchBytesMax && this.unprocessed.length > 0) {
      const chunk = this.unprocessed.shift() as Uint8Array;
      const part = chunk.subarray(0, batchBytesMax - size);
      if (part.length < chunk.length) this.unprocessed.unshift(chunk.subarray(part.length));
      parts.push(part);
      size += part.length;
    }
    this.backlogBytes -= size;
    return parts.length > 1 ? concatBytes(parts) : parts[0];
  }

  private putBack(bytes: Uint8Array): void {
    if (bytes.length > 0) this.unprocessed.unshift(bytes);
    this.backlogBytes += bytes.length;
  }

  /** Edits and echoes unprocessed bytes, until there are enough lines. */
  private process(hasEnough: () => boolean): void {
    const echo: number[] = [];
    while (!hasEnough() && this.backlogBytes > 0) {
      const chunk = this.unprocessed.shift() as Uint8Array;
      this.backlogBytes -= chunk.length;
      let at = 0;
      while (at < chunk.length && !hasEnough()) {
        const byte = chunk[at++] as number;
        if (byte === 13 && chunk[at] === 10) at++;
        this.processByte(byte === 13 ? 10 : byte, echo);
      }
      this.putBack(chunk.subarray(at));
    }
    if (this.echoes && echo.length > 0) this.output.echo(new Uint8Array(echo));
  }

  private processByte(byte: number, echo: number[]): void {
    if (byte === ctrlC || byte === ctrlBackslash) {
      this.interrupt(byte);
      return;
    }
    if (byte !== ctrlD) this.line.edit(byte, echo);
    if (byte !== ctrlD && byte !== 10) return;
    const line = this.line.take();
    this.lines.push(line);
    this.linesBytes += line.length;
  }

  private interrupt(byte: number): void {
    this.line.take();
    this.lines = [];
    this.linesBytes = 0;
    this.output.echo(encodeText(byte === ctrlC ? '^C' : '^\\'));
    this.output.signal(byte === ctrlC ? 'INT' : 'QUIT');
  }
}
