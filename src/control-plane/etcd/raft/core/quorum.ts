import type { Membership } from './messages.ts';

/* A quorum is more than half of the voters. Any two quorums share a member: all of Raft's safety rests on this. */

const quorumSize = ({ voters }: Membership): number => Math.floor(voters.length / 2) + 1;

/** True if something holds for a quorum. */
export function isQuorum(membership: Membership, holdsFor: (id: string) => boolean): boolean {
  return membership.voters.filter(holdsFor).length >= quorumSize(membership);
}

/** The highest number that a quorum has reached. For 9, 7 and 4 it is 7. */
export function reachedByQuorum(membership: Membership, reachedBy: (id: string) => number): number {
  return membership.voters.map(reachedBy).sort((a, b) => b - a)[quorumSize(membership) - 1] ?? 0;
}
