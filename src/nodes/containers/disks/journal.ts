import { concatBytes, createMutex, type Disposable, messageOf, serverText } from '../../../base/index.ts';
import {
  type AppendFile,
  crc32,
  type Clock,
  type Disk,
  type DiskReserve,
  isDiskFull,
  type Reservation,
} from '../../../platform/index.ts';
import type { Volume } from '../../../linux/kernel/index.ts';
import { ChangeLog, type ChangeRecord } from './change-log.ts';
import { decodeFrames, encodeFrame, encodeLastFrame, hasEndOfSave, hasZeroedEnd } from './frames.ts';

/** Where journals are kept. */
export interface JournalPlace {
  readonly disk: Disk;
  /** The room on that disk. Without it, no change is refused. */
  readonly reserve?: DiskReserve | undefined;
  /** The machine's clock: files must be saved while the lab's time stands still. */
  readonly clock: Clock;
  readonly onError: (error: unknown) => void;
  /** Called with a text for the log when a journal is found damaged. */
  readonly onDamage: (text: string) => void;
  /** The last step of a save that has written a whole file. */
  readonly onWritten?: (file: string) => Promise<void>;
}

/** A save that is being appended. `part` belongs at `startBytes` of the file, and `parts` come after it. */
interface Appending {
  readonly parts: AsyncGenerator<Uint8Array, undefined>;
  part?: Uint8Array | undefined;
  startBytes: number;
}

