import {
  type ByteReader,
  type ByteWriter,
  createDeferred,
  type Deferred,
  type Disposable,
  Emitter,
  encodeText,
} from '../../../base/index.ts';
import { LineDiscipline } from './line-discipline.ts';
import { OpenFile, type PendingRead, type TerminalControl } from './open-file.ts';
import { ScreenState } from './screen-state.ts';
import type { System } from './system.ts';

/** So much input waits for a program. More is thrown away, so that a Ctrl-C behind it still arrives. */
const backlogBytesMax = 4 * 1024 * 1024;
/** From so much input on, a connection is read only as fast as the program reads. */
const throttleBytes = 64 * 1024;
/** A program that has read nothing for so long no longer slows down the connection. */
const stallMs = 200;
/** So much echo may wait for a user who does not read it. */
const echoBytesMax = 1024 * 1024;

/** A pseudoterminal. Its input passes a line discipline, and in its output line ends become CR LF. */
export class Terminal implements TerminalControl {
  columns = 80;
  rows = 24;
  foregroundGroup: number | undefined;
  readonly screen = new ScreenState();
  readonly inputFile: OpenFile = new TerminalFile(this);
  private readonly system: Pick<System, 'signalGroup' | 'clock' | 'spec'>;
  private readonly output: Pick<ByteWriter, 'write'> | undefined;
  private readonly resized = new Emitter<void>();
  private readonly discipline = new LineDiscipline({
    echo: (bytes) => this.echo(bytes),
    notify: (text) => this.echo(encodeText(this.system.spec.translateHint?.(text) ?? text)),
    signal: (name) => {
      if (this.foregroundGroup !== undefined) this.system.signalGroup(this.foregroundGroup, name);
    },
  });
  private readers: Deferred<Uint8Array | undefined>[] = [];
  private onRead: (() => void) | undefined;
  private isStalled = false;
  private isHungUp = false;
  private echoBytes = 0;

  constructor(system: Terminal['system'], output: Terminal['output']) {
    this.system = system;
    this.output = output;
  }

  get mode(): TerminalControl['mode'] {
    return this.discipline.mode;
  }

  set mode(mode: TerminalControl['mode']) {
    this.discipline.mode = mode;
    this.serveReaders();
  }

  get echoes(): boolean {
    return this.discipline.echoes;
  }

  set echoes(echoes: boolean) {
    this.discipline.echoes = echoes;
  }

  get hasInput(): boolean {
    return this.discipline.hasInput;
  }

  /** True while a program waits for input. */
  get hasReader(): boolean {
    return this.readers.length > 0;
  }

  /** Standard input, output and error for the terminal's first process. */
  openStreams(): OpenFile[] {
    return [this.inputFile, this.openOutput(), this.openOutput()];
  }

  openOutput(): OpenFile {
    return new TerminalFile(this);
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
    if (this.isHungUp) return;
    this.discipline.receive(bytes, this.discipline.backlogBytes < backlogBytesMax);
    this.serveReaders();
  }

  /** Reads the user's input until it ends. Never rejects. */
  async feedFrom(reader: ByteReader): Promise<void> {
    try {
      for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) {
        this.type(chunk);
        while (this.discipline.backlogBytes > throttleBytes && !this.isStalled) await this.waitForRead();
      }
    } catch {
      // the connection broke, which means the same as hanging up
    }
  }

  /** The user has disconnected: all reads of the input end. */
  hangUp(): void {
    this.isHungUp = true;
    this.serveReaders();
  }

  /** Reads what the user has typed: one line in canonical mode. */
  read(): PendingRead {
    const reader = createDeferred<Uint8Array | undefined>();
    this.readers.push(reader);
    this.serveReaders();
    const cancel = () => {
      this.readers = this.readers.filter((other) => other !== reader);
    };
    return { chunk: reader.promise, cancel };
  }

  endReads(): void {
    for (const reader of this.readers.splice(0)) reader.resolve(undefined);
  }

  /** Puts input back for the next read. */
  unread(bytes: Uint8Array): void {
    this.discipline.unread(bytes);
    this.serveReaders();
  }

  /** Writes to the user, with CR LF as line ends. */
  write(chunk: Uint8Array): Promise<void> | undefined {
    if (this.output === undefined) return undefined;
    this.screen.follow(chunk, this.columns || 80);
    return this.output.write(toCrLf(chunk)).catch(() => undefined); // the user has disconnected
  }

  private serveReaders(): void {
    while (this.readers.length > 0) {
      const input = this.discipline.take();
      if (input === undefined && !this.isHungUp) return;
      this.readers.shift()?.resolve(input === 'end' ? undefined : input);
      this.isStalled = false;
      this.onRead?.();
    }
  }

  private async waitForRead(): Promise<void> {
    const read = createDeferred<void>();
    const earlier = this.onRead; // several clients may be attached
    this.onRead = () => {
      this.onRead = undefined;
      earlier?.();
      read.resolve();
    };
    const timer = this.system.clock.schedule(stallMs * (this.system.clock.speed ?? 1), () => {
      this.isStalled = true;
      this.onRead?.();
    });
    await read.promise;
    timer.dispose();
  }

  private echo(bytes: Uint8Array): void {
    if (this.echoBytes > echoBytesMax) return;
    this.echoBytes += bytes.length;
    void Promise.resolve(this.write(bytes)).then(() => {
      this.echoBytes -= bytes.length;
    });
  }
}

/** Each file of a terminal can be read and written, because all are /dev/tty. */
class TerminalFile extends OpenFile {
  private readonly owner: Terminal;

  constructor(owner: Terminal) {
    super();
    this.owner = owner;
  }

  override get terminal(): Terminal {
    return this.owner;
  }

  override read(): PendingRead {
    return this.owner.read();
  }

  override unread(bytes: Uint8Array): void {
    this.owner.unread(bytes);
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
