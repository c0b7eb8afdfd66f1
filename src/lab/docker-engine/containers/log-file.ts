import {
  createMutex,
  decodeBase64,
  decodeText,
  type Disposable,
  encodeBase64,
  encodeText,
} from '../../../base/index.ts';
import type { ContainerLog, LogRecord } from '../../../nodes/containers/index.ts';
import type { World } from '../../../platform/index.ts';

/** So much of the end of a log survives the lab. Each record counts `recordBytes` besides its text. */
const keptBytes = 256 * 1024;
const recordBytes = 24;
/** A file that would grow beyond this is written anew. */
const fileBytesMax = 1024 * 1024;
const saveDelayMs = 200;
/** A record in the file, such as `1700000000000 stdout aGkK`. */
const recordLine = /^([\d.]+) (stdout|stderr) (\S+)$/;
const newline = 10;

/** Keeps the end of a container's log in a file, with one line for each record. */
export class LogFile {
  private readonly log: ContainerLog;
  private readonly file: string;
  private readonly world: World;
  private readonly onError: (error: unknown) => void;
  private readonly mutex = createMutex();
  /** How many records the log had got at the last save. */
  private savedCount = 0;
  /** Undefined: the file is missing or has a torn end, so nothing may be appended. */
  private lengthBytes: number | undefined;
  private timer: Disposable | undefined;
  private isRemoved = false;

  /** `onError` gets the failures of `flush`. */
  constructor(log: ContainerLog, file: string, world: World, onError: (error: unknown) => void) {
    this.log = log;
    this.file = file;
    this.world = world;
    this.onError = onError;
  }

  /** Fills the empty log from the file, and returns its records. Skips the lines that it can't parse. */
  async load(): Promise<readonly LogRecord[]> {
    const bytes = await this.world.disk.read(this.file);
    if (bytes === undefined) return [];
    const wholeLines = decodeText(bytes).split('\n').slice(0, -1);
    const records = wholeLines.flatMap((line) => parseRecord(line) ?? []);
    for (const record of records) this.log.add(record);
    this.savedCount = this.log.recordCount;
    if (bytes.at(-1) === newline) this.lengthBytes = bytes.length;
    return records;
  }

  /** Call it when the log has grown. */
  scheduleFlush(): void {
    this.timer ??= this.world.clock.schedule(saveDelayMs, () => void this.flush());
  }

  /** Saves now. Never rejects. */
  flush(): Promise<void> {
    this.timer?.dispose();
    this.timer = undefined;
    return this.save().catch(this.onError);
  }

  /** Resolves when the records so far would survive a kill. Rejects with DiskError. */
  readonly save = (): Promise<void> =>
    this.mutex(async () => {
      const { recordCount } = this.log;
      if (this.isRemoved || recordCount === this.savedCount) return;
      const { lengthBytes = Number.POSITIVE_INFINITY } = this;
      const added = this.encodeTail(this.savedCount);
      const mayAppend = !added.isCut && lengthBytes + added.bytes.length <= fileBytesMax;
      const { bytes } = mayAppend || added.isCut ? added : this.encodeTail(0);

      this.lengthBytes = undefined;
      await (mayAppend ? this.append(bytes) : this.world.disk.writeAtomic(this.file, bytes));
      this.lengthBytes = (mayAppend ? lengthBytes : 0) + bytes.length;
      this.savedCount = recordCount;
    });

  /** Deletes the file, and saves nothing more. */
  remove(): Promise<void> {
    this.isRemoved = true;
    return this.mutex(() => this.world.disk.remove(this.file));
  }

  private async append(bytes: Uint8Array): Promise<void> {
    const file = await this.world.disk.openAppend(this.file);
    await file.append(bytes).finally(() => file.close());
  }

  /** Encodes the records after the first `skippedCount`. `isCut`: the oldest of them are beyond the limit. */
  private encodeTail(skippedCount: number): { readonly bytes: Uint8Array; readonly isCut: boolean } {
    const lines: string[] = [];
    let bytesLeft = keptBytes;
    for (const { timeMs, stream, bytes } of this.log.newestFirst(skippedCount)) {
      const start = bytes.length <= bytesLeft ? 0 : bytes.indexOf(newline, bytes.length - bytesLeft - 1) + 1;
      if (start < bytes.length) lines.push(`${timeMs} ${stream} ${encodeBase64(bytes.subarray(start))}\n`);
      bytesLeft -= recordBytes + bytes.length;
      if (bytesLeft <= 0) break;
    }
    return { bytes: encodeText(lines.reverse().join('')), isCut: bytesLeft <= 0 };
  }
}

function parseRecord(line: string): LogRecord | undefined {
  const [, time, stream, base64] = recordLine.exec(line) ?? [];
  const bytes = base64 === undefined ? undefined : decodeBase64(base64);
  return bytes && { timeMs: Number(time), stream: stream === 'stderr' ? 'stderr' : 'stdout', bytes };
}
