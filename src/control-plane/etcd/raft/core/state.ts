import type { Log } from './log.ts';
import type { Body, Message, Snapshot } from './messages.ts';
import type { Progress } from './progress.ts';

export interface Settings {
  readonly id: string;
  /** A follower that hears no leader for 1 to 2 times as many ticks starts an election. A tick is one heartbeat. */
  readonly electionTicks: number;
  /** A number in [0, 1). */
  readonly random: () => number;
  /** The result of all entries that `ready` has handed out to be applied. It must not change later. */
  readonly snapshotData: () => unknown;
  /** The most entries in one append. Default: 256. */
  readonly batchEntriesMax?: number | undefined;
}

/** A read that waits until the leader knows that it still leads. */
export interface WaitingRead {
  readonly from: string;
  readonly id: string;
}

/** What only a leader has. It lasts for one term. */
export interface Leadership {
  readonly followers: Map<string, Progress>;
  /** Counts the rounds of heartbeats that were sent for reads. */
  round: number;
  /** Reads for which no round has started yet. */
  newReads: WaitingRead[];
  readonly readRounds: { readonly round: number; readonly index: number; readonly reads: readonly WaitingRead[] }[];
  /** The number of the last proposal of each run. See Ticket. */
  readonly lastProposals: Map<number, number>;
  transfer: { readonly to: string; ticksLeft: number } | undefined;
}

/** All that one member knows. The other files of this folder are the rules by which it changes. */
export interface State {
  readonly settings: Settings;
  readonly id: string;
  readonly log: Log;
  term: number;
  votedFor: string | undefined;
  role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  leader: string | undefined;
  /** Ticks since it has heard the leader, given its vote or started an election. */
  quietTicks: number;
  /** After so many quiet ticks it starts an election. */
  timeoutTicks: number;
  /** The answers in its own election. */
  readonly votes: Map<string, boolean>;
  leadership: Leadership | undefined;
  /** A snapshot from the leader, until it is applied. */
  received: Snapshot | undefined;
  /** Messages that may leave at once. */
  outbox: Message[];
  /** Messages that may leave when everything that the member knows now is on its disk. */
  afterWrite: Message[];
  /** Reads that may be answered once their index is applied. */
  confirmedReads: { readonly id: string; readonly index: number }[];
}

/** Sends a message that promises nothing about the disk. */
export function send(state: State, to: string, body: Body, term = state.term): void {
  state.outbox.push({ from: state.id, to, term, ...body });
}

/** Sends a message that must still be true after a crash. */
export function sendAfterWrite(state: State, to: string, body: Body): void {
  state.afterWrite.push({ from: state.id, to, term: state.term, ...body });
}

/** Takes a role. A new term comes with a new vote. */
export function become(state: State, role: State['role'], term: number, leader?: string): void {
  if (term !== state.term) state.votedFor = undefined;
  state.term = term;
  state.role = role;
  state.leader = leader;
  state.leadership = undefined;
  state.votes.clear();
  state.quietTicks = 0;
  // Each member waits for a different time, so that one of them usually asks first and wins.
  const { electionTicks, random } = state.settings;
  state.timeoutTicks = electionTicks + Math.floor(random() * electionTicks);
}
