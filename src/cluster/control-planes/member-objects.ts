import { messageOf } from '../../base/index.ts';
import {
  formatTime,
  newInvalidError,
  notSupported,
  parseDuration,
  type RaftMember,
  type RaftMessage,
  forbidden,
} from '../../api/index.ts';
import type { ComputedResource } from '../../apiserver/index.ts';
import type { Member, MemberTrouble, MessageView } from '../../etcd/index.ts';
import { leadingNames } from './components.ts';
import type { ControlPlanes } from './control-planes.ts';
import type { EtcdWorld } from './etcd-home.ts';
import { labObject, liveObjects } from './live-objects.ts';
import type { Plane } from './plane.ts';

/** One event has at most this many messages of a member: the latest. */
const messagesMax = 40;

/** The resource raftmembers. */
export function memberObjects(planes: ControlPlanes, { clock, machineClock }: EtcdWorld): ComputedResource {
  /** What people have written. A new member begins without it. */
  const written = new WeakMap<Member, Omit<RaftMember, 'status'>>();
  const sent = new Map<string, RaftMessage[]>();
  let sequence = 0;

  const noteMessage = ({ from, to, type, term, delayMs, isLost }: MessageView) => {
    const messages = sent.get(from) ?? [];
    const trouble = { ...(delayMs > 0 && { delayMilliseconds: Math.round(delayMs) }), ...(isLost && { lost: isLost }) };
    if (messages.push({ sequence: ++sequence, to, type, term, ...trouble }) > messagesMax) messages.shift();
    sent.set(from, messages);
  };
  const make = (): readonly RaftMember[] => {
    const commit = Math.max(...planes.planes.map(({ member }) => member?.status().commitIndex ?? 0));
    const objects = planes.planes.flatMap((plane) => {
      const { member } = plane;
      if (member === undefined) return [];
      const own = written.get(member) ?? {
        ...labObject('RaftMember', member.name, formatTime(clock.nowMs())),
        spec: { state: 'Running' },
      };
      written.set(member, own);
      const status = statusOf(plane, member, own.spec, commit, planes.isServing(plane));
      const messages = sent.get(member.name);
      return { ...own, status: { ...status, ...(messages && { messages }) } };
    });
    sent.clear();
    return objects;
  };
  const live = liveObjects({
    clock: machineClock,
    make,
    follow: (onChange) =>
      planes.observe((message) => {
        if (message !== undefined) noteMessage(message);
        onChange();
      }),
  });
  const list = () => live.list().map(({ status: { messages, ...status }, ...rest }) => ({ ...rest, status }));
  const get = (name: string) => list().find(({ metadata }) => metadata.name === name);

  return {
    get revision() {
      return live.revision;
    },
    list,
    get,
    watch: live.watch,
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
  const { role, term, leader, votedFor, votes, lastIndex, commitIndex, appliedIndex, isReachable } = member.status();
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
