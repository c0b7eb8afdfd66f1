import type { Clock, Disk, Random } from '../../../platform/index.ts';
import type { Contents, ReviveValue } from '../commands.ts';
import type { Message, Raft, Ready } from './core/index.ts';

/** etcd: --heartbeat-interval. */
export const tickMs = 100;
/** etcd: --election-timeout, which is one second. */
export const electionTicks = 10;
/** A request waits at least so long for a quorum. etcd: five seconds and two election timeouts. */
export const requestMs = 7000;

export interface MembersOptions {
  /** How many members a new etcd has. One that exists has as many as its files say. */
  readonly count: 1 | 3 | 5;
  /** Each member has a folder with its name here. Default: files in memory, which last until `close`. */
  readonly disk?: Disk;
  /** For heartbeats, elections, the time of requests and troubles. It should run at the machine's speed. */
  readonly clock: Clock;
  /** Leases end by this clock. Default: `clock`. */
  readonly leaseClock?: Clock;
  readonly random: Random;
  /** Default: values are only bytes. */
  readonly revive?: ReviveValue;
  /** What a new etcd starts with. If opening is interrupted by a crash, the next one needs them again. */
  readonly contents?: Contents;
  /** True if this etcd is known to exist. If its folders are empty, it is damaged. */
  readonly hadData?: boolean;
  /** Default: as for the store on disk. */
  readonly quotaBytes?: number;
  /** Called for each write that the quota refuses. */
  readonly onFull?: () => void;
  /** Called when a member has stopped by itself, as when its disk fails. setTrouble starts it again. */
  readonly onFailure?: (name: string, cause: string) => void;
  /**
   * If given, and the whole folders are a quorum, a member with damaged files is replaced by a new one. Called with a
   * description. Otherwise opening fails with StoreError corrupt.
   */
  readonly onSalvage?: (report: string) => void;
  /** Called with a description if files are damaged where they held no data. */
  readonly onFlaw?: (report: string) => void;
  readonly testing?: Testing;
}

/** What a simulation can decide and see. */
export interface Testing {
  /**
   * Replaces `disk`. Asked at each start. Give a new object only after a power failure: the member then does not wait
   * for its last calls on the old one.
   */
  readonly diskOf?: (name: string) => Disk;
  /** Replaces `clock` and `leaseClock` for one member. */
  readonly clockOf?: (name: string) => Clock;
  /** The delay of each copy of a message that arrives: none if it is lost. Not asked before openMembers has resolved. */
  readonly delaysMsOf?: (from: string, to: string, message: Message) => readonly number[];
  /** Called before a member does what its Raft says. */
  readonly onReady?: (name: string, raft: Raft, ready: Ready) => void;
  /** A snapshot is saved when the log is longer than the last snapshot and longer than this. Default: 4 MiB. */
  readonly logBytesMin?: number;
  /** So many applied entries stay in memory for slow followers. Default: 5,000. */
  readonly keptEntries?: number;
  readonly batchEntriesMax?: number;
}
