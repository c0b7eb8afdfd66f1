import { assertDefined } from '../../../../base/index.ts';
import { startPreVote, tickElection } from './election.ts';
import { isHeard, takeProposal, tickLeader } from './leader.ts';
import { Log } from './log.ts';
import { changeMembership, type MembershipChange, type MembershipRefusal } from './membership.ts';
import type { Entry, HardState, Message, Snapshot, Ticket } from './messages.ts';
import { serveReads } from './reads.ts';
import { commit, replicate } from './replication.ts';
import { become, type Settings, type State, send } from './state.ts';
import { step } from './step.ts';
import { startTransfer, tickTransfer } from './transfer.ts';

/** What a member finds on its disk. The first members of a group all start with the same snapshot. */
export interface Stored {
  readonly hardState: HardState;
  readonly snapshot: Omit<Snapshot, 'data'>;
  /** The entries after the snapshot. */
  readonly entries: readonly Entry[];
}

/** What must go to disk. A crash may lose all of it, or leave only the snapshot. */
export interface Write {
  /** It replaces the whole log. */
  readonly snapshot: Snapshot | undefined;
  readonly hardState: HardState;
  /** They replace the entries from the first one's index on. */
  readonly entries: readonly Entry[];
}

/** What the driver must do now. */
export interface Ready {
  /** Send them at once. Those that needed the disk have waited for it already. */
  readonly messages: readonly Message[];
  /** Make it durable, then call `advance`. Until then there is no other write, and all else goes on. */
  readonly write: Write | undefined;
  /** Apply the snapshot and then the entries, before the next call of `ready`. */
  readonly snapshot: Snapshot | undefined;
  readonly committed: readonly Entry[];
  /** Answer each read once its index is applied. */
  readonly reads: State['confirmedReads'];
}

/**
 * One member of a Raft group, as a pure machine: no clock, no disk, no network. Messages, ticks and wishes go in.
 * After any of them, `ready` says what to do. etcd-io/raft: RawNode, with asynchronous storage writes.
 */
export class Raft {
  private readonly own: State;
  private readonly run: number;
  private proposalCount = 0;
  /** The hard state of the last write. */
  private written: HardState;
  /** The messages that wait for the write that is under way. Undefined: there is no such write. */
  private writing: readonly Message[] | undefined;

  constructor(settings: Settings, { hardState, snapshot, entries }: Stored) {
    this.written = hardState;
    this.run = settings.random();
    this.own = {
      settings,
      id: settings.id,
      log: new Log(snapshot, entries, hardState.commitIndex),
      term: hardState.term,
      votedFor: hardState.votedFor,
      role: 'follower',
      leader: undefined,
      quietTicks: 0,
      timeoutTicks: 0,
      votes: new Map(),
      leadership: undefined,
      received: undefined,
      outbox: [],
      afterWrite: [],
      confirmedReads: [],
    };
    become(this.own, 'follower', hardState.term);
  }

  /** Only to look at. */
  get state(): Readonly<State> {
    return this.own;
  }

  /** True if this member leads and has lately heard from the other one. */
  hears(id: string): boolean {
    return isHeard(this.own, id);
  }

  /** Takes a message from another member. */
  step(message: Message): void {
    step(this.own, message);
  }

  /** Lets the time of one heartbeat pass. */
  tick(): void {
    const { leadership } = this.own;
    if (leadership === undefined) return tickElection(this.own);
    tickTransfer(leadership);
    tickLeader(this.own, leadership);
  }

  /** Tries to become the leader without waiting for the election timeout. */
  campaign(): void {
    if (this.own.role !== 'leader') startPreVote(this.own);
  }

  /**
   * Asks for an entry with the data. It gets into the log at most once, and only with the current term. It may get lost
   * without notice: a follower may ask again in the same term with the same ticket. Returns false if no leader is known,
   * or if this leader takes nothing now.
   */
  propose(data: unknown, ticket: Ticket = { run: this.run, number: ++this.proposalCount }): boolean {
    const { leader, leadership } = this.own;
    if (leadership !== undefined) return takeProposal(this.own, leadership, data);
    if (leader !== undefined) send(this.own, leader, { type: 'propose', data, ...ticket });
    return leader !== undefined;
  }

  /** Asks for the index that a read must wait for. It may get lost: ask again. No other read may ever have the id. */
  read(id: string): void {
    const { leader, leadership } = this.own;
    if (leadership !== undefined) leadership.newReads.push({ from: leader as string, id });
    else if (leader !== undefined) send(this.own, leader, { type: 'read', id });
  }

  /** Begins to hand over. Returns false if this member does not lead, or if the other one is no voter. */
  transferLeadership(to: string): boolean {
    const { leadership } = this.own;
    return leadership !== undefined && startTransfer(this.own, leadership, to);
  }

  /** Proposes the change, or says why not. */
  changeMembership(change: MembershipChange): MembershipRefusal | undefined {
    const { leadership } = this.own;
    return leadership === undefined ? 'not-leader' : changeMembership(this.own, leadership, change);
  }

  /** Frees the memory of applied entries up to an index. */
  compact(index: number): void {
    this.own.log.forgetUntil(index);
  }

  /** Hands out each piece of work once. */
  ready(): Ready {
    const state = this.own;
    const write = this.nextWrite();
    if (state.leadership !== undefined) {
      commit(state, state.leadership);
      replicate(state, state.leadership);
      serveReads(state, state.leadership);
    }
    const ready = { messages: state.outbox, write, reads: state.confirmedReads, ...this.nextToApply() };
    state.outbox = [];
    state.confirmedReads = [];
    return ready;
  }

  /** Says that the last write is durable. */
  advance(): void {
    const messages = assertDefined(this.writing, 'the write that has ended');
    this.writing = undefined;
    this.own.log.stableIndex = this.own.log.writtenIndex;
    this.release(messages);
  }

  /** All that has changed during one write goes into the next one (group commit). */
  private nextWrite(): Write | undefined {
    if (this.writing !== undefined) return undefined;
    const { log, term, votedFor, received, afterWrite } = this.own;
    this.own.afterWrite = [];
    if (log.writtenIndex === log.lastIndex && term === this.written.term && votedFor === this.written.votedFor) {
      this.release(afterWrite);
      return undefined;
    }
    this.writing = afterWrite;
    this.written = { term, votedFor, commitIndex: log.commitIndex };
    const snapshot = log.writtenIndex < log.start.index ? received : undefined;
    const entries = log.between(log.writtenIndex, log.lastIndex);
    log.writtenIndex = log.lastIndex;
    return { snapshot, hardState: this.written, entries };
  }

  private release(messages: readonly Message[]): void {
    for (const message of messages) {
      if (message.to === this.own.id) this.step(message);
      else this.own.outbox.push(message);
    }
  }

  /** A member applies what is committed and on its own disk. */
  private nextToApply(): Pick<Ready, 'snapshot' | 'committed'> {
    const { log, received } = this.own;
    if (log.stableIndex < log.start.index) return { snapshot: undefined, committed: [] };
    const index = Math.min(log.commitIndex, log.stableIndex);
    const committed = log.between(log.appliedIndex, index);
    log.appliedIndex = index;
    this.own.received = undefined;
    return { snapshot: received, committed };
  }
}
