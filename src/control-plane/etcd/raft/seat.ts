import { createMutex, messageOf } from '../../../base/index.ts';
import { type Disk, DiskError } from '../../../platform/index.ts';
import { reviveAsBytes } from '../machine/machine.ts';
import type { MemberTrouble } from '../members.ts';
import { StoreError, type StoreStatus } from '../store.ts';
import { emptyFolder, Folder } from './files/folder.ts';
import { damaged } from './files/records.ts';
import { type Recovered, recover } from './files/recovery.ts';
import { snapshotName } from './files/snapshot-file.ts';
import { nameOf } from './names.ts';
import { Replica, type Surroundings } from './replica.ts';
import { type Trace, traceOf } from './trace.ts';

/** One member's place in the group. It stays while the member stops and starts. */
export class Seat {
  readonly id: string;
  readonly name: string;
  /** Undefined: it is stopped. */
  replica: Replica | undefined;
  trouble: MemberTrouble = {};
  /** See MemberStatus.failure. */
  failure: string | undefined;
  isClosed = false;
  /** What people could see of it when it stopped. */
  last: { readonly trace: Trace; readonly store: StoreStatus } | undefined;
  private readonly diskOf: (name: string) => Disk;
  private readonly around: Surroundings;
  private readonly inTurn = createMutex();
  /** The disk of its last start, and the closing of its files there. */
  private used: { readonly disk: Disk; closing?: Promise<void> } | undefined;

  constructor(id: string, diskOf: (name: string) => Disk, around: Surroundings) {
    this.id = id;
    this.name = nameOf(id);
    this.diskOf = diskOf;
    this.around = around;
  }

  /** The replica, if it runs and is not paused. */
  get working(): Replica | undefined {
    return this.replica?.isPaused === false ? this.replica : undefined;
  }

  /** Throws StoreError if it is stopped. */
  running(): Replica {
    if (this.replica === undefined) throw new StoreError(this.isClosed ? 'closed' : 'unavailable');
    return this.replica;
  }

  storeStatus(): StoreStatus {
    if (this.replica === undefined && this.last !== undefined) return this.last.store;
    const { keys, folder } = this.running();
    return keys.machine.mvcc.status(folder.lengthBytes);
  }

  /** Stops at once. A start reads its files, unless they are given, and throws if they are damaged. */
  async setTrouble(trouble: MemberTrouble, recovered?: Recovered): Promise<void> {
    this.trouble = trouble;
    if (trouble.state === 'Stopped') this.stop();
    else if (this.replica === undefined) await this.start(recovered);
    this.replica?.setTrouble(this.trouble.state === 'Paused', this.trouble.diskDelayMs ?? 0);
    this.around.onWorked();
  }

  /** Stops for good. */
  async close(): Promise<void> {
    this.isClosed = true;
    this.stop();
    await this.inTurn(() => this.freeDisk());
  }

  /** Stops for good, and deletes its files. */
  async erase(): Promise<void> {
    await this.close();
    await emptyFolder(this.diskOf(this.name));
  }

  private start(known: Recovered | undefined): Promise<void> {
    const { revive = reviveAsBytes, onFlaw, testing } = this.around.options;
    const isWanted = () => this.replica === undefined && !this.isClosed && this.trouble.state !== 'Stopped';
    return this.inTurn(async () => {
      if (!isWanted()) return;
      const disk = await this.freeDisk();
      const recovered = known ?? (await recover(this.name, disk, revive));
      if (recovered === undefined) throw damaged(this.name, snapshotName);
      if (recovered.flaw !== undefined) onFlaw?.(recovered.flaw);
      const clock = testing?.clockOf?.(this.name) ?? this.around.options.clock;
      const folder = await Folder.open(disk, clock, recovered);
      if (!isWanted()) return folder.close();
      this.used = { disk };
      this.failure = undefined;
      this.replica = new Replica(recovered, folder, clock, this.around, (error) => this.fail(error));
    });
  }

  private stop(): void {
    const { replica, used } = this;
    if (replica === undefined || used === undefined) return;
    this.last = { trace: traceOf(replica.raft), store: this.storeStatus() };
    this.replica = undefined;
    used.closing = replica.stop(this.isClosed ? 'closed' : 'unavailable');
  }

  private fail(error: unknown): void {
    const { onFailure } = this.around.options;
    this.failure = messageOf(error);
    this.stop();
    this.around.onWorked();
    if (onFailure !== undefined) onFailure(this.name, this.failure);
    else if (!(error instanceof DiskError)) throw error;
  }

  /** Waits until the last replica has let go of the files. */
  private async freeDisk(): Promise<Disk> {
    const disk = this.diskOf(this.name);
    if (this.used?.disk === disk) await this.used.closing;
    return disk;
  }
}
