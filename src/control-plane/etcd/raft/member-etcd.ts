import { toDisposable } from '../../../base/index.ts';
import type { Answer, Command } from '../commands.ts';
import type { LeaseTimer } from '../lease-timer.ts';
import { checkCommand, isReadOnly } from '../machine/check.ts';
import { reviveAsBytes } from '../machine/machine.ts';
import { toCommand, toTxnResult } from '../machine/txn-command.ts';
import type { Etcd } from '../members.ts';
import { StoreError } from '../store.ts';
import type { Group } from './group.ts';
import type { Keys } from './keys.ts';
import { requestMs, tickMs } from './timeouts-and-options.ts';
import type { Seat } from './seat.ts';

/** What clients can ask of one member. Closing it stops this member alone. */
export function memberEtcd(group: Group, seat: Seat): Etcd {
  const { revive = reviveAsBytes, onFull } = group.options;
  const keys = () => seat.running().keys;
  /** The keys, once they have every write that was answered before. A paused member answers not even local reads. */
  const readable = async (isLocal = false): Promise<Keys> => {
    const replica = seat.running();
    if (!isLocal || replica.isPaused) await replica.confirm();
    return replica.keys;
  };
  const write = async <C extends Command>(command: C): Promise<Answer<C>> => {
    try {
      return (await seat.running().write(command)) as Answer<C>;
    } catch (error) {
      if (error instanceof StoreError && error.code === 'no-space') onFull?.();
      throw error;
    }
  };
  return {
    async range(request) {
      const { revision = 0 } = request;
      const { machine } = await readable(revision > 0 && revision <= keys().revision); // what is past can't change
      return machine.mvcc.range(request, machine.mvcc.revision);
    },
    async txn(request) {
      const command = toCommand(request);
      return toTxnResult(command, await write(command), revive);
    },
    async execute(command, options) {
      checkCommand(command);
      if (!isReadOnly(command)) return write(command);
      const { answer } = (await readable(options?.isLocal)).machine.apply(command);
      if (answer instanceof StoreError) throw answer;
      return answer;
    },
    confirm: async () => (await readable()).revision,
    watch(request) {
      if (seat.replica !== undefined) return keys().hub.watch(request, keys().revision);
      request.onClose(new StoreError(seat.isClosed ? 'closed' : 'unavailable'));
      return toDisposable(() => undefined);
    },
    history: (range, startRevision) => keys().hub.history(range, startRevision, keys().revision),
    async compact(revision) {
      await write({ type: 'compact', revision });
    },
    keepAlive: (id) => askLeader(group, seat, (timer) => timer.keepAlive(id)),
    lease: (id) => askLeader(group, seat, (timer, { machine }) => timer.status(id, machine.leases.keysOf(id))),
    leases: () => askLeader(group, seat, (timer) => timer.ids()),
    isFull: () => seat.replica?.keys.machine.isFull === true,
    contents: () => keys().machine.contents(),
    status: () => seat.storeStatus(),
    close: () => seat.close(),
  };
}

/**
 * Only the leader knows the time of leases. As in etcd, this question does not go through the log. First a quorum confirms
 * the leader. So every later leader starts after the question, and gives the lease its full time again.
 */
async function askLeader<T>(group: Group, seat: Seat, ask: (timer: LeaseTimer, keys: Keys) => T): Promise<T> {
  const { clock } = seat.running();
  for (const endMs = clock.elapsedMs() + requestMs; clock.elapsedMs() < endMs; await clock.sleep(tickMs)) {
    const replica = seat.running();
    const { state } = replica.raft;
    await replica.confirm().catch((error) => {
      throw state.leader === undefined && seat.replica === replica ? new StoreError('no-leader') : error;
    });
    const leader = group.seatOf(state.leader)?.working;
    if (leader?.leases?.term === state.term && leader.raft.state.log.appliedIndex >= state.log.appliedIndex)
      return ask(leader.leases.timer, leader.keys);
  }
  throw new StoreError('timed-out');
}
