import {
  type ByteReader,
  type ByteWriter,
  createBytePipe,
  decodeText,
  type Disposable,
  Emitter,
  encodeText,
} from '../../../base/index.ts';
import { OpenFile, type PendingRead, readAtOnce, StreamInput, type TerminalControl } from './open-file.ts';
import type { SignalName } from './signals.ts';
import type { System } from './system.ts';

const lineBytesMax = 4096; // Linux: N_TTY_BUF_SIZE

/**
 * A terminal's line discipline. For input: echo, erase, Ctrl-C and Ctrl-D. For output: line ends become CR LF.
 * Linux: n_tty.
 */
export class Terminal implements TerminalControl {
  mode: TerminalControl['mode'] = 'canonical';
  columns = 80;
  rows = 24;
  foregroundGroup: number | undefined;
  private readonly input = createBytePipe();
  private readonly system: Pick<System, 'signalGroup'>;
  private readonly output: Pick<ByteWriter, 'write'> | undefined;
  private line: number[] = [];
  private readonly resized = new Emitter<void>();
  readonly inputFile = new TerminalInput(this, this.input.reader);

  constructor(system: Terminal['system'], output: Terminal['output']) {
    this.system = system;
    this.output = output;
  }

  /** Standard input, output and error for the terminal's first process. */
  openStreams(): OpenFile[] {
    return [this.inputFile, this.openOutput(), this.openOutput()];
  }

  openOutput(): OpenFile {
    return new TerminalOutput(this);
  }

  resize({ columns, rows }: Pick<TerminalControl, 'columns' | 'rows'>): void {
    this.columns = columns;
    this.rows = rows;
    this.resized.fire();
  }

  onResize(listener: () => void): Disposable {
    return this.resized.event(listener);
  }

  type(bytes: Uint8Array): void {
    void this.feed(bytes);
  }

  /** Reads the user's input until it ends. Never rejects. */
  async feedFrom(reader: ByteReader): Promise<void> {
    try {
      for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) await this.feed(chunk);
    } catch {
      // the connection broke, which means the same as hanging up
    }
  }

  /** The user has disconnected: all reads of the input end. */
  hangUp(): void {
    this.input.writer.end();
  }

  private async feed(bytes: Uint8Array): Promise<void> {
    if (this.mode === 'raw') {
      await this.input.writer.write(bytes).catch(() => undefined); // input is lost if the program has closed its end
      return;
    }
    for (const byte of bytes) await this.feedByte(byte);
  }

  /** Writes to the user, with CR LF as line ends. */
  write(chunk: Uint8Array): Promise<void> | undefined {
    if (this.output === undefined) return undefined;
    return this.output.write(toCrLf(chunk)).catch(() => undefined); // the user has disconnected
  }

  private async feedByte(byte: number): Promise<void> {
    switch (byte) {
      case 3: // Ctrl-C
        return this.interrupt('^C', 'INT');
      case 28: // Ctrl-\
        return this.interrupt('^\\', 'QUIT');
      case 4: // Ctrl-D passes on the text so far; without text, it ends the input
        if (this.line.length === 0) this.inputFile.endOnce();
        else await this.handOver();
        return;
      case 21: // Ctrl-U
        await this.echo('\b \b'.repeat(decodeText(new Uint8Array(this.line)).length));
        this.line = [];
        return;
      case 8:
      case 127:
        if (this.line.length === 0) return;
        // The remaining bytes of a UTF-8 character.
        while (((this.line[this.line.length - 1] ?? 0) & 0xc0) === 0x80) this.line.pop();
        this.line.pop();
        await this.echo('\b \b');
        return;
      case 10:
      case 13:
        this.line.push(10);
        await this.echo('\n');
        await this.handOver();
        return;
      default:
        if (this.line.length >= lineBytesMax) return;
        this.line.push(byte);
        await this.write(new Uint8Array([byte]));
    }
  }

  private async interrupt(shown: string, signal: SignalName): Promise<void> {
    this.line = [];
    await this.echo(shown);
    if (this.foregroundGroup !== undefined) this.system.signalGroup(this.foregroundGroup, signal);
  }

  private async handOver(): Promise<void> {
    const line = new Uint8Array(this.line);
    this.line = [];
    await this.input.writer.write(line).catch(() => undefined); // as in feed
  }

  private async echo(text: string): Promise<void> {
    await this.write(encodeText(text));
  }
}

class TerminalInput extends StreamInput {
  private readonly owner: Terminal;
  private endsPending = 0;
  private endWaiters: (() => void)[] = [];

  constructor(owner: Terminal, reader: ByteReader) {
    super(reader);
    this.owner = owner;
  }

  override get terminal(): Terminal {
    return this.owner;
  }

  /** A program may also write to a terminal's input, because both are /dev/tty. */
  override write(chunk: Uint8Array): Promise<void> | undefined {
    return this.owner.write(chunk);
  }

  override read(): PendingRead {
    if (this.endsPending > 0) {
      this.endsPending--;
      return readAtOnce(undefined);
    }
    const inner = super.read();
    let stop: () => void = () => undefined;
    const ended = new Promise<undefined>((resolve) => {
      stop = () => resolve(undefined);
      this.endWaiters.push(stop);
    });
    const cancel = () => {
      inner.cancel();
      this.endWaiters = this.endWaiters.filter((waiter) => waiter !== stop);
    };
    const chunk = Promise.race([inner.chunk, ended]).finally(cancel);
    return { chunk, cancel };
  }

  /** Ctrl-D: ends one read. Later reads continue. */
  endOnce(): void {
    const waiter = this.endWaiters.shift();
    if (waiter === undefined) this.endsPending++;
    else waiter();
  }
}

class TerminalOutput extends OpenFile {
  private readonly owner: Terminal;

  constructor(owner: Terminal) {
    super();
    this.owner = owner;
  }

  override get terminal(): Terminal {
    return this.owner;
  }

  override read(): PendingRead {
    return this.owner.inputFile.read();
  }

  override unread(bytes: Uint8Array): void {
    this.owner.inputFile.unread(bytes);
  }

  override write(chunk: Uint8Array): Promise<void> | undefined {
    return this.owner.write(chunk);
  }
}

/** Puts a carriage return before every line feed (ONLCR). */
function toCrLf(chunk: Uint8Array): Uint8Array {
  let count = 0;
  for (const byte of chunk) if (byte === 10) count++;
  if (count === 0) return chunk;
  const out = new Uint8Array(chunk.length + count);
  let offset = 0;
  for (const byte of chunk) {
    if (byte === 10) out[offset++] = 13;
    out[offset++] = byte;
  }
  return out;
}
