import { hasCommittedInTerm, sendHeartbeats } from './leader.ts';
import { reachedByQuorum } from './quorum.ts';
import { type Leadership, type State, send } from './state.ts';

/*
 * Reads that see every finished write, without an entry in the log (read index). A leader may have been replaced
 * without knowing it. So it notes its commit index, and then asks a quorum whether it still leads. The reader waits
 * until it has applied that index. Ongaro's dissertation: §6.4.
 */

/** Starts one round of heartbeats for all new reads, and answers the reads whose round a quorum has answered. */
export function serveReads(state: State, leadership: Leadership): void {
  const { followers, readRounds } = leadership;
  if (leadership.newReads.length > 0 && hasCommittedInTerm(state)) {
    readRounds.push({ round: ++leadership.round, index: state.log.commitIndex, reads: leadership.newReads });
    leadership.newReads = [];
    sendHeartbeats(state, leadership);
  }
  if (readRounds.length === 0) return;
  const answered = (id: string) => (id === state.id ? leadership.round : (followers.get(id)?.round ?? 0));
  const confirmedRound = reachedByQuorum(state.log.membership, answered);
  const count = readRounds.findLastIndex(({ round }) => round <= confirmedRound) + 1;
  for (const { index, reads } of readRounds.splice(0, count)) {
    for (const { from, id } of reads) {
      if (from === state.id) state.confirmedReads.push({ id, index });
      else send(state, from, { type: 'read-answer', id, index });
    }
  }
}
