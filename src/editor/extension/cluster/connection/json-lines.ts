/**
 * How many characters of all streams are parsed in one turn of the event loop. This takes much less than a millisecond.
 */
const turnLengthMax = 32 * 1024;
/** A stream is paused if it has more unparsed text than this, in characters. */
const waitingLengthMax = 1024 * 1024;

/** The streams that have lines to parse. They take turns. */
const waiting: JsonLines[] = [];
let isScheduled = false;

function schedule(): void {
  if (isScheduled) return;
  isScheduled = true;
  setImmediate(takeTurn);
}

function takeTurn(): void {
  isScheduled = false;
  let length = 0;
  while (length < turnLengthMax) {
    const lines = waiting.shift();
    if (lines === undefined) return;
    length += lines.parse(turnLengthMax - length);
    if (lines.isWaiting) waiting.push(lines);
  }
  if (waiting.length > 0) schedule();
}

/**
 * Converts a stream of text into batches of parsed lines, in their order. One read of a socket may bring megabytes, so
 * nothing is parsed at once: in each turn of the event loop, all streams together parse a limited part.
 */
export class JsonLines {
  private readonly onBatch: (values: readonly unknown[]) => void;
  private readonly flow: { pause(): void; resume(): void };
  private lines: string[] = [];
  private partial = '';
  private waitingLength = 0;
  private isPaused = false;
  private onEnd: (() => void) | undefined;
  private isClosed = false;

  constructor(onBatch: (values: readonly unknown[]) => void, flow: { pause(): void; resume(): void }) {
    this.onBatch = onBatch;
    this.flow = flow;
  }

  push(text: string): void {
    const lines = (this.partial + text).split('\n');
    this.partial = lines.pop() ?? '';
    for (const line of lines) {
      if (line === '') continue;
      if (this.lines.length === 0) this.wait();
      this.lines.push(line);
      this.waitingLength += line.length;
    }
    if (this.waitingLength > waitingLengthMax && !this.isPaused) {
      this.isPaused = true;
      this.flow.pause();
    }
  }

  /** Call this when the stream has ended. `run` is called after the last batch. */
  end(run: () => void): void {
    this.onEnd = run;
    if (this.lines.length === 0) this.wait();
  }

  /** Forgets all lines. After this, nothing is called any more. */
  close(): void {
    this.isClosed = true;
    this.lines = [];
  }

  get isWaiting(): boolean {
    return this.lines.length > 0;
  }

  /** Parses about lengthMax characters of lines and passes them on. Returns how many it parsed. */
  parse(lengthMax: number): number {
    if (this.isClosed) return 0;
    let length = 0;
    let count = 0;
    while (count < this.lines.length && length < lengthMax) length += (this.lines[count++] as string).length;
    const batch = this.lines.splice(0, count);
    this.waitingLength -= length;
    if (this.isPaused && this.waitingLength < waitingLengthMax / 2) {
      this.isPaused = false;
      this.flow.resume();
    }
    if (batch.length > 0) this.onBatch(batch.map((line) => JSON.parse(line) as unknown));
    if (this.lines.length === 0 && this.onEnd !== undefined && !this.isClosed) {
      this.isClosed = true;
      this.onEnd();
    }
    return length;
  }

  private wait(): void {
    waiting.push(this);
    schedule();
  }
}
