import type { Flags, Tool } from '../shared/index.ts';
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

const commands: Readonly<Record<string, Command>> = {
  alarm: { summary: 'Manages alarms', commands: { disarm: alarmDisarm, list: alarmList } },
  compaction,
  defrag,
  del,
  endpoint: {
    summary: 'Checks members',
    commands: { hashkv: endpointHashKv, health: endpointHealth, status: endpointStatus },
  },
  get,
  lease: {
    summary: 'Manages leases',
    commands: {
      grant: leaseGrant,
      'keep-alive': leaseKeepAlive,
      list: leaseList,
      revoke: leaseRevoke,
      timetolive: leaseTimeToLive,
    },
  },
  member: {
    summary: 'Manages members',
    commands: { add: memberAdd, list: memberList, promote: memberPromote, remove: memberRemove, update: memberUpdate },
  },
  'move-leader': moveLeader,
  put,
  snapshot: {
    summary: 'Manages snapshots',
    commands: { restore: snapshotRestore, save: snapshotSave, status: snapshotStatus },
  },
  txn,
  version: command({
    summary: 'Prints the version of etcdctl',
    run: ({ print }) =>
      print(['etcdctl version: 3.4.23 (built into Drydock, not the real etcdctl)', 'API version: 3.4']),
  }),
  watch,
};

const flagsIn = ({ flags, commands = {} }: Command): Flags =>
  Object.assign({}, flags, ...Object.values(commands).map(flagsIn));

/** `etcdctl` itself. */
export const root: Tool<Command> = {
  name: 'etcdctl',
  summary: "Drydock's built-in client for etcd. Without --endpoints, it asks the lab's etcd",
  flags: globalFlags,
  sharesFlags: true,
  matchesPrefixes: true,
  earlyFlags: flagsIn({ summary: '', commands }),
  commands,
  lacks: 'auth check completion elect lock make-mirror migrate role user',
};

/** The real etcdctl has these flags too, for all commands. */
export const lackingFlags =
  'debug discovery-srv discovery-srv-name insecure-discovery insecure-skip-tls-verify insecure-transport keepalive-time keepalive-timeout password user'.split(
    ' ',
  );
