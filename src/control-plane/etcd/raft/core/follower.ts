import type { Message } from './messages.ts';
import { become, type State, send, sendAfterWrite } from './state.ts';

/* How a follower makes its log the same as the leader's. The Raft paper: §5.3 and §7. */

/** Takes entries only if it has the one before them. So logs that agree on an entry agree on all before it. */
export function onAppend(state: State, { from, previous, entries, commitIndex }: Message<'append'>): void {
  const { log } = state;
  follow(state, from);
  if (previous.index < log.commitIndex) return acknowledge(state, from, log.commitIndex);
  if (!log.has(previous)) {
    const index = log.lastPossibleMatch(previous);
    const hint = { index, term: log.termAt(index) ?? 0 };
    return send(state, from, { type: 'append-refusal', index: previous.index, hint });
  }
  for (const entry of entries) {
    if (log.has(entry)) continue; // a late or repeated append must not drop the entries after it
    if (entry.index <= log.lastIndex) log.dropFrom(entry.index);
    log.append(entry);
  }
  // Entries after these may be left from another leader.
  const matchIndex = previous.index + entries.length;
  log.commitTo(Math.min(commitIndex, matchIndex));
  acknowledge(state, from, matchIndex);
}

/** Replaces its log by the snapshot, unless the log has all that is in the snapshot. */
export function onSnapshot(state: State, { from, snapshot }: Message<'snapshot'>): void {
  const { log } = state;
  follow(state, from);
  if (log.has(snapshot)) log.commitTo(snapshot.index);
  else if (snapshot.index > log.commitIndex) {
    log.restartAt(snapshot);
    state.received = snapshot;
  }
  acknowledge(state, from, log.commitIndex);
}

/** Answers at once, even if its disk is slow. */
export function onHeartbeat(state: State, { from, commitIndex, round }: Message<'heartbeat'>): void {
  follow(state, from);
  state.log.commitTo(commitIndex);
  send(state, from, { type: 'heartbeat-answer', round });
}

function follow(state: State, leader: string): void {
  if (state.leader !== leader) become(state, 'follower', state.term, leader);
  state.quietTicks = 0;
}

function acknowledge(state: State, leader: string, index: number): void {
  sendAfterWrite(state, leader, { type: 'append-answer', index });
}
