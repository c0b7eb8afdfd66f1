import type { Clock } from '../../platform/index.ts';
import type { Answer, Command, Contents } from './commands.ts';
import { LeaseTimer } from './lease-timer.ts';
import { checkCommand } from './machine/check.ts';
import { Machine, type MachineOptions } from './machine/machine.ts';
import type { Etcd } from './members.ts';
import { StoreError } from './store.ts';
import { WatchHub } from './watch.ts';

export interface MemoryStoreOptions extends MachineOptions {
  /** Leases end by this clock. Default: they never end. */
  readonly clock?: Clock;
  /** What it starts with. Default: nothing. */
  readonly contents?: Contents;
}

/** A store in memory only, for tests, benchmarks and labs whose state may end with the process. */
export function openMemoryStore(options: MemoryStoreOptions = {}): Etcd {
  const machine = options.contents === undefined ? new Machine(options) : Machine.from(options.contents, options);
  const { mvcc } = machine;
  const hub = new WatchHub(mvcc);
  let isClosed = false;
  const execute = async <C extends Command>(command: C): Promise<Answer<C>> => {
    if (isClosed) throw new StoreError('closed');
    checkCommand(command);
    const { answer, change } = machine.apply(command);
    if (change !== undefined) hub.publish(change);
    if (answer instanceof StoreError) throw answer;
    timer.follow(command, answer as Answer);
    return answer;
  };
  const timer = new LeaseTimer(options.clock, machine.leases.list(), (lease) => execute({ type: 'revoke', lease }));
  return {
    range: async (request) => mvcc.range(request, mvcc.revision),
    txn(request) {
      if (isClosed) return Promise.reject(new StoreError('closed'));
      const { answer, change } = machine.txn(request);
      if (change !== undefined) hub.publish(change);
      return answer instanceof StoreError ? Promise.reject(answer) : Promise.resolve(answer);
    },
    execute,
    watch: (request) => hub.watch(request, mvcc.revision),
    history: (range, startRevision) => hub.history(range, startRevision, mvcc.revision),
    async compact(revision) {
      await execute({ type: 'compact', revision });
    },
    keepAlive: async (id) => timer.keepAlive(id),
    lease: async (id) => timer.status(id, machine.leases.keysOf(id)),
    leases: async () => timer.ids(),
    isFull: () => machine.isFull,
    contents: () => machine.contents(),
    status: () => mvcc.status(),
    async close() {
      isClosed = true;
      timer.dispose();
      hub.close(new StoreError('closed'));
    },
  };
}
