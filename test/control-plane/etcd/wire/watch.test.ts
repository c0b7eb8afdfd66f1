import { describe, expect, it } from 'vitest';
import { type Etcd, type Member, onlyMember, openMemoryStore } from '../../../../src/control-plane/etcd/index.ts';
import { keyToBytes as bytes, type Received } from '../../../../src/control-plane/etcd/wire/index.ts';
import type { Clock } from '../../../../src/platform/index.ts';
import { realClock } from '../../../../src/platform/real/index.ts';
import { openWatch, refusalOf, serveEtcd } from './served-etcd.ts';

const all = { key: bytes('\0'), rangeEnd: bytes('\0') };

async function watching(clock = realClock, headers: Record<string, string> = {}) {
  const store = openMemoryStore();
  const members = onlyMember(store);
  const client = (await serveEtcd(members, { clock })).connect();
  return { store, member: members.list()[0] as Member, watch: openWatch(client, headers) };
}

/** All in one turn, so that no client can read in between. */
const putMany = (store: Etcd, count: number, length: number) =>
  Array.from({ length: count }, (_, index) =>
    store.execute({ type: 'put', key: `key-${index}`, value: new Uint8Array(length) }),
  );

const revisionsOf = ({ events }: Received<'WatchResponse'>) => events.map(({ kv }) => Number(kv?.modRevision));

describe('a watch over gRPC', () => {
  it('that falls behind gets the rest from the history, in order, before the answer about its progress', async () => {
    const { store, watch } = await watching();
    watch.send({ createRequest: all });
    await watch.next();
    putMany(store, 400, 20_000);
    watch.send({ progressRequest: {} });
    const batches: number[][] = [];
    let response = await watch.next();
    for (; response.watchId !== -1n; response = await watch.next()) batches.push(revisionsOf(response));
    expect(batches.flat()).toEqual(Array.from({ length: 400 }, (_, index) => index + 2));
    expect([batches[0]?.length, batches.length < 100, response.header?.revision]).toEqual([1, true, 401n]);
  });

  it('is cancelled if what it has missed was compacted', async () => {
    const { store, watch } = await watching();
    watch.send({ createRequest: all });
    await watch.next();
    putMany(store, 10, 600_000);
    await store.compact(10);
    expect([revisionsOf(await watch.next()), revisionsOf(await watch.next())]).toEqual([[2], [3]]);
    expect(await watch.next()).toMatchObject({ canceled: true, compactRevision: 10n });
  });

  it('splits a large revision into fragments, if it is asked to', async () => {
    const { store, watch } = await watching();
    putMany(store, 5, 900_000);
    watch.send({ createRequest: { ...all, prevKv: true, fragment: true } });
    await watch.next();
    await store.execute({ type: 'delete', key: 'a', rangeEnd: 'z' });
    const parts = [await watch.next(), await watch.next(), await watch.next()];
    expect(parts.map(({ events, fragment }) => `${events.length} ${fragment}`)).toEqual([
      '2 true',
      '2 true',
      '1 false',
    ]);
  });

  it('tells a quiet watcher of the progress every ten minutes, if it is asked to', async () => {
    let tenMinutesPass = () => {};
    const schedule: Clock['schedule'] = (delayMs, run) => {
      if (delayMs !== 600_000) return realClock.schedule(delayMs, run);
      tenMinutesPass = run;
      return { dispose() {} };
    };
    const { store, watch } = await watching({ ...realClock, schedule });
    for (const progressNotify of [false, true]) {
      watch.send({ createRequest: { key: bytes('quiet'), progressNotify } });
      await watch.next();
    }
    putMany(store, 2, 1);
    tenMinutesPass();
    expect(await watch.next()).toMatchObject({ watchId: 1n, events: [], header: { revision: 3n } });
  });

  it('ends if it needs a leader and the member has none', async () => {
    const fast = { ...realClock, sleep: (ms: number) => realClock.sleep(ms / 1000) };
    const { member, watch } = await watching(fast, { hasleader: 'true' });
    watch.send({ createRequest: all });
    await watch.next();
    const status = member.status();
    member.status = () => ({ ...status, leader: undefined });
    expect(await watch.next().catch(refusalOf)).toBe('14 etcdserver: no leader');
  });
});
