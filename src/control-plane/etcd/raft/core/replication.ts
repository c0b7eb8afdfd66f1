import type { Message } from './messages.ts';
import type { Progress } from './progress.ts';
import { reachedByQuorum } from './quorum.ts';
import { type Leadership, type State, send } from './state.ts';

/* How the leader copies its log to the followers, and when an entry is committed. The Raft paper: §5.3 and §5.4.2. */

const batchEntriesMax = 256;

/** Sends each follower what it does not know yet. Entries that were proposed since the last call travel together. */
export function replicate(state: State, { followers }: Leadership): void {
  const { log } = state;
  for (const [to, progress] of followers) {
    const hasNews = () => progress.nextIndex <= log.lastIndex || progress.sentCommitIndex < log.commitIndex;
    while (!progress.isPaused && hasNews())
      if (!sendAppend(state, to, progress, state.settings.batchEntriesMax ?? batchEntriesMax)) break;
  }
}

/** Commits what a quorum has on disk. The leader's own disk counts like any other. */
export function commit({ id: own, log, term }: State, { followers }: Leadership): void {
  const onDisk = (id: string) => (id === own ? log.stableIndex : (followers.get(id)?.matchIndex ?? 0));
  const index = reachedByQuorum(log.membership, onDisk);
  // An entry of an earlier term can still be replaced, even if a quorum has it. The Raft paper: figure 8.
  if (log.termAt(index) === term) log.commitTo(index);
}

/** Goes back in the log. The hint lets it skip a whole term at once. */
export function onAppendRefusal(state: State, progress: Progress, { index, hint }: Message<'append-refusal'>): void {
  progress.refused(index, state.log.lastPossibleMatch(hint));
}

/** If the follower is behind, an append may have been lost. The answer to an empty one shows where it is. */
export function onHeartbeatAnswer(state: State, progress: Progress, message: Message<'heartbeat-answer'>): void {
  progress.round = Math.max(progress.round, message.round);
  const isBehind = progress.matchIndex < state.log.lastIndex;
  if (isBehind && progress.mode !== 'snapshot') sendAppend(state, message.from, progress, 0);
}

/** Returns false if the follower needs a snapshot instead. */
function sendAppend(state: State, to: string, progress: Progress, countMax: number): boolean {
  const { log } = state;
  const index = progress.nextIndex - 1;
  const term = log.termAt(index);
  if (term === undefined) {
    sendSnapshot(state, to, progress);
    return false;
  }
  const entries = log.between(index, index + countMax);
  send(state, to, { type: 'append', previous: { index, term }, entries, commitIndex: log.commitIndex });
  progress.sentEntries(entries.length);
  progress.sentCommitIndex = log.commitIndex;
  return true;
}

function sendSnapshot(state: State, to: string, progress: Progress): void {
  const { log, settings } = state;
  if (progress.silentTicks > 1 || state.received !== undefined) return; // a snapshot is too costly to send into silence
  send(state, to, { type: 'snapshot', snapshot: { ...log.describe(log.appliedIndex), data: settings.snapshotData() } });
  progress.sentSnapshot(log.appliedIndex, settings.electionTicks);
}
