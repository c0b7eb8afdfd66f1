import {
  type Entry,
  type HardState,
  type Message,
  Raft,
  type Snapshot,
} from '../../../../src/control-plane/etcd/raft/core/index.ts';

interface Files {
  hardState: HardState;
  snapshot: Snapshot;
  entries: readonly Entry[];
}

/** A member of a Group. Its state machine is the list of all data that it has applied. */
class Node {
  raft!: Raft;
  applied: unknown[] = [];
  readonly reads: string[] = [];
  /** While true, no write ends. */
  isDiskStuck = false;
  private finishWrite: (() => void) | undefined;
  private readonly id: string;
  private readonly files: Files;

  constructor(id: string, snapshot: Snapshot) {
    this.id = id;
    this.files = { hardState: { term: 0, votedFor: undefined, commitIndex: 0 }, snapshot, entries: [] };
    this.restart();
  }

  /** The terms of its entries, like "1 1 2". */
  get terms(): string {
    const { log } = this.raft.state;
    return log
      .between(0, log.lastIndex)
      .map(({ term }) => term)
      .join(' ');
  }

  /** Loses all that is not on disk. */
  restart(): void {
    this.finishWrite = undefined;
    this.applied = [...(this.files.snapshot.data as unknown[])];
    // a waits 10 ticks, b 11, and so on
    const random = () => (this.id.charCodeAt(0) - 97) / 10 + 0.01;
    const snapshotData = () => [...this.applied];
    this.raft = new Raft({ id: this.id, electionTicks: 10, random, snapshotData, batchEntriesMax: 1 }, this.files);
  }

  /** Does what `ready` says, and returns the messages. */
  work(): readonly Message[] {
    if (!this.isDiskStuck) this.finishWrite?.();
    const { messages, write, snapshot, committed, reads } = this.raft.ready();
    if (snapshot !== undefined) this.applied = [...(snapshot.data as unknown[])];
    for (const { data } of committed) if (data !== undefined) this.applied.push(data);
    this.reads.push(...reads.map(({ id, index }) => `${id}@${index}`));
    if (write === undefined) return messages;
    this.finishWrite = () => {
      const { files } = this;
      const kept = files.entries.filter(({ index }) => index < (write.entries[0]?.index ?? Number.POSITIVE_INFINITY));
      files.entries = [...(write.snapshot === undefined ? kept : []), ...write.entries];
      files.snapshot = write.snapshot ?? files.snapshot;
      files.hardState = write.hardState;
      this.finishWrite = undefined;
      this.raft.advance();
    };
    return [...messages, ...this.work()];
  }
}

/** Raft members named by one letter each, with a network that the test controls. */
export class Group {
  /** Decides which messages arrive. */
  passes: (message: Message) => boolean = () => true;
  /** Every message that was sent. */
  readonly sent: Message[] = [];
  private readonly nodes = new Map<string, Node>();

  constructor(voters: string, others = '') {
    const start = (ids: string) => ({ index: 0, term: 0, membership: { voters: [...ids], learners: [] }, data: [] });
    for (const id of voters + others) this.nodes.set(id, new Node(id, start(voters)));
  }

  node(id: string): Node {
    return this.nodes.get(id) as Node;
  }

  /** Like "a:leader@1 b:follower@1". */
  get roles(): string {
    return [...this.nodes].map(([id, { raft }]) => `${id}:${raft.state.role}@${raft.state.term}`).join(' ');
  }

  /** Only members in the same part hear each other. */
  split(...parts: string[]): void {
    this.passes = ({ from, to }) => parts.some((part) => part.includes(from) && part.includes(to));
  }

  /** Lets a member do something, and delivers messages until all is quiet. */
  act<T>(id: string, action: (raft: Raft) => T): T {
    const result = action(this.node(id).raft);
    this.settle();
    return result;
  }

  settle(): void {
    for (;;) {
      const messages = [...this.nodes.values()].flatMap((node) => node.work());
      if (messages.length === 0) return;
      this.sent.push(...messages);
      for (const message of messages) if (this.passes(message)) this.node(message.to).raft.step(message);
    }
  }

  tick(count: number, ids: Iterable<string> = [...this.nodes.keys()]): void {
    for (let tick = 0; tick < count; tick++) for (const id of ids) this.act(id, (raft) => raft.tick());
  }
}
