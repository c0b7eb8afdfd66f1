import { reviveStoredValue } from '../../../control-plane/apiserver/index.ts';
import {
  type Contents,
  type Etcd,
  type Members,
  onlyMember,
  openMemoryStore,
} from '../../../control-plane/etcd/index.ts';
import type { MembersOptions } from '../../../control-plane/etcd/raft/index.ts';
import type { Clock, Random } from '../../../platform/index.ts';

/** What the members of etcd need of the world. */
export interface EtcdWorld {
  /** The cluster's clock. Leases end by it. */
  readonly clock: Clock;
  /** Raft runs by this one: a disk does not get faster with the cluster's clock. */
  readonly machineClock: Clock;
  readonly random: Random;
}

/** Where the members of etcd keep their data. */
export interface EtcdHome {
  /** Opens the members that it has now. */
  open(world: EtcdWorld): Promise<Members>;
  /**
   * Opens new members instead of the old ones, which must be closed: one without Raft, or more with it. If this fails
   * or the process dies, the old ones stay.
   */
  move(world: EtcdWorld, contents: Contents, count: number): Promise<Members>;
  /** Why the disk has refused a write of the only member, if it has. Members with Raft tell their own failures. */
  readonly failure?: () => string | undefined;
}

/** Keeps everything in memory. It begins with `first`, which its owner closes, or else with an empty store. */
export function memoryHome(first?: Etcd): EtcdHome {
  let last: Contents | undefined;
  const open = async ({ clock }: EtcdWorld) =>
    first !== undefined && last === undefined
      ? { ...onlyMember(first), close: async () => undefined }
      : onlyMember(openMemoryStore({ clock, revive: reviveStoredValue, ...(last && { contents: last }) }));
  return {
    open,
    move(world, contents, count) {
      last = contents;
      return count === 1 ? open(world) : openRaft(world, count, { contents });
    },
  };
}

/** The code of Raft is loaded only when it is needed. */
export function loadRaft(machineClock: Clock) {
  const loading = import('../../../control-plane/etcd/raft/index.ts');
  machineClock.holdFor?.(loading);
  return loading;
}

/** Opens members that agree by Raft. */
export async function openRaft(
  { clock, machineClock, random }: EtcdWorld,
  count: number,
  options: Partial<MembersOptions>,
): Promise<Members> {
  const { openMembers } = await loadRaft(machineClock);
  const own = { clock: machineClock, leaseClock: clock, random, revive: reviveStoredValue };
  return openMembers({ ...own, ...options, count: count as MembersOptions['count'] });
}
