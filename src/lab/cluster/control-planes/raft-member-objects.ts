import { messageOf } from '../../../base/index.ts';
import { parseDuration } from '../../../formats/index.ts';
import {
  formatTime,
  newInvalidError,
  notSupported,
  type RaftMember,
  raftMessagesSelector,
  forbidden,
} from '../../../kubernetes/api/index.ts';
import type { ComputedResource } from '../../../control-plane/apiserver/index.ts';
import type { Member, MemberTrouble } from '../../../control-plane/etcd/index.ts';
import { leadingNames } from './leader-elected-components.ts';
import type { ControlPlanes } from './control-planes.ts';
import type { EtcdWorld } from './etcd-home.ts';
import { labObject, liveObjects } from './live-objects.ts';
import { watchMessages } from './member-messages.ts';
import type { Plane } from './plane.ts';

/** The resource raftmembers. */
export function memberObjects(planes: ControlPlanes, { clock, machineClock }: EtcdWorld): ComputedResource {
  /** What people have written. A new member begins without it. */
  const written = new WeakMap<Member, Omit<RaftMember, 'status'>>();
  const make = (): readonly RaftMember[] => {
    const commit = Math.max(...planes.planes.map(({ member }) => member?.status().commitIndex ?? 0));
    return planes.planes.flatMap((plane) => {
      const { member } = plane;
      if (member === undefined) return [];
      const own: Omit<RaftMember, 'status'> = written.get(member) ?? {
        ...labObject('RaftMember', member.name, formatTime(clock.nowMs())),
        spec: { state: 'Running' },
      };
      written.set(member, own);
      const spec = member.state() === 'Stopped' ? { ...own.spec, state: 'Stopped' as const } : own.spec;
      const status = statusOf(plane, member, spec, commit, planes.isServing(plane));
      const labels = { ...own.metadata.labels, role: status.role?.toLowerCase() ?? 'none' };
      return { ...own, metadata: { ...own.metadata, labels }, spec, status };
    });
  };
  const live = liveObjects({ clock: machineClock, make, planes });
  const { list, get } = live;

  return {
    get revision() {
      return live.revision;
    },
    list,
    get,
    watch: (listener, fieldSelector) =>
      fieldSelector === raftMessagesSelector
        ? watchMessages(planes, machineClock, list, listener)
        : live.watch(listener),
    async update(object, isDryRun) {
      const { status: _status, ...next } = object as RaftMember;
      const { name } = next.metadata;
      const refuse = (...errors: Parameters<typeof newInvalidError>[3]) =>
        newInvalidError('lab.drydock.dev', 'RaftMember', name, errors);
      const members = planes.members?.list() ?? [];
      const peers = members.map((member) => member.name).filter((other) => other !== name);
      for (const [index, { peer }] of (next.spec.links ?? []).entries())
        if (peer !== undefined && peers.length > 0 && !peers.includes(peer))
          throw refuse(notSupported(`spec.links[${index}].peer`, peer, peers));
      if (isDryRun) return object;
      await planes.setTrouble(name, troubleOf(next.spec)).catch((error: unknown) => {
        throw refuse(forbidden('spec', messageOf(error)));
      });
      const member = planes.members?.list().find((each) => each.name === name);
      if (member !== undefined) written.set(member, { ...next, spec: { state: 'Running', ...next.spec } });
      return get(name) ?? object;
    },
  };
}

function statusOf(
  plane: Plane,
  member: Member,
  { state }: RaftMember['spec'],
  commit: number,
  serving: boolean,
): RaftMember['status'] {
  const { role, term, leader, votedFor, votes, lastIndex, commitIndex, appliedIndex, isReachable, failure } =
    member.status();
  const leases = leadingNames.filter((name) => plane.leases.has(name));
  return {
    ...(state !== 'Stopped' && { role }),
    term,
    ...(leader !== undefined && { leader }),
    ...(votedFor !== undefined && { votedFor }),
    ...(votes.length > 0 && { votes }),
    lastIndex,
    commit: commitIndex,
    applied: appliedIndex,
    lag: Math.max(0, commit - appliedIndex),
    reachable: isReachable,
    serving,
    ...(failure !== undefined && { failure }),
    ...(leases.length > 0 && { leases }),
  };
}

function troubleOf({ state = 'Running', diskDelay, links = [] }: RaftMember['spec']): MemberTrouble {
  return {
    ...(state !== 'Running' && { state }),
    ...(diskDelay !== undefined && { diskDelayMs: parseDuration(diskDelay) }),
    links: links.map(({ delay, ...link }) => ({
      ...link,
      ...(delay !== undefined && { delayMs: parseDuration(delay) }),
    })),
  };
}
