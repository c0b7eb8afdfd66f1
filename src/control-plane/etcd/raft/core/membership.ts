import { appendEntry, hasCommittedInTerm, trackFollowers } from './leader.ts';
import type { Membership } from './messages.ts';
import type { Leadership, State } from './state.ts';

/*
 * How the group grows and shrinks: by one member at a time. Then any quorum of the old group shares a member with any
 * quorum of the new one, so there can't be two leaders. A member uses a membership as soon as it is in its log.
 * Ongaro's dissertation: §4.1 and §4.2.1.
 */

/** A new member starts as a learner, so that the quorum does not wait while it catches up. */
export interface MembershipChange {
  readonly type: 'add-learner' | 'promote' | 'remove';
  readonly id: string;
}

/** busy: try again soon. behind: the learner has not caught up. A leader must hand over before it is removed. */
export type MembershipRefusal = 'not-leader' | 'busy' | 'exists' | 'not-found' | 'not-learner' | 'behind' | 'is-leader';

/** Appends the change to the leader's log, or says why not. */
export function changeMembership(
  state: State,
  leadership: Leadership,
  change: MembershipChange,
): MembershipRefusal | undefined {
  const { log } = state;
  // An earlier leader may have begun a change that this one does not know. An entry of this term rules that out.
  if (log.membershipIndex > log.commitIndex || !hasCommittedInTerm(state)) return 'busy';
  if (leadership.transfer !== undefined) return 'busy';
  const membership = changed(state, leadership, change);
  if (typeof membership === 'string') return membership;
  appendEntry(state, { membership });
  trackFollowers(state, leadership);
  return undefined;
}

function changed(
  state: State,
  { followers }: Leadership,
  { type, id }: MembershipChange,
): Membership | MembershipRefusal {
  const { voters, learners } = state.log.membership;
  const without = (ids: readonly string[]) => ids.filter((other) => other !== id);
  const isMember = voters.includes(id) || learners.includes(id);
  if (type === 'add-learner') return isMember ? 'exists' : { voters, learners: [...learners, id] };
  if (!isMember) return 'not-found';
  if (type === 'remove')
    return id === state.id ? 'is-leader' : { voters: without(voters), learners: without(learners) };
  if (!learners.includes(id)) return 'not-learner';
  if ((followers.get(id)?.matchIndex ?? 0) < state.log.membershipIndex) return 'behind';
  return { voters: [...voters, id], learners: without(learners) };
}
