import { serverText } from '../../base/index.ts';
import type { Command, Step } from './commands.ts';
import type { EntryView, Etcd, Member, Members } from './members.ts';
import { allKeys, StoreError, type StoreEvent } from './store.ts';

const name = 'etcd-1';

/**
 * Shows a store without Raft as an etcd of one member. That member always leads, in term 1. It needs no Raft log, so its
 * entries are its latest changes, with the revision as the index. It can't have troubles or other members.
 */
export function onlyMember(etcd: Etcd): Members {
  const member: Member = {
    id: 0x8e9e05c52164694dn, // what a single etcd with default settings has
    name,
    etcd,
    state: () => undefined,
    status() {
      const { revision } = etcd.status();
      const indexes = { lastIndex: revision, commitIndex: revision, appliedIndex: revision };
      return { role: 'Leader', term: 1, leader: name, votedFor: name, votes: [], ...indexes, isReachable: true };
    },
  };
  const refuse = (reason: string) =>
    Promise.reject(
      new StoreError(
        'refused',
        serverText('{0}. Make three members first: kubectl scale controlplane lab --replicas=3', reason),
      ),
    );
  const watch = (startRevision: number, onEvents: (events: readonly StoreEvent[], revision: number) => void) =>
    etcd.watch({ ...allKeys, startRevision, onEvents, onClose: () => undefined });
  return {
    list: () => [member],
    async setTrouble(_, { state, diskDelayMs, links = [] }) {
      if (state !== undefined || diskDelayMs || links.length > 0) await refuse(`${name} is the only member of etcd`);
    },
    moveLeader: (to) => (to === name ? Promise.resolve() : refuse('etcdserver: bad leader transferee')),
    add: () => refuse(`${name} runs without Raft`),
    promote: () => refuse('etcdserver: can only promote a learner member'),
    remove: () => refuse(`${name} is the only member of etcd`),
    entries(countMax) {
      const { revision, compactRevision } = etcd.status();
      const entries: EntryView[] = [];
      watch(Math.max(compactRevision, revision - countMax, 1) + 1, (events, index) =>
        entries.push({ index, term: 1, command: commandOf(events), holders: [name], isCommitted: true }),
      ).dispose();
      return entries;
    },
    observe: (listener) => watch(0, () => listener()),
    close: () => etcd.close(),
  };
}

/** A command that makes the events. Its conditions tell a new key from a changed one. */
function commandOf(events: readonly StoreEvent[]): Command {
  return {
    type: 'transaction',
    conditions: events.map(({ key, previous }) => ({
      key,
      target: 'modRevision',
      relation: '=',
      operand: previous?.modRevision ?? 0,
    })),
    success: events.map(
      ({ type, key, keyValue }): Step =>
        type === 'put' ? { type, key, value: keyValue.value.bytes() } : { type, key },
    ),
    failure: [],
  };
}
