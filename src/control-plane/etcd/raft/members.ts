import { createMutex, DisposableStore } from '../../../base/index.ts';
import type { Member, Members } from '../members.ts';
import { StoreError } from '../store.ts';
import { Group } from './group.ts';
import { memberEtcd } from './member-etcd.ts';
import { numberOf } from './names.ts';
import type { MembersOptions } from './timeouts-and-options.ts';
import { addLearner, dismissStrangers, moveLeader, promote, remove, strangers } from './reconfigure.ts';
import type { Seat } from './seat.ts';
import { startGroup } from './start.ts';
import { viewEntries, viewMember } from './views.ts';

/**
 * Opens an etcd whose members agree by Raft. Resolves when it has a leader and all members have all data. No time has to
 * pass for that. Throws StoreError corrupt if files are damaged, and DiskError if the disk fails.
 */
export async function openMembers({ contents, ...options }: MembersOptions): Promise<Members> {
  const group = new Group(options);
  try {
    await startGroup(group, contents);
  } catch (error) {
    await group.close();
    throw error;
  }
  group.isOpen = true;
  const inTurn = changesInTurn(group);
  const members = new WeakMap<Seat, Member>();
  const memberOf = (seat: Seat): Member => {
    const { id, name } = seat;
    const status = () => viewMember(group, seat);
    const state = () => (seat.failure === undefined ? seat.trouble.state : 'Stopped');
    const member = members.get(seat) ?? { id: numberOf(id), name, etcd: memberEtcd(group, seat), status, state };
    members.set(seat, member);
    return member;
  };
  const named = (name: string): Seat => {
    const seat = group.seats.find((other) => other.name === name);
    if (seat === undefined) throw new StoreError('refused', 'etcdserver: member not found');
    return seat;
  };
  return {
    list: () => group.seats.map(memberOf),
    setTrouble: async (name, trouble) => named(name).setTrouble(trouble),
    moveLeader: (name) => inTurn(() => moveLeader(group, named(name))),
    add: () => inTurn(async () => memberOf(await addLearner(group))),
    promote: (name) => inTurn(() => promote(group, named(name))),
    remove: (name) => inTurn(() => remove(group, named(name).id)),
    entries: (countMax) => viewEntries(group.seats, countMax),
    observe: (listener) => observe(group, listener),
    close: () => group.close(),
  };
}

/** Runs changes of the group one after the other. One that has timed out may still happen: then it cleans up later. */
function changesInTurn(group: Group): <T>(change: () => Promise<T>) => Promise<T> {
  const inTurn = createMutex();
  let isCleaning = false;
  const cleanUp = () => {
    if (isCleaning || strangers(group).length === 0) return;
    isCleaning = true;
    void inTurn(async () => {
      await dismissStrangers(group).catch(() => undefined); // files that stay are deleted when the name is used again
      isCleaning = false;
    });
  };
  let hasFailed = false;
  return (change) =>
    inTurn(change).catch((error) => {
      if (!hasFailed) group.worked.event(cleanUp);
      hasFailed = true;
      throw error;
    });
}

function observe(group: Group, listener: Parameters<Members['observe']>[0]): DisposableStore {
  const look = () =>
    JSON.stringify(group.seats.map((seat) => [viewMember(group, seat), seat.replica?.raft.state.log.lastIndex]));
  let seen = look();
  const subscriptions = new DisposableStore();
  subscriptions.add(group.sent.event(listener));
  subscriptions.add(
    group.worked.event(() => {
      const before = seen;
      seen = look();
      if (seen !== before) listener();
    }),
  );
  return subscriptions;
}
