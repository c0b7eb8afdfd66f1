import { describe, expect, it } from 'vitest';
import { createDeferred } from '../../../src/base/index.ts';
import { openDiskStore } from '../../../src/control-plane/etcd/index.ts';
import type { Disk } from '../../../src/platform/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { putNow, remove } from './store-conformance.ts';

const quotaBytes = 100_000;
const openOn = (disk: Disk) =>
  openDiskStore({ disk, revive: (bytes) => ({ object: undefined, bytes: () => bytes }), quotaBytes, logBytesMin: 1 });
const text = (length: number) => 'x'.repeat(length);
const full = /^etcdserver: mvcc: database space exceeded: .* Delete what/;

describe('the quota of the store on disk', () => {
  it('refuses new keys and much growth, also after a restart, until something is deleted', async () => {
    const { disk } = createSimulatedWorld(1);
    const first = await openOn(disk);
    for (let round = 0; round < 3; round++) await putNow(first, '/a', text(60_000)); // history does not count
    const revision = await putNow(first, '/b', text(40_000));
    await expect(putNow(first, '/c', '')).rejects.toThrow(full);
    await first.close();
    const store = await openOn(disk);
    await expect(putNow(store, '/c', '')).rejects.toThrow(full);
    await expect(putNow(store, '/b', text(45_000))).rejects.toThrow(full);
    expect(store.status().revision).toBe(revision);
    await store.txn({ compare: [], operations: [remove('/b')] });
    expect(await putNow(store, '/c', text(30_000))).toBe(revision + 2);
  });

  it('lets values grow a little for cleaning up, but not without end', async () => {
    const store = await openOn(createSimulatedWorld(1).disk);
    let length = quotaBytes;
    await putNow(store, '/a', text(length));
    const growBy = async (step: number) => {
      while (length < 2 * quotaBytes && (await putNow(store, '/a', text(length + step)).catch(() => 0))) length += step;
      return length;
    };
    expect([await growBy(4000), await growBy(250)]).toEqual([116_000, 125_000]);
    await putNow(store, '/a', 'y'.repeat(length));
    await putNow(store, '/a', text(length - 1));
  });

  it('lets writes wait for a slow snapshot when their log is long', async () => {
    const { disk } = createSimulatedWorld(1);
    const slow = createDeferred<void>();
    const store = await openOn({
      ...disk,
      writeAtomic: (name, bytes) =>
        name.startsWith('snapshot')
          ? slow.promise.then(() => disk.writeAtomic(name, bytes))
          : disk.writeAtomic(name, bytes),
    });
    let written = 0;
    const writing = (async () => {
      for (; written < 20; written++) await putNow(store, '/a', text(40_000));
    })();
    for (let turn = 0; turn < 50; turn++) await new Promise((resolve) => setImmediate(resolve));
    expect(written).toBe(4);
    slow.resolve();
    await writing;
  });
});

it('raises the alarm while the quota is reached, and a deletion clears it', async () => {
  const etcd = await openOn(createSimulatedWorld(1).disk);
  const write = (key: string, length: number) => etcd.execute({ type: 'put', key, value: new Uint8Array(length) });
  await write('a', quotaBytes);
  await etcd.execute({ type: 'alarm', isRaised: false });
  expect(etcd.isFull()).toBe(true);
  await expect(write('b', 1)).rejects.toThrow(full);
  await expect(etcd.execute({ type: 'grant', lease: 1n, ttlSeconds: 5 })).rejects.toMatchObject({ code: 'no-space' });
  await etcd.execute({ type: 'delete', key: 'a' });
  expect([etcd.isFull(), (await write('b', 1)).revision]).toEqual([false, 4]);
});
