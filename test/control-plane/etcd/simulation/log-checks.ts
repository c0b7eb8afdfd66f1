import type {
  Entry,
  Message,
  Position,
  Raft,
  Snapshot,
  Stored,
} from '../../../../src/control-plane/etcd/raft/core/index.ts';

/** A promise of Raft is broken. The message starts with the promise's name. */
class Violation extends Error {}

/** Throws a Violation unless it holds. */
export function check(holds: boolean, promise: string, detail: () => string): asserts holds {
  if (!holds) throw new Violation(`${promise}: ${detail()}`);
}

/** The state machine of the simulation. Its state is a hash of all entries so far. */
export const stateAfter = (state: number, { term, data }: Entry): number =>
  (Math.imul(state, 31) + term * 7919 + Number(data ?? 0)) | 0;

interface Committed {
  readonly entry: Entry;
  /** The term of the member that first knew it. */
  readonly inTerm: number;
  readonly state: number;
}

/** Watches all members of a group, as nobody in it can. The promises are those of the Raft paper, figure 3. */
export class LogChecks {
  private readonly leaders = new Map<number, string>();
  /** By `voter/term`. */
  private readonly votes = new Map<string, string>();
  /** By `index/term`: the entry, and the term of the one before it. */
  private readonly seen = new Map<string, string>();
  /** Entry 1 is at position 0. */
  private readonly committed: Committed[] = [];
  private readonly committedData = new Set<unknown>();
  /** By a read's id: how much was committed when it began. */
  private readonly reads = new Map<string, number>();
  private readonly diskOf: (id: string) => Stored;

  constructor(diskOf: (id: string) => Stored) {
    this.diskOf = diskOf;
  }

  get committedCount(): number {
    return this.committed.length;
  }

  isCommitted(data: unknown): boolean {
    return this.committedData.has(data);
  }

  /** Call it after each step of a member. */
  look({ state }: Raft): void {
    const { id, term, log } = state;
    if (state.role === 'leader' && this.leaders.get(term) !== id) {
      check(!this.leaders.has(term), 'election safety', () => `${id} and ${this.leaders.get(term)} lead term ${term}`);
      this.leaders.set(term, id);
      for (const { entry, inTerm } of this.committed.slice(log.start.index))
        check(inTerm >= term || log.has(entry), 'leader completeness', () => `${id} lacks entry ${entry.index}`);
    }
    for (const entry of log.between(this.committed.length, log.commitIndex)) this.commit(state, entry);
  }

  /** Two leaders are rare even if members vote twice, so the votes themselves are checked too. */
  sent(message: Message): void {
    if (message.type !== 'vote-answer' || !message.isGranted) return;
    const { from, to, term } = message;
    const first = this.votes.get(`${from}/${term}`) ?? to;
    check(first === to, 'election safety', () => `${from} votes for ${first} and ${to} in term ${term}`);
    this.votes.set(`${from}/${term}`, to);
  }

  /** Call it with the entries that a member writes. */
  written({ state }: Raft, entries: readonly Entry[]): void {
    for (const { index, term, data, membership } of entries) {
      const text = JSON.stringify([state.log.termAt(index - 1), data, membership]);
      const first = this.seen.get(`${index}/${term}`) ?? text;
      check(first === text, 'log matching', () => `entry ${index} of term ${term} is ${first} and ${text}`);
      this.seen.set(`${index}/${term}`, text);
    }
  }

  /** Call it with a member's state after each entry and snapshot that it applies. */
  applied(id: string, { index }: Entry | Snapshot, state: number): void {
    check(this.committed[index - 1]?.state === state, 'state machine safety', () => `${id} differs at entry ${index}`);
  }

  readBegins(id: string): void {
    this.reads.set(id, this.committed.length);
  }

  readEnds(id: string, index: number): void {
    const wanted = this.reads.get(id) as number;
    check(index >= wanted, 'fresh reads', () => `read ${id} waits for entry ${index}, but ${wanted} was committed`);
  }

  private commit({ term, log }: Raft['state'], entry: Entry): void {
    const { voters } = log.membership;
    const holders = voters.filter((voter) => holds(this.diskOf(voter), entry));
    check(2 * holders.length > voters.length, 'nothing lost', () => `entry ${entry.index} is only on ${holders}`);
    for (const other of voters.filter((voter) => !holders.includes(voter))) {
      const friends = voters.filter((voter) => !isNewer(lastOf(this.diskOf(voter)), lastOf(this.diskOf(other))));
      const canWin = 2 * friends.length > voters.length;
      check(!canWin, 'leader completeness', () => `${other} could be elected without entry ${entry.index}`);
    }
    check(!this.committedData.has(entry.data), 'at most once', () => `${entry.data} is committed twice`);
    if (entry.data !== undefined) this.committedData.add(entry.data);
    this.committed.push({ entry, inTerm: term, state: stateAfter(this.committed.at(-1)?.state ?? 0, entry) });
  }
}

const holds = ({ snapshot, entries }: Stored, { index, term }: Entry): boolean =>
  index <= snapshot.index || entries[index - snapshot.index - 1]?.term === term;

const lastOf = ({ snapshot, entries }: Stored): Position => entries.at(-1) ?? snapshot;

const isNewer = (a: Position, b: Position): boolean => (a.term - b.term || a.index - b.index) > 0;
