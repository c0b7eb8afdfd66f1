import { createDeferred, type Deferred } from '../../../base/index.ts';
import type { Answer, Command } from '../commands.ts';
import { StoreError } from '../store.ts';
import type { Raft, Ready, Ticket } from './core/index.ts';
import { requestMs, tickMs } from './timeouts-and-options.ts';
import { Proposal } from './proposal.ts';

/** So many writes, and so many reads, may wait on one member. */
const waitingMax = 20_000;
/** A request without an answer goes to the leader again after so many ticks. etcd: readIndexRetryTime. */
const retryTicks = 5;
const never = Number.POSITIVE_INFINITY;

interface Waiting<T> {
  readonly answer: Deferred<T>;
  readonly lastTick: number;
}

interface WaitingWrite extends Waiting<Answer> {
  readonly proposal: Proposal;
  readonly ticket: Ticket;
  /** The term in which it was proposed. Infinity: it must not be proposed again. */
  term: number;
  /** When it last went to another member. Infinity: this member took it as the leader. */
  sentTick: number;
}

/** Reads that share one question to the leader. */
interface ReadBatch {
  readonly id: string;
  readonly reads: Set<Waiting<void>>;
  /** Whom it asked, and when. */
  asked: { readonly term: number; readonly tick: number } | undefined;
  /** The leader's answer. */
  index: number | undefined;
}

/**
 * The requests that wait on one member for a quorum. They outlast a change of the leader. Their time is counted in ticks,
 * so a process that stood still does not fail them all. etcd: etcdserver/v3_server.go.
 */
export class Requests {
  private readonly raft: Raft;
  /** A large random number. It makes ids and tickets differ from those of other members and other starts. */
  private readonly base: number;
  /**
   * The leader drops a write that arrives after a later one with the same `run` in its Ticket. So no two waiting writes
   * share a run. These are the runs of writes that have ended, for the next ones to use.
   */
  private readonly freeRuns: number[] = [];
  private count = 0;
  private ticks = 0;
  private appliedTerm = 0;
  /** By the id of their proposal, oldest first. */
  private readonly writes = new Map<string, WaitingWrite>();
  private readonly unsent = new Set<WaitingWrite>();
  private newReads = new Set<Waiting<void>>();
  private batch: ReadBatch | undefined;

  constructor(raft: Raft, base: number) {
    this.raft = raft;
    this.base = base;
  }

  /** Resolves when this member has applied the command. */
  write(command: Command): Promise<Answer> {
    if (this.writes.size >= waitingMax) return Promise.reject(new StoreError('too-many-requests'));
    const proposal = new Proposal(this.nextId(), command);
    const ticket = { run: this.freeRuns.pop() ?? this.base + this.writes.size, number: this.count };
    const answer = createDeferred<Answer>();
    const write = { answer, lastTick: this.lastTick(), proposal, ticket, term: never, sentTick: never };
    this.writes.set(proposal.id, write);
    this.unsent.add(write);
    return answer.promise;
  }

  /** Resolves when this member has applied every write that was answered to anybody before. */
  read(): Promise<void> {
    if (this.newReads.size >= waitingMax) return Promise.reject(new StoreError('too-many-requests'));
    const read = { answer: createDeferred<void>(), lastTick: this.lastTick() };
    this.newReads.add(read);
    return read.answer.promise;
  }

  /** Hands to Raft what can go to a leader now. */
  send(): void {
    const { term, leader, role } = this.raft.state;
    if (leader === undefined) return;
    for (const write of this.unsent) {
      if (!this.raft.propose(write.proposal, write.ticket)) break;
      write.term = term;
      write.sentTick = role === 'leader' ? never : this.ticks;
      this.unsent.delete(write);
    }
    if (this.batch === undefined && this.newReads.size > 0) {
      this.batch = { id: this.nextId(), reads: this.newReads, asked: undefined, index: undefined };
      this.newReads = new Set();
    }
    const { batch, ticks } = this;
    if (batch === undefined || batch.index !== undefined) return;
    if (batch.asked?.term === term && ticks < batch.asked.tick + retryTicks) return;
    batch.asked = { term, tick: ticks };
    this.raft.read(batch.id);
  }

  /** Answers the write, if it waits here. */
  applied({ id }: Proposal, answer: Answer | StoreError): void {
    const write = this.writes.get(id);
    if (write !== undefined) this.end(write, answer);
  }

  /** Call it when the snapshot and the entries of a Ready are applied. Returns true if there is more to send. */
  follow({ snapshot, committed, reads }: Ready): boolean {
    // Nobody can tell which proposals are in a snapshot.
    if (snapshot !== undefined)
      for (const write of this.writes.values()) if (write.term <= snapshot.term) write.term = never;
    const isLost = this.findLostWrites(committed.at(-1)?.term ?? this.appliedTerm);
    const { batch } = this;
    if (batch === undefined) return isLost;
    batch.index ??= reads.find(({ id }) => id === batch.id)?.index;
    if (batch.index === undefined || batch.index > this.raft.state.log.appliedIndex) return isLost;
    this.batch = undefined;
    for (const { answer } of batch.reads) answer.resolve();
    return isLost || this.newReads.size > 0;
  }

  /** Fails the requests whose time is over, and repeats those that the network may have lost. */
  tick(): void {
    this.ticks++;
    this.fail(this.ticks, 'timed-out');
    for (const write of this.writes.values()) {
      if (write.term !== this.raft.state.term || this.ticks < write.sentTick + retryTicks) continue;
      if (this.raft.propose(write.proposal, write.ticket)) write.sentTick = this.ticks;
    }
  }

  /** Fails all requests. */
  close(code: StoreError['code']): void {
    this.fail(never, code);
  }

  /** Terms only grow along the log. So a proposal of an earlier term that was not applied by now will never be. */
  private findLostWrites(appliedTerm: number): boolean {
    if (appliedTerm === this.appliedTerm) return false;
    this.appliedTerm = appliedTerm;
    for (const write of this.writes.values()) if (write.term < appliedTerm) this.unsent.add(write);
    return this.unsent.size > 0;
  }

  private fail(tick: number, code: StoreError['code']): void {
    for (const write of this.writes.values()) {
      if (write.lastTick >= tick) break;
      this.end(write, new StoreError(code));
    }
    for (const reads of [this.newReads, this.batch?.reads]) {
      for (const read of reads ?? []) {
        if (read.lastTick >= tick) break;
        reads?.delete(read);
        read.answer.reject(new StoreError(code));
      }
    }
    if (this.batch?.reads.size === 0) this.batch = undefined;
  }

  private end(write: WaitingWrite, answer: Answer | StoreError): void {
    this.writes.delete(write.proposal.id);
    this.unsent.delete(write);
    this.freeRuns.push(write.ticket.run);
    if (answer instanceof StoreError) write.answer.reject(answer);
    else write.answer.resolve(answer);
  }

  private nextId(): string {
    return `${this.base}.${++this.count}`;
  }

  private lastTick(): number {
    return this.ticks + requestMs / tickMs;
  }
}
