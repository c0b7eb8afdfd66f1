import type { EntryItem, MessageItem } from '../graph/index.ts';
import type { MemberState } from '../health/index.ts';

/** The members of etcd, by name. Empty while there is one and the Raft view is closed. */
export interface GraphMembers {
  readonly type: 'members';
  readonly members: readonly MemberState[];
  /** How many control planes the user has asked for. */
  readonly wanted: number;
}

/** What the members do. Sent only while the Raft view is open, and when it has drawn the one before. */
export interface GraphRaft {
  readonly type: 'raft';
  /** The latest entries, oldest first. Undefined: they are as before. */
  readonly entries?: readonly EntryItem[];
  /** Some of the messages since the last time. */
  readonly messages: readonly MessageItem[];
}

/** The panel has drawn a GraphRaft, and can take the next. */
export interface GraphRaftDrawn {
  readonly type: 'raftDrawn';
}

/** The user has opened or closed the Raft view. */
export interface GraphWatchRaft {
  readonly type: 'watchRaft';
  readonly isOpen: boolean;
}

/** The user takes what the Raft view offers: one or three control planes, or the way back to a quorum. */
export interface GraphTakeOffer {
  readonly type: 'takeOffer';
  readonly what: 'one' | 'three' | 'repair';
}
