import { createDeferred, type Deferred } from '../../base/index.ts';
import type { Answer, Command } from '../commands.ts';
import { StoreError } from '../store.ts';
import type { Raft, Ready } from './core/index.ts';
import { requestMs, tickMs } from './options.ts';
import { Proposal } from './proposal.ts';

/** So many writes, and so many reads, may wait on one member. */
const waitingMax = 20_000;
/** A read without an answer is asked again after so many ticks. etcd: readIndexRetryTime. */
const readRetryTicks = 5;

interface Waiting<T> {
  readonly answer: Deferred<T>;
  readonly lastTick: number;
}

interface WaitingWrite extends Waiting<Answer> {
  readonly proposal: Proposal;
  /** The term in which it was proposed. Infinity: it must not be proposed again. */
  term: number;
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
  /** Makes ids differ from those of other members and other starts. */
  private readonly prefix: string;
  private count = 0;
  private ticks = 0;
  private appliedTerm = 0;
  /** By the id of their proposal, oldest first. */
  private readonly writes = new Map<string, WaitingWrite>();
  private readonly unsent = new Set<WaitingWrite>();
  private newReads = new Set<Waiting<void>>();
  private batch: ReadBatch | undefined;

  constructor(raft: Raft, prefix: string) {
    this.raft = raft;
    this.prefix = prefix;
  }

  /** Resolves when this member has applied the command. */
  write(command: Command): Promise<Answer> {
    if (this.writes.size >= waitingMax) return Promise.reject(new StoreError('too-many-requests'));
    const proposal = new Proposal(this.nextId(), command);
    const write = {
      answer: createDeferred<Answer>(),
      lastTick: this.lastTick(),
      proposal,
      term: Number.POSITIVE_INFINITY,
    };
    this.writes.set(proposal.id, write);
    this.unsent.add(write);
    return write.answer.promise;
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
    const { term, leader } = this.raft.state;
    if (leader === undefined) return;
    for (const write of this.unsent) {
      if (!this.raft.propose(write.proposal)) break;
      write.term = term;
      this.unsent.delete(write);
    }
    if (this.batch === undefined && this.newReads.size > 0) {
      this.batch = { id: this.nextId(), reads: this.newReads, asked: undefined, index: undefined };
      this.newReads = new Set();
    }
    const { batch, ticks } = this;
    if (batch === undefined || batch.index !== undefined) return;
    if (batch.asked?.term === term && ticks < batch.asked.tick + readRetryTicks) return;
    batch.asked = { term, tick: ticks };
    this.raft.read(batch.id);
  }

  /** Answers the write, if it waits here. */
  applied({ id }: Proposal, answer: Answer | StoreError): void {
    const write = this.writes.get(id);
    this.writes.delete(id);
    if (answer instanceof StoreError) write?.answer.reject(answer);
    else write?.answer.resolve(answer);
  }

  /** Call it when the snapshot and the entries of a Ready are applied. Returns true if there is more to send. */
  follow({ snapshot, committed, reads }: Ready): boolean {
    // Nobody can tell which proposals are in a snapshot.
    if (snapshot !== undefined)
      for (const write of this.writes.values()) if (write.term <= snapshot.term) write.term = Number.POSITIVE_INFINITY;
    const isLost = this.findLostWrites(committed.at(-1)?.term ?? this.appliedTerm);
    const { batch } = this;
    if (batch === undefined) return isLost;
    batch.index ??= reads.find(({ id }) => id === batch.id)?.index;
    if (batch.index === undefined || batch.index > this.raft.state.log.appliedIndex) return isLost;
    this.batch = undefined;
    for (const { answer } of batch.reads) answer.resolve();
    return isLost || this.newReads.size > 0;
  }

  /** Fails the requests whose time is over. */
  tick(): void {
    this.ticks++;
    this.fail(this.ticks, 'timed-out');
  }

  /** Fails all requests. */
  close(code: StoreError['code']): void {
    this.fail(Number.POSITIVE_INFINITY, code);
  }

  /** Terms only grow along the log. So a proposal of an earlier term that was not applied by now will never be. */
  private findLostWrites(appliedTerm: number): boolean {
    if (appliedTerm === this.appliedTerm) return false;
    this.appliedTerm = appliedTerm;
    for (const write of this.writes.values()) if (write.term < appliedTerm) this.unsent.add(write);
    return this.unsent.size > 0;
  }

  private fail(tick: number, code: StoreError['code']): void {
    for (const [id, write] of this.writes) {
      if (write.lastTick >= tick) break;
      this.writes.delete(id);
      this.unsent.delete(write);
      write.answer.reject(new StoreError(code));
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

  private nextId(): string {
    return `${this.prefix}.${++this.count}`;
  }

  private lastTick(): number {
    return this.ticks + requestMs / tickMs;
  }
}
