/* What the members of a Raft group keep on disk, and what they say to each other. etcd-io/raft: raftpb. */

/** Who belongs to the group. A learner gets the log, but does not count for any quorum. */
export interface Membership {
  readonly voters: readonly string[];
  readonly learners: readonly string[];
}

/** A place in the log. Two logs with the same index and term are the same up to there. */
export interface Position {
  readonly index: number;
  readonly term: number;
}

/** An entry without data and membership is the first one of a new leader. */
export interface Entry extends Position {
  /** Raft never looks into it. */
  readonly data?: unknown;
  /** The group from this entry on. */
  readonly membership?: Membership;
}

/** The result of all entries up to a position. It replaces them. */
export interface Snapshot extends Position {
  readonly membership: Membership;
  readonly data: unknown;
}

/** What a member must remember after a crash, besides its log. */
export interface HardState {
  readonly term: number;
  readonly votedFor: string | undefined;
  /** It may be behind after a crash. The leader tells it again. */
  readonly commitIndex: number;
}

/**
 * By this, a leader knows a proposal that comes twice. A run is a series of one member's proposals with growing numbers.
 * The leader takes a proposal only if it has taken none of its run with the same or a higher number.
 */
export interface Ticket {
  readonly run: number;
  readonly number: number;
}

export type Body =
  /** "Would you vote for me?" Nobody changes its term for this question. */
  | { readonly type: 'pre-vote'; readonly last: Position }
  | { readonly type: 'pre-vote-answer'; readonly isGranted: boolean }
  /** isTransfer: the leader itself has asked for this election. */
  | { readonly type: 'vote'; readonly last: Position; readonly isTransfer: boolean }
  | { readonly type: 'vote-answer'; readonly isGranted: boolean }
  /** "Put these entries after `previous`." */
  | {
      readonly type: 'append';
      readonly previous: Position;
      readonly entries: readonly Entry[];
      readonly commitIndex: number;
    }
  /** "My disk has your log up to this index." */
  | { readonly type: 'append-answer'; readonly index: number }
  /** "I don't have your entry at this index. Try the hint." */
  | { readonly type: 'append-refusal'; readonly index: number; readonly hint: Position }
  | { readonly type: 'snapshot'; readonly snapshot: Snapshot }
  /** The answer repeats the round. So the leader knows that the answer is newer than a read. */
  | { readonly type: 'heartbeat'; readonly commitIndex: number; readonly round: number }
  | { readonly type: 'heartbeat-answer'; readonly round: number }
  /** A follower passes a proposal on. */
  | ({ readonly type: 'propose'; readonly data: unknown } & Ticket)
  /** "Up to which index must I apply before I may read?" */
  | { readonly type: 'read'; readonly id: string }
  | { readonly type: 'read-answer'; readonly id: string; readonly index: number }
  /** "Start an election now: I want you to follow me as the leader." */
  | { readonly type: 'timeout-now' };

/** The network may lose, delay, reorder and repeat messages. */
export type Message<Type extends Body['type'] = Body['type']> = Extract<Body, { readonly type: Type }> & {
  readonly from: string;
  readonly to: string;
  readonly term: number;
};
