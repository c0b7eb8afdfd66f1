import { StoreError } from '../store.ts';
import { isQuorum, type Membership, type MembershipChange } from './core/index.ts';
import { createFolder } from './files/folder.ts';
import type { Group } from './group.ts';
import { memberNames, newId } from './names.ts';
import type { Seat } from './seat.ts';

/* What an operator does with etcdctl member and move-leader. Run one of these at a time. */

/** A learner may need so long to get all keys. */
const catchUpMs = 60_000;

export const noContents = { revision: 1, items: [], leases: [] };

/** See Members.moveLeader. */
export async function moveLeader(group: Group, { id }: Seat): Promise<void> {
  let askedTerm = 0;
  await group.until(() => {
    const leader = group.leader();
    if (leader === undefined) return false;
    const { state } = leader.raft;
    if (state.id === id) return settledMembership(group) !== undefined;
    if (state.term === askedTerm) return false; // each try stops all writes for up to a second
    if (!leader.raft.transferLeadership(id)) throw new StoreError('refused', 'etcdserver: bad leader transferee');
    askedTerm = state.term;
    leader.wake();
    return false;
  });
}

/** See Members.add. It starts with nothing, and the leader sends it a snapshot. */
export async function addLearner(group: Group, wishedName?: string): Promise<Seat> {
  await group.until(() => settledMembership(group) !== undefined);
  await dismissStrangers(group);
  const name = wishedName ?? memberNames.find((free) => !group.seats.some((seat) => seat.name === free));
  if (name === undefined) throw new StoreError('refused', `this etcd has at most ${memberNames.length} members`);
  const id = newId(name, group.options.random);
  const nothing = { index: 0, term: 0, membership: { voters: [], learners: [] }, data: noContents };
  const seat = await group.join(await createFolder(group.diskOf(name), id, nothing));
  await change(group, { type: 'add-learner', id }, (membership) => includes(membership, id));
  return seat;
}

/** See Members.promote. */
export async function promote(group: Group, seat: Seat): Promise<void> {
  const { id } = seat;
  if (settledMembership(group)?.voters.includes(id))
    throw new StoreError('refused', 'etcdserver: can only promote a learner member');
  if (seat.working === undefined)
    throw new StoreError('refused', 'etcdserver: can only promote a learner member which is in sync with leader');
  await change(group, { type: 'promote', id }, ({ voters }) => voters.includes(id), catchUpMs);
}

/** See Members.remove. It refuses if the other members would have no quorum. etcd: --strict-reconfig-check. */
export async function remove(group: Group, id: string): Promise<void> {
  await group.until(() => settledMembership(group) !== undefined);
  const { state } = group.leader()?.raft ?? {};
  const others = (state?.log.membership.voters ?? []).filter((voter) => voter !== id);
  const healthy = group.seats.filter((seat) => others.includes(seat.id) && group.isReachable(seat));
  if (!isQuorum({ voters: others, learners: [] }, (voter) => healthy.some((seat) => seat.id === voter)))
    throw new StoreError('refused', 'etcdserver: re-configuration failed due to not enough started members');
  if (state?.id === id) await moveLeader(group, healthy[0] as Seat);
  await change(group, { type: 'remove', id }, (membership) => !includes(membership, id));
  await dismissStrangers(group);
}

/** The members that are not in the group: they were removed, or adding them has failed. */
export function strangers(group: Group): readonly Seat[] {
  const membership = settledMembership(group);
  return membership === undefined ? [] : group.seats.filter(({ id }) => !includes(membership, id));
}

/** Stops the strangers, and deletes their files. */
export async function dismissStrangers(group: Group): Promise<void> {
  for (const seat of strangers(group)) await group.dismiss(seat);
}

/** The group as its leader knows it, unless that may still change by itself. */
export function settledMembership(group: Group): Membership | undefined {
  const { log, term } = group.leader()?.raft.state ?? {};
  // A leader that was replaced without knowing it is behind, and may take a new member for a stranger.
  if (log === undefined || group.seats.some((seat) => commitIndexOf(seat) > log.commitIndex)) return undefined;
  return log.termAt(log.commitIndex) === term && log.membershipIndex <= log.commitIndex ? log.membership : undefined;
}

/** Proposes the change to each leader, until it is committed. */
function change(group: Group, wish: MembershipChange, isDone: (membership: Membership) => boolean, waitMs?: number) {
  return group.until(() => {
    const [membership, leader] = [settledMembership(group), group.leader()];
    if (membership === undefined || leader === undefined) return false;
    if (isDone(membership)) return true;
    const refusal = leader.raft.changeMembership(wish);
    if (refusal === 'not-found') throw new StoreError('refused', 'etcdserver: member not found');
    if (refusal === 'is-leader') throw new StoreError('leader-changed');
    if (refusal === undefined) leader.wake();
    return false;
  }, waitMs);
}

const commitIndexOf = ({ replica, last }: Seat) => (replica?.raft.state.log ?? last?.trace.status)?.commitIndex ?? 0;

const includes = ({ voters, learners }: Membership, id: string) => voters.includes(id) || learners.includes(id);
