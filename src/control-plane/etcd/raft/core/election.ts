import { becomeLeader } from './leader.ts';
import type { Message, Position } from './messages.ts';
import { isQuorum } from './quorum.ts';
import { become, type State, send, sendAfterWrite } from './state.ts';

/*
 * How a leader is chosen. A member that hears no leader first asks whether it could win (pre-vote). Only then it starts
 * a new term and asks for votes. So a member that was cut off comes back without disturbing the others.
 * The Raft paper: §5.2 and §5.4.1.
 */

/** One tick of a member that does not lead. */
export function tickElection(state: State): void {
  if (++state.quietTicks >= state.timeoutTicks) startPreVote(state);
}

/** Asks the voters whether they would vote for this member in the next term. */
export function startPreVote(state: State): void {
  become(state, 'follower', state.term);
  const { voters } = state.log.membership;
  if (!voters.includes(state.id)) return;
  state.role = 'pre-candidate';
  for (const to of voters)
    if (to !== state.id) send(state, to, { type: 'pre-vote', last: state.log.last }, state.term + 1);
  countVote(state, state.id, true);
}

/** Starts a new term and asks for votes. Its own vote counts like the others: once it is on disk. */
export function startElection(state: State, isTransfer: boolean): void {
  become(state, 'candidate', state.term + 1);
  state.votedFor = state.id;
  for (const to of state.log.membership.voters) {
    if (to === state.id) sendAfterWrite(state, to, { type: 'vote-answer', isGranted: true });
    else sendAfterWrite(state, to, { type: 'vote', last: state.log.last, isTransfer });
  }
}

/** True if the member has a leader that works. Then it helps nobody to replace it. */
export function hearsLeader(state: State): boolean {
  return state.leader !== undefined && state.quietTicks < state.settings.electionTicks;
}

/** Says whether it would vote. This changes nothing. */
export function onPreVote(state: State, { from, term, last }: Message<'pre-vote'>): void {
  const isGranted = term > state.term && isUpToDate(last, state.log.last);
  send(state, from, { type: 'pre-vote-answer', isGranted }, isGranted ? term : state.term);
}

/** A member has one vote in each term. */
export function onVote(state: State, { from, last }: Message<'vote'>): void {
  const isFree = state.votedFor === undefined || state.votedFor === from;
  const isGranted = isFree && isUpToDate(last, state.log.last);
  if (isGranted) {
    state.votedFor = from;
    state.quietTicks = 0;
  }
  sendAfterWrite(state, from, { type: 'vote-answer', isGranted });
}

/** Counts an answer, if it belongs to the question that the member asks now. */
export function onVoteAnswer(state: State, message: Message<'pre-vote-answer' | 'vote-answer'>): void {
  const isCurrent =
    message.type === 'vote-answer'
      ? state.role === 'candidate'
      : state.role === 'pre-candidate' && message.term === state.term + (message.isGranted ? 1 : 0);
  if (isCurrent) countVote(state, message.from, message.isGranted);
}

function countVote(state: State, from: string, isGranted: boolean): void {
  const { votes, log } = state;
  votes.set(from, isGranted);
  if (isQuorum(log.membership, (id) => votes.get(id) === false)) become(state, 'follower', state.term);
  if (!isQuorum(log.membership, (id) => votes.get(id) === true)) return;
  if (state.role === 'pre-candidate') startElection(state, false);
  else becomeLeader(state);
}

/**
 * A vote goes only to a candidate whose log is at least as new as the voter's. A committed entry is on a quorum, and a
 * winner needs a quorum. So every leader has every committed entry.
 */
function isUpToDate(candidate: Position, own: Position): boolean {
  return candidate.term > own.term || (candidate.term === own.term && candidate.index >= own.index);
}
