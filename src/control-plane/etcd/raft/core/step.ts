import { hearsLeader, onPreVote, onVote, onVoteAnswer, startElection } from './election.ts';
import { onAppend, onHeartbeat, onSnapshot } from './follower.ts';
import { onPropose } from './leader.ts';
import type { Message } from './messages.ts';
import { onAppendRefusal, onHeartbeatAnswer } from './replication.ts';
import { become, type Leadership, type State, send } from './state.ts';
import { continueTransfer } from './transfer.ts';

/** Takes one message. Its term is looked at first: a newer term makes every member a follower, an older one is over. */
export function step(state: State, message: Message): void {
  const wantsToLead = message.type === 'pre-vote' || (message.type === 'vote' && !message.isTransfer);
  if (wantsToLead && hearsLeader(state)) return;
  // These two speak of a term that has not begun.
  if (message.type === 'pre-vote') return onPreVote(state, message);
  if (message.type === 'pre-vote-answer' && message.isGranted) return onVoteAnswer(state, message);

  if (message.term > state.term) become(state, 'follower', message.term);
  if (message.term === state.term) return stepInTerm(state, message);
  // The answer carries the newer term, so that the old leader steps down.
  if (message.type === 'heartbeat') send(state, message.from, { type: 'heartbeat-answer', round: 0 });
}

function stepInTerm(state: State, message: Message): void {
  switch (message.type) {
    case 'vote':
      return onVote(state, message);
    case 'pre-vote-answer':
    case 'vote-answer':
      return onVoteAnswer(state, message);
    case 'append':
      return onAppend(state, message);
    case 'snapshot':
      return onSnapshot(state, message);
    case 'heartbeat':
      return onHeartbeat(state, message);
    case 'read-answer':
      state.confirmedReads.push({ id: message.id, index: message.index });
      return;
    case 'timeout-now':
      if (state.log.membership.voters.includes(state.id)) startElection(state, true);
      return;
    default:
      if (state.leadership !== undefined) stepLeader(state, state.leadership, message);
  }
}

function stepLeader(state: State, leadership: Leadership, message: Message): void {
  const progress = leadership.followers.get(message.from);
  if (progress === undefined) return; // it was removed from the group
  progress.silentTicks = 0;
  switch (message.type) {
    case 'append-answer':
      progress.accepted(message.index);
      return continueTransfer(state, leadership, message.from);
    case 'append-refusal':
      return onAppendRefusal(state, progress, message);
    case 'heartbeat-answer':
      onHeartbeatAnswer(state, progress, message);
      return continueTransfer(state, leadership, message.from);
    case 'propose':
      return onPropose(state, leadership, message);
    case 'read':
      leadership.newReads.push({ from: message.from, id: message.id });
  }
}
