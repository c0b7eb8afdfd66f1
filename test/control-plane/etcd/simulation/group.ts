import { Heap } from '../../../../src/base/index.ts';
import type { Message, Raft, Snapshot, Stored, Write } from '../../../../src/control-plane/etcd/raft/core/index.ts';
import type { Random } from '../../../../src/platform/index.ts';
import { LogChecks, stateAfter } from './log-checks.ts';

export const tickMs = 100;
export const electionTicks = 5;

/** How badly the network, the disks and the machines work. The first three are shares between 0 and 1. */
export interface Weather {
  readonly loss: number;
  readonly repeats: number;
  /** Of the steps of a member, so many end in a crash. */
  readonly crashes: number;
  readonly delayMsMax: number;
  readonly diskMsMax: number;
}

interface Machine {
  readonly id: string;
  disk: Stored & { readonly snapshot: Snapshot };
  /** Undefined: it is down. */
  raft: Raft | undefined;
  state: number;
  writing: Write | undefined;
  isPaused: boolean;
}

interface Timer {
  readonly dueMs: number;
  readonly run: () => void;
}

/** Raft's pure cores with a network, disks and clocks that do their worst. It needs no promise, so it is fast. */
export class Group {
  weather: Weather = { loss: 0, repeats: 0, crashes: 0, delayMsMax: 1, diskMsMax: 1 };
  /** Links that lose everything, as `from>to`. */
  readonly cuts = new Set<string>();
  readonly machines: readonly Machine[];
  readonly checks = new LogChecks((id) => this.machineOf(id).disk);
  private readonly timers = new Heap<Timer>((a, b) => a.dueMs < b.dueMs);
  private readonly core: typeof Raft;
  private readonly random: Random;
  private readonly batchEntriesMax: number;
  private nowMs = 0;

  /** The machines after the first voterCount wait outside of the group. */
  constructor(core: typeof Raft, random: Random, voterCount: number) {
    this.core = core;
    this.random = random;
    this.batchEntriesMax = random.next() < 0.7 ? 1 : 8;
    const ids = Array.from({ length: voterCount + 2 }, (_, index) => `m${index + 1}`);
    const snapshot = { index: 0, term: 0, membership: { voters: ids.slice(0, voterCount), learners: [] }, data: 0 };
    const disk = { hardState: { term: 0, votedFor: undefined, commitIndex: 0 }, snapshot, entries: [] };
    this.machines = ids.map((id) => ({ id, disk, raft: undefined, state: 0, writing: undefined, isPaused: false }));
    for (const machine of this.machines) this.start(machine);
  }

  after(delayMs: number, run: () => void): void {
    this.timers.push({ dueMs: this.nowMs + delayMs, run });
  }

  advance(durationMs: number): void {
    const endMs = this.nowMs + durationMs;
    for (let timer = this.timers.peek(); timer !== undefined && timer.dueMs <= endMs; timer = this.timers.peek()) {
      this.timers.pop();
      this.nowMs = timer.dueMs;
      timer.run();
    }
    this.nowMs = endMs;
  }

  /** Lets a member do something, and then carries out what it wants. */
  act(machine: Machine, action: (raft: Raft) => void): void {
    const { raft } = machine;
    if (raft === undefined) return;
    if (machine.isPaused)
      return this.after(this.upTo(tickMs), () => machine.raft === raft && this.act(machine, action));
    action(raft);
    const { messages, write, snapshot, committed, reads } = raft.ready();
    this.checks.look(raft);
    if (write !== undefined) this.write(machine, raft, write);
    const isCrashing = this.chance(this.weather.crashes);
    for (const message of messages) if (!isCrashing || this.chance(0.5)) this.send(message);
    if (snapshot !== undefined) this.checks.applied(machine.id, snapshot, (machine.state = snapshot.data as number));
    for (const entry of committed)
      this.checks.applied(machine.id, entry, (machine.state = stateAfter(machine.state, entry)));
    for (const { id, index } of reads) this.checks.readEnds(id, index);
    if (isCrashing) this.crash(machine, this.upTo(tickMs));
  }

  /** Of a write that is under way, nothing stays, or only the snapshot, or all of it. */
  crash(machine: Machine, downMs: number): void {
    const { raft, writing, disk } = machine;
    if (raft === undefined) return;
    if (writing !== undefined && this.chance(0.3)) machine.disk = written(disk, writing);
    else if (writing?.snapshot !== undefined && this.chance(0.5))
      machine.disk = written(disk, { ...writing, entries: [] });
    machine.raft = undefined;
    machine.writing = undefined;
    this.after(downMs, () => this.start(machine));
  }

  /** Replaces the applied entries by a snapshot. */
  compact(machine: Machine): void {
    const { raft, disk, writing, state } = machine;
    if (raft === undefined || writing !== undefined || raft.state.received !== undefined) return;
    const snapshot = { ...raft.state.log.describe(raft.state.log.appliedIndex), data: state };
    machine.disk = { ...disk, snapshot, entries: disk.entries.slice(snapshot.index - disk.snapshot.index) };
    raft.compact(snapshot.index);
  }

  private start(machine: Machine): void {
    const { id, disk } = machine;
    const settings = { id, electionTicks, batchEntriesMax: this.batchEntriesMax, random: () => this.random.next() };
    const raft = new this.core({ ...settings, snapshotData: () => machine.state }, disk);
    machine.raft = raft;
    machine.state = disk.snapshot.data as number;
    const ownTickMs = tickMs * (0.7 + 0.6 * this.random.next()); // no two clocks agree
    const tick = () => {
      if (machine.raft !== raft) return;
      if (!machine.isPaused) this.act(machine, () => raft.tick());
      this.after(ownTickMs, tick);
    };
    this.after(this.upTo(tickMs), tick);
  }

  private write(machine: Machine, raft: Raft, write: Write): void {
    this.checks.written(raft, write.entries);
    machine.writing = write;
    this.after(this.upTo(this.weather.diskMsMax), () => {
      if (machine.raft !== raft) return;
      machine.disk = written(machine.disk, write);
      machine.writing = undefined;
      this.act(machine, () => raft.advance());
    });
  }

  private send(message: Message): void {
    this.checks.sent(message);
    if (this.cuts.has(`${message.from}>${message.to}`) || this.chance(this.weather.loss)) return;
    const deliver = () => this.act(this.machineOf(message.to), (raft) => raft.step(message));
    this.after(this.upTo(this.weather.delayMsMax), deliver);
    if (this.chance(this.weather.repeats)) this.after(this.upTo(4 * electionTicks * tickMs), deliver);
  }

  private machineOf(id: string): Machine {
    return this.machines[Number(id.slice(1)) - 1] as Machine;
  }

  private chance(share: number): boolean {
    return this.random.next() < share;
  }

  /** Mostly short, and sometimes long. */
  private upTo(ms: number): number {
    return ms * this.random.next() ** 2;
  }
}

function written(disk: Machine['disk'], { snapshot, hardState, entries }: Write): Machine['disk'] {
  const start = snapshot ?? disk.snapshot;
  const keptCount = (entries[0]?.index ?? Number.POSITIVE_INFINITY) - start.index - 1;
  const all = [...(snapshot === undefined ? disk.entries.slice(0, keptCount) : []), ...entries];
  const commitIndex = Math.min(hardState.commitIndex, start.index + all.length);
  return { hardState: { ...hardState, commitIndex }, snapshot: start, entries: all };
}
