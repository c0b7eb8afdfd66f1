import type { Disposable } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { Answer, Command, Contents } from '../commands.ts';
import { LeaseTimer } from '../lease-timer.ts';
import { StoreError } from '../store.ts';
import { type Entry, type Message, Raft, type Write } from './core/index.ts';
import type { Folder } from './files/folder.ts';
import type { Recovered } from './files/recovery.ts';
import { Keys } from './keys.ts';
import { nameOf } from './names.ts';
import { electionTicks, type MembersOptions, tickMs } from './timeouts-and-options.ts';
import { Proposal } from './proposal.ts';
import { Requests } from './requests.ts';

const logBytesMin = 4 * 1024 * 1024;
/** So many applied entries stay in memory for slow followers, unless they are large. etcd: SnapshotCatchUpEntries. */
const kept = { entries: 5000, bytes: 16 * 1024 * 1024 };
/** So many messages wait for a paused member, as in the buffers of its sockets. */
const heldMessagesMax = 4096;

/** What is around a running member. */
export interface Surroundings {
  readonly options: MembersOptions;
  send(message: Message): void;
  /** Called after each round of work. */
  onWorked(): void;
}

/** A member from its start until it stops: the driver that gives its Raft a clock, a disk, a network and keys. */
export class Replica {
  readonly raft: Raft;
  readonly folder: Folder;
  readonly clock: Clock;
  keys: Keys;
  /** Only a leader has it, from the moment when it has applied all entries of earlier terms. */
  leases: { readonly term: number; readonly timer: LeaseTimer } | undefined;
  private readonly around: Surroundings;
  private readonly onFailure: (error: unknown) => void;
  private readonly requests: Requests;
  private ticker: Disposable;
  private isAwake = false;
  private isStopped = false;
  /** While it is paused: the messages that have come. */
  private held: Message[] | undefined;
  private diskDelayMs = 0;
  private diskWait: AbortController | undefined;
  private writing: Promise<void> | undefined;
  /** The log in memory is cut at this index next, and so many bytes were applied after it. */
  private cut = { index: 0, bytes: 0 };

  constructor(
    recovered: Recovered,
    folder: Folder,
    clock: Clock,
    around: Surroundings,
    onFailure: (error: unknown) => void,
  ) {
    const { random, testing } = around.options;
    this.folder = folder;
    this.clock = clock;
    this.around = around;
    this.onFailure = onFailure;
    this.keys = new Keys(recovered.snapshot.data as Contents, around.options);
    this.raft = new Raft(
      {
        id: recovered.id,
        electionTicks,
        random: () => random.next(),
        snapshotData: () => this.keys.machine.contents(),
        batchEntriesMax: testing?.batchEntriesMax,
      },
      recovered,
    );
    this.requests = new Requests(this.raft, Math.floor(random.next() * 2 ** 48));
    this.ticker = clock.schedule(tickMs, () => this.tick());
    this.wake();
  }

  get isPaused(): boolean {
    return this.held !== undefined;
  }

  /** Resolves when the command is committed, and applied here. */
  write(command: Command): Promise<Answer> {
    this.wake();
    return this.requests.write(command);
  }

  /** Resolves when this member has every write that was answered before. */
  confirm(): Promise<void> {
    this.wake();
    return this.requests.read();
  }

  receive(message: Message): void {
    if (this.held === undefined) this.guard(() => this.raft.step(message));
    else if (this.held.length < heldMessagesMax) this.held.push(message);
    this.wake();
  }

  setTrouble(isPaused: boolean, diskDelayMs: number): void {
    if (diskDelayMs < this.diskDelayMs) this.diskWait?.abort();
    this.diskDelayMs = diskDelayMs;
    const held = this.held ?? [];
    this.held = isPaused ? held : undefined;
    if (!isPaused) for (const message of held) this.receive(message);
    this.wake();
  }

  /** Call it after Raft was told something. All that happens in this turn is worked off together. */
  wake(): void {
    if (this.isAwake) return;
    this.isAwake = true;
    void Promise.resolve().then(() => {
      this.isAwake = false;
      if (!this.isPaused) this.guard(() => this.work());
    });
  }