/** A change that nobody waits for is saved after this time. After a failure, the journal waits longer. */
const saveDelayMs = 200;
const retryDelayMs = 5_000;
/** So much is made in one turn of the event loop. Each record counts with `recordBytes`, besides its data. */
const turnBytes = 512 * 1024;
/** The size at which a frame ends. Each frame has one checksum, so a damaged byte makes all its records unreadable. */
const frameBytes = 8 * 1024;
const recordBytes = 256;
/** After so many turns the rest goes into one. Else a program that never stops writing could prevent every save. */
const turnsMax = 1024;
/** A journal is written anew when it is longer than twice its volume, plus this. */
const slackBytes = 64 * 1024;
/** A new journal up to this size may use the cluster's room for a moment. So an emptied volume frees a full disk. */
const smallBytes = 2 * 1024 * 1024;
/** What a change takes in a journal, compared with its bytes. */
const recordFactor = 1.05;
/** Room for what a save has besides: whole blocks, names, notes, and the blocks of the machine's own file system. */
const spareBytes = 64 * 1024;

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
  private readonly inTurn = createMutex();
  /** Undefined: the file is missing, damaged or has a torn end, so nothing may be appended. */
  private lengthBytes: number | undefined;
  private readonly reservation: Reservation | undefined;
  private appending: Appending | undefined;
  /** The part of the log's `changedBytes` that the current save has. */
  private framedBytes = 0;
  private damage: string | undefined;
  /** True once the file was read or written. */
  private hadFile = false;
  /** The copy of a damaged file that is still to be made. Until then, nothing may replace the file. */
  private dueCopy: { readonly file: string; readonly lengthBytes: number } | undefined;
  private isChanged = false;
  private isClosed = false;
  private timer: Disposable | undefined;

  constructor(volume: Volume, file: string, place: JournalPlace, notes = new Set<string>()) {
    this.volume = volume;
    this.file = file;
    this.place = place;
    this.notes = notes;
    this.reservation = place.reserve?.createReservation();
    this.log = new ChangeLog(volume, () => this.changed());
  }

  /** Fills the empty volume from the file. Resolves with false if there is none. A damaged file is copied and reported. */
  async load(): Promise<boolean> {
    const bytes = await this.place.disk.read(this.file);
    this.hadFile = bytes !== undefined;
    await this.volume.restore(async () => {
      if (bytes !== undefined) await this.replay(bytes);
    });
    return bytes !== undefined;
  }

  /** Reports that load() has found no file, though one was saved. */
  reportMissing(): void {
    this.damage = serverText(
      '{0} is missing. The files that were in the volume are lost, and it starts empty',
      this.file,
    );
    this.place.onDamage(this.damage);
  }

  /** What load() has said about damage. Only the first caller gets it. */
  takeDamage(): string | undefined {
    const { damage } = this;
    this.damage = undefined;
    return damage;
  }

  /** From now on, every change of the volume is saved, or refused if the disk has no room for it. */
  watch(): void {
    this.volume.watcher = this.log;
    this.volume.sync = () => this.save();
    this.volume.reserveRoom = (bytes) =>
      this.isClosed || this.reservation?.request(this.unsavedBytes(bytes), bytes < 0) !== false;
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
        await this.writeWithRoom();
        if (this.isClosed || !this.reserveRewrite()) return;
        this.lengthBytes = undefined;
        await this.writeWithRoom();
      } catch (error) {
        this.stopTimer();
        this.changed(retryDelayMs);
        throw error;
      }
    });
  }

  /** Like save(), but also writes the whole volume if its file was deleted meanwhile. For the stop of the lab. */
  async saveLast(): Promise<void> {
    await this.inTurn(async () => {
      if (!this.hadFile) return;
      const slash = this.file.lastIndexOf('/');
      const names = await this.place.disk.list(this.file.slice(0, Math.max(0, slash)));
      if (names.includes(this.file.slice(slash + 1))) return;
      [this.appending, this.lengthBytes, this.isChanged] = [undefined, undefined, true];
    });
    await this.save();
  }

  /** Saves nothing more. Resolves when a save that has begun is over. */
  close(): Promise<void> {
    this.isClosed = true;
    this.stopTimer();
    return this.inTurn(async () => this.reservation?.settle(0));
  }

  private async replay(bytes: Uint8Array): Promise<void> {
    const { clock } = this.place;
    const replay = this.log.replayer();
    const unfinished: (readonly ChangeRecord[])[] = [];
    let [readBytes, savedBytes, workBytes] = [0, 0, 0];
    const pause = () => {
      workBytes = 0;
      return clock.sleep(0);
    };
    const finish = async (isWhole: boolean) => {
      for (const record of unfinished.splice(0).flat()) {
        replay(record, isWhole);
        if ((workBytes += sizeOf(record)) >= turnBytes) await pause();
      }
    };
    for (const { records, notes, earlyNotes, end } of decodeFrames(bytes)) {
      unfinished.push(records);
      for (const note of notes ?? earlyNotes ?? []) this.notes.add(note);
      if ((workBytes += end - readBytes) >= turnBytes) await pause();
      readBytes = end;
      if (notes === undefined) continue;
      await finish(true);
      savedBytes = end;
      if (end === bytes.length) this.lengthBytes = end;
    }
    const rest = bytes.subarray(readBytes);
    // The first save is written in one step, so no crash can tear it. It has no earlier moment to go back to.
    if (savedBytes === 0) await finish(false);
    else if (!hasEndOfSave(rest) && !hasZeroedEnd(rest)) return;
    const copy = `${this.file}.${(crc32(bytes) >>> 0).toString(16)}.damaged`;
    this.dueCopy = { file: copy, lengthBytes: bytes.length };
    const fate = await this.copyIfRoom(bytes.length).then(
      () => `is kept as ${copy}`,
      (error: unknown) => `could not be copied to ${copy}, and no change is saved until it can be: ${messageOf(error)}`,
    );
    const loss = savedBytes === 0 ? 'Files may be missing or cut short' : 'The volume is as it was at an earlier time';
    this.damage = `${this.file} is damaged after byte ${readBytes} of ${bytes.length}. ${loss}. The damaged file ${fate}`;
    this.place.onDamage(this.damage);
  }

  /** Asks for the room first, because a copy that fills the disk even for a moment can end etcd. */
  private async copyIfRoom(lengthBytes: number): Promise<void> {
    if (this.reservation?.request(lengthBytes) === false) throw new Error('no space left on device');
    try {
      await (this.reservation?.spend(() => this.copyDamaged()) ?? this.copyDamaged());
    } finally {
      this.reservation?.settle(0);
    }
  }

  private async copyDamaged(): Promise<void> {
    if (this.dueCopy === undefined) return;
    const { disk } = this.place;
    const bytes = await disk.read(this.file);
    if (bytes !== undefined) await disk.writeAtomic(this.dueCopy.file, bytes);
    this.dueCopy = undefined;
  }

  private stopTimer(): void {
    this.timer?.dispose();
    this.timer = undefined;
  }

  /** The most that the next save takes on the disk, after one more change of so many bytes. */
  private unsavedBytes(moreBytes = 0): number {
    const ownBytes = this.lengthBytes === undefined ? this.volume.storedBytesMax : this.log.changedBytes;
    const copyBytes = this.dueCopy?.lengthBytes ?? 0;
    return ownBytes + copyBytes + Math.ceil(Math.max(0, moreBytes) * recordFactor) + spareBytes;
  }

  private async writeWithRoom(): Promise<void> {
    await (this.reservation?.spend(() => this.write()) ?? this.write());
    this.reservation?.settle(this.isChanged ? this.unsavedBytes() : 0);
  }

  private async write(): Promise<void> {
    if (this.dueCopy !== undefined) await this.copyDamaged();
    if (this.appending !== undefined) await this.append(this.appending);
    if (this.lengthBytes !== undefined && this.isChanged)
      await this.append({ parts: this.frames(), startBytes: this.lengthBytes });
    if (this.lengthBytes === undefined) await this.rewrite();
    this.log.changedBytes -= this.framedBytes;
    this.framedBytes = 0;
  }

  /** True if the journal is long, and the room for a second file is reserved. Without that room, it grows on. */
  private reserveRewrite(): boolean {
    const { weightBytes, storedBytesMax } = this.volume;
    if ((this.lengthBytes ?? 0) <= 2 * weightBytes + slackBytes) return false;
    const bytes = storedBytesMax + spareBytes;
    if (bytes > Math.max(smallBytes, this.place.reserve?.availableBytes() ?? bytes)) return false;
    return this.reservation?.request(bytes, true) !== false;
  }

  private async rewrite(): Promise<void> {
    this.log.startOver();
    let lengthBytes = 0;
    const parts = this.frames();
    async function* counted(): AsyncGenerator<Uint8Array> {
      for await (const part of parts) {
        lengthBytes += part.length;
        yield part;
      }
    }
    await this.place.disk.writeAtomic(this.file, counted());
    this.hadFile = true;
    await this.place.onWritten?.(this.file);
    this.lengthBytes = lengthBytes;
  }

  /**
   * After ENOSPC, the next call goes on where this one has stopped, because the disk may have no room for the whole
   * volume. If the file is not as it was left, or after another error, nothing may be appended any more.
   */
  private async append(save: Appending): Promise<void> {
    this.appending = save;
    let isSyncing = false;
    try {
      const file = await this.place.disk.openAppend(this.file);
      try {
        const writtenBytes = file.lengthBytes - save.startBytes;
        const isAsLeft = writtenBytes >= 0 && writtenBytes <= (save.part?.length ?? 0);
        if (isAsLeft) await appendRest(file, save, writtenBytes);
        isSyncing = true;
        await file.sync();
        this.lengthBytes = isAsLeft ? save.startBytes : undefined;
      } finally {
        await file.close();
      }
    } catch (error) {
      if (isDiskFull(error) && !isSyncing) throw error;
      this.appending = undefined;
      this.lengthBytes = undefined;
      throw error;
    }
    this.appending = undefined;
  }

  private async *frames(): AsyncGenerator<Uint8Array, undefined> {
    const frames: Uint8Array[] = [];
    const records: ChangeRecord[] = [];
    let [inFrameBytes, inTurnBytes, turns] = [0, 0, 0];
    const endFrame = () => {
      const early = frames.length === 0 && this.notes.size > 0 ? { earlyNotes: [...this.notes] } : {};
      frames.push(encodeFrame({ records: records.splice(0), ...early }));
      inTurnBytes += inFrameBytes;
      inFrameBytes = 0;
    };
    const endTurn = () => {
      const bytes = concatBytes(frames.splice(0));
      inTurnBytes = 0;
      this.reservation?.beginPart(bytes.length);
      return bytes;
    };
    for (const record of this.log.records()) {
      records.push(record);
      if ((inFrameBytes += sizeOf(record)) >= frameBytes) endFrame();
      if (inTurnBytes >= turnBytes && turns++ < turnsMax) yield endTurn();
    }
    this.isChanged = false;
    this.framedBytes = this.log.changedBytes;
    if (records.length > 0) endFrame();
    frames.push(encodeLastFrame([...this.notes]));
    yield endTurn();
  }
}

const sizeOf = (record: ChangeRecord) => recordBytes + ('bytes' in record ? record.bytes.length : 0);

/** `writtenBytes` of the current part are in the file already. */
async function appendRest(file: AppendFile, save: Appending, writtenBytes: number): Promise<void> {
  let skippedBytes = writtenBytes;
  while ((save.part ??= (await save.parts.next()).value) !== undefined) {
    await file.append(save.part.subarray(skippedBytes));
    save.startBytes += save.part.length;
    save.part = undefined;
    skippedBytes = 0;
  }
}
