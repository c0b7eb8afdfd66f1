import { reviveStoredValue } from '../../../src/control-plane/apiserver/index.ts';
import {
  type KeyValue,
  openMemoryStore,
  type Operation,
  type Store,
  StoreError,
} from '../../../src/control-plane/etcd/index.ts';

/** A server's connection to a store that others share. */
export interface Connection extends Store {
  /** While true, the watch delivers nothing until somebody needs it: by a write, or by asking for the revision. */
  isLate: boolean;
  hasQuorum: boolean;
}

/** A store as Raft or a real etcd gives it: it gets only bytes, without their revision. */
export function sharedStore(store: Store = openMemoryStore()): { readonly store: Store; connect(): Connection } {
  const asBytes = (operation: Operation): Operation => {
    if (operation.type === 'delete') return { type: 'delete', key: operation.key };
    const bytes = operation.value(0).bytes();
    return { ...operation, value: (revision) => reviveStoredValue(bytes, revision) };
  };
  const connect = (): Connection => {
    const held: { readonly revision: number; deliver(): void }[] = [];
    const deliverSoon = async (revision: number) => {
      for (let turn = 0; turn < 30; turn++) await Promise.resolve(); // it takes no time, so it suits a simulated clock
      while (held[0] !== undefined && held[0].revision <= revision) held.shift()?.deliver();
    };
    /** The answer comes before the watch has the write. */
    const ask = async <T>(work: () => Promise<T> | T): Promise<T> => {
      await Promise.resolve();
      if (!connection.hasQuorum) throw new StoreError('timed-out');
      const result = await work();
      void deliverSoon(store.status().revision);
      return result;
    };
    const connection: Connection = {
      isLate: false,
      hasQuorum: true,
      confirm: () => ask(() => store.status().revision),
      range: (request) => ask(() => store.range(request)),
      txn: ({ compare, operations }) => ask(() => store.txn({ compare, operations: operations.map(asBytes) })),
      compact: (revision) => ask(() => store.compact(revision)),
      watch: (request) =>
        store.watch({
          ...request,
          onEvents(events, revision) {
            held.push({ revision, deliver: () => request.onEvents(events, revision) });
            if (!connection.isLate) void deliverSoon(revision);
          },
        }),
      status: () => store.status(),
      close: () => Promise.resolve(),
    };
    return connection;
  };
  return { store, connect };
}

/** Writes a key as etcdctl does. A text has one byte in each letter. */
export async function putRaw(store: Store, key: string, value: string | object): Promise<void> {
  const bytes = typeof value === 'string' ? Buffer.from(value, 'latin1') : Buffer.from(JSON.stringify(value));
  await store.txn({ compare: [], operations: [{ type: 'put', key, value: (at) => reviveStoredValue(bytes, at) }] });
}

/** Deletes all keys with a prefix. */
export async function deleteRaw(store: Store, prefix: string): Promise<void> {
  const { items } = await store.range({ key: prefix, rangeEnd: `${prefix}\xff` });
  for (let from = 0; from < items.length; from += 100) {
    const operations = items.slice(from, from + 100).map(({ key }): Operation => ({ type: 'delete', key }));
    await store.txn({ compare: [], operations });
  }
}

/** The value of a key as etcdctl shows it. */
export async function getRaw(store: Store, key: string): Promise<string> {
  const [item] = (await store.range({ key })).items;
  return Buffer.from((item as KeyValue).value.bytes()).toString('latin1');
}
