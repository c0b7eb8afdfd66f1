import { type Disposable, decodeText, encodeText, messageOf } from '../../../base/index.ts';
import type { Moment } from '../../../kubernetes/api/index.ts';
import type { Clock, Disk } from '../../../platform/index.ts';

const fileName = 'moments';
/** New moments are written together after this time. */
const writeDelayMs = 500;
const newline = 10;

/** Moments on disk, one a line. A later line replaces an earlier one with the same name. */
export class Journal {
  private readonly disk: Disk;
  private readonly clock: Clock;
  private readonly onProblem: (line: string) => void;
  private waiting: Moment[] = [];
  private timer: Disposable | undefined;
  /** Writes run one after the other. */
  private last: Promise<unknown> = Promise.resolve();

  /** onProblem is called with one line if earlier moments are lost. */
  constructor(disk: Disk, clock: Clock, onProblem: (line: string) => void) {
    this.disk = disk;
    this.clock = clock;
    this.onProblem = onProblem;
  }

  /** The moments of earlier runs. Skips lines that are damaged, for example because a crash has cut them off. */
  async read(): Promise<readonly Moment[]> {
    let bytes: Uint8Array | undefined;
    try {
      bytes = await this.disk.read(fileName);
    } catch (error) {
      this.onProblem(`the earlier moments can't be read: ${messageOf(error)}`);
    }
    const found = new Map<string, Moment>();
    const damaged: number[] = [];
    for (const [index, line] of decodeText(bytes ?? new Uint8Array())
      .split('\n')
      .entries()) {
      if (line === '') continue;
      const moment = parse(line);
      if (moment === undefined) damaged.push(index + 1);
      else found.set(moment.metadata.name, moment);
    }
    if (damaged.length > 0)
      this.onProblem(
        `${damaged.length} earlier moments are lost, because line ${damaged[0]} of the file ${fileName} is damaged`,
      );
    return [...found.values()];
  }

  /** Writes a moment soon. If the disk fails, the moment is only in memory. */
  add(moment: Moment): void {
    this.waiting.push(moment);
    this.timer ??= this.clock.schedule(writeDelayMs, () => this.write());
  }

  /** Replaces the whole file. */
  replace(moments: readonly Moment[]): void {
    this.timer?.dispose();
    this.timer = undefined;
    this.waiting = [];
    this.next(() => this.disk.writeAtomic(fileName, encodeText(linesOf(moments))));
  }

  /** Writes what is waiting. */
  async close(): Promise<void> {
    this.write();
    await this.last;
  }

  private write(): void {
    this.timer?.dispose();
    this.timer = undefined;
    const lines = linesOf(this.waiting);
    this.waiting = [];
    if (lines === '') return;
    this.next(async () => {
      const file = await this.disk.openAppend(fileName);
      try {
        // A full disk or a crash may have cut the last line off.
        const [last = newline] = await this.disk.readPart(fileName, Math.max(0, file.lengthBytes - 1), 1);
        await file.append(encodeText(last === newline ? lines : `\n${lines}`));
      } finally {
        await file.close();
      }
    });
  }

  private next(run: () => Promise<void>): void {
    this.last = this.last.then(run).catch(() => undefined);
  }
}

const linesOf = (moments: readonly Moment[]) => moments.map((moment) => `${JSON.stringify(moment)}\n`).join('');

function parse(line: string): Moment | undefined {
  try {
    const moment = JSON.parse(line) as Moment;
    const { metadata, spec } = moment;
    const texts = [metadata.name, metadata.creationTimestamp, spec.type, spec.time];
    return texts.every((text) => typeof text === 'string') && /^\d+$/.test(spec.revision) ? moment : undefined;
  } catch {
    return undefined;
  }
}
