import type { Entry, Message } from './messages.ts';
import { Progress } from './progress.ts';
import { isQuorum } from './quorum.ts';
import { become, type Leadership, type State, send } from './state.ts';

/* What a leader does by itself: it appends entries, sends heartbeats, and steps down when it is alone. */

/** A leader with so many entries that are not committed takes no more. */
const uncommittedEntriesMax = 20_000;

/** Takes over after an election was won. */
export function becomeLeader(state: State): void {
  become(state, 'leader', state.term, state.id);
  state.leadership = {
    followers: new Map(),
    round: 0,
    newReads: [],
    readRounds: [],
    lastProposals: new Map(),
    transfer: undefined,
  };
  trackFollowers(state, state.leadership);
  // Entries of earlier terms are committed only together with one of this term. So it makes one at once.
  appendEntry(state, {});
}

/** Keeps a Progress for each other member of the group. */
export function trackFollowers({ id, log }: State, { followers }: Leadership): void {
  const others = [...log.membership.voters, ...log.membership.learners].filter((other) => other !== id);
  for (const other of followers.keys()) if (!others.includes(other)) followers.delete(other);
  for (const other of others) if (!followers.has(other)) followers.set(other, new Progress(log.lastIndex + 1));
}

/** Adds an entry to the leader's own log. */
export function appendEntry({ log, term }: State, content: Pick<Entry, 'data' | 'membership'>): void {
  log.append({ index: log.lastIndex + 1, term, ...content });
}

/** Appends a proposal. Returns false if the leader takes none now. */
export function takeProposal(state: State, { transfer }: Leadership, data: unknown): boolean {
  if (transfer !== undefined || state.log.lastIndex - state.log.commitIndex >= uncommittedEntriesMax) return false;
  appendEntry(state, { data });
  return true;
}

/** Takes a follower's proposal at most once, even if the network repeats it. */
export function onPropose(state: State, leadership: Leadership, { data, run, number }: Message<'propose'>): void {
  if (number <= (leadership.lastProposals.get(run) ?? 0)) return;
  if (!takeProposal(state, leadership, data)) return;
  leadership.lastProposals.set(run, number);
}

/** One tick of a leader. If no quorum has answered for an election timeout, it steps down (check-quorum). */
export function tickLeader(state: State, leadership: Leadership): void {
  for (const progress of leadership.followers.values()) progress.tick();
  if (isQuorum(state.log.membership, (id) => isHeard(state, id))) sendHeartbeats(state, leadership);
  else become(state, 'follower', state.term);
}

/** True if this member leads, and has heard from the other one within the election timeout. */
export function isHeard({ id: own, leadership, settings }: State, id: string): boolean {
  if (leadership === undefined) return false;
  return (
    id === own || (leadership.followers.get(id)?.silentTicks ?? Number.POSITIVE_INFINITY) <= settings.electionTicks
  );
}

/** Tells the followers that the leader is alive, and which of the entries that they have are committed. */
export function sendHeartbeats(state: State, { followers, round }: Leadership): void {
  for (const [to, { matchIndex }] of followers)
    send(state, to, { type: 'heartbeat', commitIndex: Math.min(matchIndex, state.log.commitIndex), round });
}

/** True once the leader has committed an entry of its own term. Only then it knows all that is committed. */
export function hasCommittedInTerm({ log, term }: State): boolean {
  return log.termAt(log.commitIndex) === term;
}
