import { createTurns, type Disposable } from '../../base/index.ts';
import type { Clock, Disk } from '../../world/index.ts';
import type { Volume } from '../files/volume.ts';
import { ChangeLog, type ChangeRecord } from './change-log.ts';
import { decodeFrames, encodeFrame } from './frames.ts';

/** Where journals are kept. */
export interface JournalPlace {
  readonly disk: Disk;
  /** The machine's clock: files must be saved while the lab's time stands still. */
  readonly clock: Clock;
  readonly onError: (error: unknown) => void;
}

/** A change that nobody waits for is saved after this time. After a failure, the journal waits longer. */
const saveDelayMs = 200;
const retryDelayMs = 5_000;
/** A frame is made in one turn of the event loop. Each record counts with `recordBytes`, besides its data. */
const frameBytes = 512 * 1024;
const recordBytes = 256;
/** After so many frames the rest goes into one. Else a program that never stops writing could prevent every save. */
const framesMax = 1024;
/** A journal is written anew when it is longer than twice its volume, plus this. */
const slackBytes = 64 * 1024;

/**
 * Keeps a volume in one file of the machine. A save appends what has changed. After a crash, the volume is as it was at
 * the end of one save: never a mix of two moments.
 */
export class Journal {
  /** Texts that are saved with the files. Call changed() after adding one. */
  readonly notes: Set<string>;
  private readonly volume: Volume;
  private readonly file: string;
  private readonly place: JournalPlace;
  private readonly log: ChangeLog;
  private readonly inTurn = createTurns();
  /** Undefined: the file is missing or has a torn end, so nothing may be appended. */
  private lengthBytes: number | undefined;
  private isChanged = false;
  private isClosed = false;
  private timer: Disposable | undefined;

  constructor(volume: Volume, file: string, place: JournalPlace, notes = new Set<string>()) {
    this.volume = volume;
    this.file = file;
    this.place = place;
    this.notes = notes;
    this.log = new ChangeLog(volume, () => this.changed());
  }

  /** Fills the empty volume from the file, if there is one. */
  async load(): Promise<void> {
    const { volume, place } = this;
    const bytes = (await place.disk.read(this.file)) ?? new Uint8Array();
    const replay = this.log.replayer();
    let unfinished: (readonly ChangeRecord[])[] = [];
    let pausedAt = 0;
    await volume.restore(async () => {
      for (const { records, notes, end } of decodeFrames(bytes, place.disk.crc32)) {
        unfinished.push(records);
        if (notes !== undefined) {
          for (const part of unfinished) {
            part.forEach(replay);
            if (unfinished.length > 1) await place.clock.sleep(0);
          }
          for (const note of notes) this.notes.add(note);
          unfinished = [];
          if (end === bytes.length) this.lengthBytes = end;
        }
        if (end - pausedAt < frameBytes) continue;
        pausedAt = end;
        await place.clock.sleep(0);
      }
    });
  }

  /** From now on, every change of the volume is saved. */
  watch(): void {
    this.volume.watcher = this.log;
    this.volume.sync = () => this.save();
  }

  changed(delayMs = saveDelayMs): void {
    this.isChanged = true;
    if (this.isClosed) return;
    this.timer ??= this.place.clock.schedule(delayMs, () => this.save().catch(this.place.onError));
  }

  /** Resolves when all changes so far are on disk. Rejects with DiskError. */
  save(): Promise<void> {
    return this.inTurn(async () => {
      this.stopTimer();
      if (!this.isChanged || this.isClosed) return;
      try {
        await this.write();
      } catch (error) {
        this.lengthBytes = undefined;
        this.stopTimer();
        this.changed(retryDelayMs);
        throw error;
      }
    });
  }

  /** Saves nothing more. Resolves when a save that has begun is over. */
  close(): Promise<void> {
    this.isClosed = true;
    this.stopTimer();
    return this.inTurn(async () => undefined);
  }

  private stopTimer(): void {
    this.timer?.dispose();
    this.timer = undefined;
  }

  private async write(): Promise<void> {
    const { disk } = this.place;
    if (this.lengthBytes === undefined || this.lengthBytes > 2 * this.volume.weightBytes + slackBytes) {
      this.log.startOver();
      this.lengthBytes = 0;
      return disk.writeAtomic(this.file, this.frames());
    }
    const file = await disk.openAppend(this.file);
    try {
      for await (const frame of this.frames()) await file.append(frame);
      await file.sync();
    } finally {
      await file.close();
    }
  }

  private async *frames(): AsyncGenerator<Uint8Array> {
    let records: ChangeRecord[] = [];
    let sizeBytes = 0;
    let count = 0;
    const take = (notes?: readonly string[]) => {
      const bytes = encodeFrame(notes === undefined ? { records } : { records, notes }, this.place.disk.crc32);
      this.lengthBytes = (this.lengthBytes ?? 0) + bytes.length;
      [records, sizeBytes] = [[], 0];
      return bytes;
    };
    for (const record of this.log.records()) {
      records.push(record);
      sizeBytes += recordBytes + ('bytes' in record ? record.bytes.length : 0);
      if (sizeBytes >= frameBytes && count++ < framesMax) yield take();
    }
    this.isChanged = false;
    yield take([...this.notes]);
  }
}
