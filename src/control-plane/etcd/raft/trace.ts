import type { MemberStatus } from '../members.ts';
import type { Position, Raft } from './core/index.ts';
import { nameOf } from './names.ts';

/** What people may see of one member. It is small, so it can stay when the member stops. */
export interface Trace {
  readonly status: Omit<MemberStatus, 'isReachable'>;
  /** The entries on its disk that it has not applied. */
  readonly tail: readonly Position[];
}

const roles = {
  follower: 'Follower',
  'pre-candidate': 'PreCandidate',
  candidate: 'Candidate',
  leader: 'Leader',
} as const;

/** How a running member is now. */
export function statusOf({ state }: Raft): Trace['status'] {
  const { id, term, leader, votedFor, votes, log } = state;
  return {
    role: log.membership.voters.includes(id) ? roles[state.role] : 'Learner',
    term,
    leader: leader && nameOf(leader),
    votedFor: votedFor && nameOf(votedFor),
    votes: [...votes].flatMap(([voter, isGranted]) => (isGranted ? [nameOf(voter)] : [])),
    lastIndex: log.stableIndex,
    commitIndex: log.commitIndex,
    appliedIndex: log.appliedIndex,
  };
}

/** What stays of a member that stops now. It leads nobody and follows nobody. */
export function traceOf(raft: Raft): Trace {
  const status = statusOf(raft);
  const { log } = raft.state;
  return {
    status: { ...status, role: status.role === 'Learner' ? 'Learner' : 'Follower', leader: undefined, votes: [] },
    tail: log.between(log.appliedIndex, log.stableIndex).map(({ index, term }) => ({ index, term })),
  };
}