  /** Stops at once, and fails all requests and watches with the code. Resolves when its files are closed. */
  async stop(code: StoreError['code']): Promise<void> {
    this.isStopped = true;
    this.ticker.dispose();
    this.diskWait?.abort();
    this.leases?.timer.dispose();
    this.leases = undefined;
    this.requests.close(code);
    this.keys.hub.close(new StoreError(code));
    await this.writing;
    await this.folder.close();
  }

  /** Each tick plans the next one. So a process that stood still sees one tick, and starts no election. */
  private tick(): void {
    this.ticker = this.clock.schedule(tickMs, () => this.tick());
    this.requests.tick();
    if (!this.isPaused) this.guard(() => this.raft.tick());
    this.wake();
  }

  private work(): void {
    const { raft, requests, around } = this;
    requests.send();
    const ready = raft.ready();
    around.options.testing?.onReady?.(nameOf(raft.state.id), raft, ready);
    for (const message of ready.messages) around.send(message);
    if (ready.snapshot !== undefined) {
      const { hub } = this.keys;
      this.keys = new Keys(ready.snapshot.data as Contents, around.options);
      hub.close(new StoreError('compacted')); // the changes in between are not known here
    }
    for (const entry of ready.committed) this.apply(entry);
    if (this.isStopped) return; // by a watcher
    if (ready.write !== undefined) this.writing = this.save(ready.write).catch((error) => this.fail(error));
    if (requests.follow(ready)) this.wake();
    this.decideLeases();
    this.forgetOldEntries();
    around.onWorked();
  }

  private apply({ data }: Entry): void {
    if (!(data instanceof Proposal)) return;
    const answer = this.keys.apply(data);
    if (!(answer instanceof StoreError)) this.leases?.timer.follow(data.command, answer);
    this.requests.applied(data, answer);
    this.cut.bytes += data.bytes.length;
  }

  private async save(write: Write): Promise<void> {
    const { folder, raft } = this;
    const { log } = raft.state;
    let run = () => folder.write(write);
    if (write.snapshot === undefined && folder.wantsSnapshot(this.around.options.testing?.logBytesMin ?? logBytesMin)) {
      const snapshot = { ...log.describe(log.appliedIndex), data: this.keys.lazyContents() };
      const entries = log.between(log.appliedIndex, log.writtenIndex);
      run = () => folder.writeAndShorten({ ...write, entries }, snapshot);
    }
    if (this.diskDelayMs > 0) {
      this.diskWait = new AbortController();
      await this.clock.sleep(this.diskDelayMs, this.diskWait.signal);
    }
    if (!this.isStopped) await run();
    this.guard(() => raft.advance());
    this.wake();
  }

  /** A new leader gives every lease its full time, because it does not know when they were last kept alive. */
  private decideLeases(): void {
    const { role, term, log } = this.raft.state;
    const decides = role === 'leader' && log.termAt(log.appliedIndex) === term;
    if (decides && this.leases?.term === term) return;
    this.leases?.timer.dispose();
    this.leases = undefined;
    if (!decides) return;
    const { testing, leaseClock } = this.around.options;
    const clock = testing?.clockOf === undefined ? (leaseClock ?? this.clock) : this.clock;
    const timer = new LeaseTimer(clock, this.keys.machine.leases.list(), async (lease) => {
      // Only in this term: the next leader may keep the lease alive.
      if (this.raft.state.term === term) this.raft.propose(new Proposal('', { type: 'revoke', lease }));
      this.wake();
    });
    this.leases = { term, timer };
  }

  private forgetOldEntries(): void {
    const { appliedIndex } = this.raft.state.log;
    const entriesMax = this.around.options.testing?.keptEntries ?? kept.entries;
    if (appliedIndex - this.cut.index <= entriesMax && this.cut.bytes <= kept.bytes) return;
    this.raft.compact(this.cut.index);
    this.cut = { index: appliedIndex, bytes: 0 };
  }

  /** A member that is not sure of its state must stop. The others go on. */
  private guard(run: () => void): void {
    try {
      if (!this.isStopped) run();
    } catch (error) {
      this.fail(error);
    }
  }

  private fail(error: unknown): void {
    if (!this.isStopped) this.onFailure(error);
  }
}
