import type { Flags } from '../shared/index.ts';
import { type Command, command } from './command.ts';
import { alarmDisarm, alarmList } from './commands/alarm.ts';
import { defrag, endpointHashKv, endpointHealth, endpointStatus } from './commands/endpoint.ts';
import { compaction, del, get, put } from './commands/keys.ts';
import { leaseGrant, leaseKeepAlive, leaseList, leaseRevoke, leaseTimeToLive } from './commands/lease.ts';
import { memberAdd, memberList, memberPromote, memberRemove, memberUpdate, moveLeader } from './commands/member.ts';
import { snapshotRestore, snapshotSave, snapshotStatus } from './commands/snapshot.ts';
import { txn } from './commands/txn.ts';
import { watch } from './commands/watch.ts';
import { globalFlags } from './global-flags.ts';

/** All commands by their names. The first of two words names a group. */
export const allCommands: Readonly<Record<string, Command>> = {
  'alarm disarm': alarmDisarm,
  'alarm list': alarmList,
  compaction,
  defrag,
  del,
  'endpoint hashkv': endpointHashKv,
  'endpoint health': endpointHealth,
  'endpoint status': endpointStatus,
  get,
  'lease grant': leaseGrant,
  'lease keep-alive': leaseKeepAlive,
  'lease list': leaseList,
  'lease revoke': leaseRevoke,
  'lease timetolive': leaseTimeToLive,
  'member add': memberAdd,
  'member list': memberList,
  'member promote': memberPromote,
  'member remove': memberRemove,
  'member update': memberUpdate,
  'move-leader': moveLeader,
  put,
  'snapshot restore': snapshotRestore,
  'snapshot save': snapshotSave,
  'snapshot status': snapshotStatus,
  txn,
  version: command({
    summary: 'Prints the version of etcdctl',
    run: ({ print }) =>
      print(['etcdctl version: 3.4.23 (built into Drydock, not the real etcdctl)', 'API version: 3.4']),
  }),
  watch,
};

/** The real etcdctl has these too. */
export const lackingCommands = 'auth check completion elect lock make-mirror migrate role user'.split(' ');

/** And these flags, for all commands. */
export const lackingFlags =
  'debug discovery-srv discovery-srv-name insecure-discovery insecure-skip-tls-verify insecure-transport keepalive-time keepalive-timeout password user'.split(
    ' ',
  );

/** Where the words stand that are neither flags nor their values. The first ones name the command. */
export function wordPlaces(args: readonly string[]): readonly number[] {
  const withValue = [globalFlags, ...Object.values(allCommands).map(({ flags }) => flags ?? {})]
    .flatMap((flags: Flags) => Object.entries(flags))
    .flatMap(([name, { short, bare }]) => (bare ? [] : [`--${name}`, `-${short}`]));
  return [...args.keys()].filter((at) => !args[at]?.startsWith('-') && !withValue.includes(args[at - 1] ?? ''));
}
