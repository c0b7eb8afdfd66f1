import { open } from 'node:fs/promises';
import path from 'node:path';
import { reviveStoredValue } from '../../src/control-plane/apiserver/index.ts';
import {
  type Member,
  openDiskStore,
  openMemoryStore,
  prefixRangeEnd,
  reviveAsBytes,
  type Store,
} from '../../src/control-plane/etcd/index.ts';
import { openMembers } from '../../src/control-plane/etcd/raft/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { measureEtcdOverGrpc } from './etcd-grpc.ts';
import { rateRow, costRow, middleOf, type Row } from './row.ts';

const rounds = 5;
const smallBytes = new Uint8Array(512).fill(120);
const prefix = '/registry/pods/';
const pods = { key: prefix, rangeEnd: prefixRangeEnd(prefix) };

/** Measures etcd. The rows of the store itself are from inside one process. */
export async function measureEtcd(folder: string): Promise<Row[]> {
  return [
    ...(await durablePuts(folder)),
    await raftPuts(folder),
    ...(await memoryPuts()),
    await list(),
    await deliveries(),
    await recovery(folder),
    ...(await measureEtcdOverGrpc(folder)),
  ];
}

/** The store and the bare file take turns, so that both meet the same disk. */
async function durablePuts(folder: string): Promise<Row[]> {
  const file = await open(path.join(folder, 'bare'), 'a');
  const store = await openOnDisk(path.join(folder, 'durable'));
  const bare: number[] = [];
  const ours: number[] = [];
  for (let round = 0; round < 40; round++) {
    for (let index = 0; index < 50; index++)
      bare.push(await msOf(() => file.write(smallBytes).then(() => file.datasync())));
    for (let index = 0; index < 50; index++) ours.push(await msOf(() => put(store, keyOf(index))));
  }
  const count = 64_000;
  const perSecond = (1000 * count) / (await msOf(() => putMany(store, count, smallBytes)));
  await Promise.all([file.close(), store.close()]);
  const [oursMs, bareMs] = [middleOf(ours), middleOf(bare)];
  return [
    costRow('durable put, one client, p50; peer: bare append + fdatasync', oursMs, 'ms', bareMs),
    rateRow('durable puts, 64 clients; peer: bare append + fdatasync', perSecond, 'puts/s', 1000 / bareMs),
  ];
}

/** Three members on one disk take turns with one member. The client asks a follower, which is the longer way. */
async function raftPuts(folder: string): Promise<Row> {
  const one = await openOnDisk(path.join(folder, 'one'));
  const members = await openMembers({ ...createRealWorld(path.join(folder, 'three')), count: 3 });
  const { etcd } = members.list()[1] as Member;
  const alone: number[] = [];
  const three: number[] = [];
  for (let round = 0; round < 40; round++) {
    for (let index = 0; index < 50; index++) alone.push(await msOf(() => put(one, keyOf(index))));
    for (let index = 0; index < 50; index++) three.push(await msOf(() => put(etcd, keyOf(index))));
  }
  await Promise.all([one.close(), members.close()]);
  const [threeMs, oneMs] = [middleOf(three), middleOf(alone)];
  const id = 'durable put on three members, p50; peer: one member';
  return costRow(id, threeMs, 'ms', oneMs);
}

async function memoryPuts(): Promise<Row[]> {
  const keys = Array.from({ length: 50_000 }, (_, index) => keyOf(index));
  const perSecond = async (watcherCount: number) => {
    const ms = await middleMs(async () => {
      const store = openMemoryStore();
      for (const key of keys.slice(0, watcherCount)) watch(store, { key }, () => undefined);
      return msOf(async () => {
        for (const key of keys) await put(store, key);
      });
    });
    return (1000 * keys.length) / ms;
  };
  const [alone, watched] = [await perSecond(0), await perSecond(10_000)];
  return [
    rateRow('puts of 50,000 new keys in memory', alone, 'puts/s'),
    rateRow('the same with 10,000 watchers of one key each', watched, 'puts/s'),
  ];
}

async function list(): Promise<Row> {
  const store = openMemoryStore();
  await putMany(store, 61_000, smallBytes);
  return costRow('list of 61,000 keys', await middleMs(() => msOf(() => store.range(pods)), 21), 'ms');
}

async function deliveries(): Promise<Row> {
  const store = openMemoryStore();
  let count = 0;
  for (let index = 0; index < 1000; index++) watch(store, pods, (events) => (count += events.length));
  const ms = await middleMs(() => msOf(() => putMany(store, 5000, smallBytes)));
  return rateRow('watch deliveries to 1,000 watchers', count / rounds / ms / 1000, 'million/s');
}

async function recovery(folder: string): Promise<Row> {
  const place = path.join(folder, 'recovery');
  const diskBytes = await fill(place);
  const ms = await middleMs(() => msOf(async () => (await openOnDisk(place)).close()), 3);
  return costRow(`recovery of ${Math.round(diskBytes / 1e6)} MB in 150,000 keys`, ms, 'ms');
}

/** In a function of its own, so that the written store does not stay in memory beside the recovered one. */
async function fill(place: string): Promise<number> {
  const store = await openOnDisk(place);
  await putMany(store, 150_000, new Uint8Array(2000).fill(120));
  await store.close();
  return store.status().diskBytes;
}

const openOnDisk = (place: string) => openDiskStore({ disk: createRealWorld(place).disk, revive: reviveStoredValue });

/** Keys come in no order, as the names of pods do. */
const keyOf = (index: number) => `${prefix}default/web-${(Math.imul(index, 0x9e3779b1) >>> 0).toString(36)}`;

const put = (store: Store, key: string, bytes: Uint8Array = smallBytes) =>
  store.txn({ compare: [], operations: [{ type: 'put', key, value: () => reviveAsBytes(bytes, 0) }] });

/** 64 clients write at the same time. */
async function putMany(store: Store, count: number, bytes: Uint8Array): Promise<void> {
  let next = 0;
  const client = async () => {
    while (next < count) await put(store, keyOf(next++), bytes);
  };
  await Promise.all(Array.from({ length: 64 }, client));
}

function watch(store: Store, range: { key: string }, onEvents: (events: readonly unknown[]) => void): void {
  store.watch({ ...range, startRevision: 0, onEvents, onClose: () => undefined });
}

async function msOf(run: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await run();
  return performance.now() - startMs;
}

async function middleMs(measure: () => Promise<number>, count = rounds): Promise<number> {
  const all: number[] = [];
  while (all.length < count) all.push(await measure());
  return middleOf(all);
}
