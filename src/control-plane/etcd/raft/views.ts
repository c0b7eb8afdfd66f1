import { assertDefined } from '../../../base/index.ts';
import type { EntryView, MemberStatus } from '../members.ts';
import type { Entry } from './core/index.ts';
import type { Group } from './group.ts';
import type { Proposal } from './proposal.ts';
import type { Seat } from './seat.ts';
import { statusOf, traceOf } from './trace.ts';

/* What people who look see. No member could know all this: it is seen from outside. */

/** See Member.status. */
export function viewMember(group: Group, seat: Seat): MemberStatus {
  const { replica, last, failure } = seat;
  const status = replica === undefined ? assertDefined(last, 'the last status').trace.status : statusOf(replica.raft);
  return { ...status, isReachable: group.isReachable(seat), ...(failure !== undefined && { failure }) };
}

/** See Members.entries. */
export function viewEntries(seats: readonly Seat[], countMax: number): readonly EntryView[] {
  const found = new Map<string, { entry: Entry; isCommitted: boolean }>();
  const keyOf = ({ index, term }: Entry) => `${index} ${term}`;
  for (const { replica } of seats) {
    const log = replica?.raft.state.log;
    for (const entry of log?.between(log.lastIndex - countMax, log.lastIndex) ?? []) {
      const isCommitted = entry.index <= (log?.commitIndex ?? 0) || found.get(keyOf(entry))?.isCommitted === true;
      found.set(keyOf(entry), { entry, isCommitted });
    }
  }
  const disks = seats.map(({ name, replica, last }) => {
    const trace = replica === undefined ? last?.trace : traceOf(replica.raft);
    return { name, appliedIndex: trace?.status.appliedIndex ?? 0, tail: new Set(trace?.tail.map(keyOf)) };
  });
  return [...found.values()]
    .sort((a, b) => a.entry.index - b.entry.index || a.entry.term - b.entry.term)
    .slice(Math.max(0, found.size - countMax))
    .map(({ entry, isCommitted }) => ({
      index: entry.index,
      term: entry.term,
      command: (entry.data as Proposal | undefined)?.command,
      holders: disks
        .filter(({ appliedIndex, tail }) => (entry.index <= appliedIndex ? isCommitted : tail.has(keyOf(entry))))
        .map(({ name }) => name),
      isCommitted,
    }));
}
