import type { Disposable } from '../../base/index.ts';
import type { Answer, Command, Contents, History, KeyRange, LeaseId, LeaseStatus } from './commands.ts';
import type { Store } from './store.ts';

/** All that one member of etcd can do. The API server needs only the Store; etcd's own protocol needs the rest. */
export interface Etcd extends Store {
  /**
   * Resolves when the change is durable. A read sees every write that was answered before it. With `isLocal`, it is
   * answered from what this member has, also without a quorum. etcd: serializable.
   */
  execute<C extends Command>(command: C, options?: { readonly isLocal?: boolean }): Promise<Answer<C>>;
  /**
   * The next changes in a range from a revision on: about 1,000 events or 1 MiB at most, and perhaps none. A watcher
   * that is far behind pulls them at its own speed. Throws StoreError compacted.
   */
  history(range: KeyRange, startRevision: number): History;
  /** Lets the lease's time begin again. Returns its time to live in seconds, or undefined if there is no such lease. */
  keepAlive(id: LeaseId): Promise<number | undefined>;
  lease(id: LeaseId): Promise<LeaseStatus | undefined>;
  leases(): Promise<readonly LeaseId[]>;
  /** True while the alarm NOSPACE is raised. */
  isFull(): boolean;
  /** What this member has now. */
  contents(): Contents;
}

export interface MemberStatus {
  readonly role: 'Leader' | 'Follower' | 'PreCandidate' | 'Candidate' | 'Learner';
  readonly term: number;
  /** Names of members. Undefined: none is known, or it has not voted in this term. */
  readonly leader: string | undefined;
  readonly votedFor: string | undefined;
  /** Who has voted for it, while it is a candidate. */
  readonly votes: readonly string[];
  /** Indexes in the Raft log: the last one on its disk, the last that is safe on a quorum, the last in its keys. */
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** True if it runs, and it and a leader with a quorum hear each other. */
  readonly isReachable: boolean;
  /** Why it has stopped by itself, as when its disk fails. Absent again once it has started. */
  readonly failure?: string;
}

/** What is wrong with a member, on purpose. */
export interface MemberTrouble {
  /** Stopped: it has lost its memory, as after kill -9. Paused: it stands still, as after SIGSTOP. */
  readonly state?: 'Stopped' | 'Paused';
  readonly diskDelayMs?: number;
  /** The links to other members, in both directions. Without a peer: to all of them. A loss of 100 is a cut. */
  readonly links?: readonly { readonly peer?: string; readonly delayMs?: number; readonly lossPercent?: number }[];
}

export interface Member {
  readonly id: bigint;
  /** etcd-1, etcd-2, … */
  readonly name: string;
  /** The same object while the member stops and starts. A stop closes its watches, and refuses requests. */
  readonly etcd: Etcd;
  status(): MemberStatus;
  /** Undefined: it runs. */
  state(): MemberTrouble['state'];
}

/** An entry of the Raft log, for people who look. */
export interface EntryView {
  readonly index: number;
  readonly term: number;
  /** Undefined: the entry is Raft's own, like the first one of a new leader. */
  readonly command: Command | undefined;
  /** The members that have it on disk. */
  readonly holders: readonly string[];
  readonly isCommitted: boolean;
}

/** A message between members, for people who look. */
export interface MessageView {
  readonly from: string;
  readonly to: string;
  /** Like append, heartbeat or vote, or the answer to one. */
  readonly type: string;
  readonly term: number;
  readonly delayMs: number;
  readonly isLost: boolean;
}

/** The members of one etcd, all in this process. */
export interface Members {
  list(): readonly Member[];
  /** Replaces the member's trouble. Resolves when it has stopped or started. */
  setTrouble(name: string, trouble: MemberTrouble): Promise<void>;
  /** Resolves when the member leads. This and the next three throw StoreError: refused, no-leader or timed-out. */
  moveLeader(name: string): Promise<void>;
  /** Starts a new member as a learner, with the first free name. */
  add(): Promise<Member>;
  /** Waits until a learner has caught up, and makes it a voter. */
  promote(name: string): Promise<void>;
  /** Takes a member out of the group and deletes its files. A leader hands over first. */
  remove(name: string): Promise<void>;
  /** The latest entries, oldest first. Entries that members disagree about have the same index. */
  entries(countMax: number): readonly EntryView[];
  /** Calls back when a status or an entry has changed, and with each message. It costs nothing without a listener. */
  observe(listener: (message?: MessageView) => void): Disposable;
  close(): Promise<void>;
}
