// @module-tag mocks
import { cp, rm, truncate } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { openDiskStore, prefixRangeEnd, type StoreStatus } from '../../../src/control-plane/etcd/index.ts';
import { createRealDisk } from '../../../src/platform/real/disk.ts';
import { windows } from '../../../src/platform/real/systems/windows.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { describeStore, putNow } from './store-conformance.ts';

/** The codes with which the next renames are refused, as an antivirus program does while it looks at a new file. */
const refusals: string[] = [];

// Files as they are on Windows, where they differ from Linux in what a store does.
vi.mock('node:fs/promises', async (original) => {
  const real = await original<typeof import('node:fs/promises')>();
  const refuse = (code: string, call: string) =>
    Promise.reject(Object.assign(new Error(`${code}: operation not permitted, ${call}`), { code, syscall: call }));
  return {
    ...real,
    async open(name: string, flags: string, mode: number) {
      if ((await real.stat(name).catch(() => undefined))?.isDirectory()) return refuse('EPERM', 'open');
      const file = await real.open(name, flags, mode);
      if (flags.startsWith('a')) file.truncate = () => refuse('EPERM', 'ftruncate');
      return file;
    },
    rename(from: string, to: string) {
      const code = refusals.shift();
      return code === undefined ? real.rename(from, to) : refuse(code, 'rename');
    },
  };
});

const folder = temporaryFolder();
let count = 0;

const openIn = (name: string, logBytesMin?: number) =>
  openDiskStore({
    disk: createRealDisk(path.join(folder, name), windows),
    revive: (bytes) => ({ object: undefined, bytes: () => bytes }),
    ...(logBytesMin === undefined ? {} : { logBytesMin }),
  });

async function statusAfterOpening(name: string): Promise<StoreStatus> {
  const store = await openIn(name);
  const status = store.status();
  await store.close();
  return status;
}

describeStore('a disk of Windows', () => openIn(`conformance-${count++}`));

describe('a store on Windows', () => {
  it('opens after a power cut that left half of a write', async () => {
    const store = await openIn('running');
    await putNow(store, '/a', '1');
    await putNow(store, '/b', 'x'.repeat(100));
    await cp(path.join(folder, 'running'), path.join(folder, 'cut'), { recursive: true }); // a copy has no open files
    await truncate(path.join(folder, 'cut', 'log-0000000000000001.v2'), 200);
    await rm(path.join(folder, 'cut', 'revision')); // notes only finished writes
    const again = await openIn('cut');
    expect((await again.range({ key: '/', rangeEnd: prefixRangeEnd('/') })).items.map(({ key }) => key)).toEqual([
      '/a',
    ]);
    expect(await putNow(again, '/c', '1')).toBe(3);
    await again.close();
    expect(await statusAfterOpening('cut')).toMatchObject({ keyCount: 2, revision: 3 });
    await store.close();
  });

  it('gets its snapshot though an antivirus program looks at the new file, and takes writes meanwhile', async () => {
    const store = await openIn('antivirus', 1_000);
    refusals.push('EPERM', 'EACCES', 'EBUSY');
    for (let index = 0; index < 30; index++) await putNow(store, `/key-${index}`, 'x'.repeat(50));
    const { list } = createRealDisk(path.join(folder, 'antivirus'));
    const snapshots = async () => (await list('')).filter((name) => /^snapshot-\d+\.v2$/.test(name)).length;
    await expect.poll(snapshots).toBe(1);
    expect(refusals).toEqual([]);
    await store.close();
    expect((await statusAfterOpening('antivirus')).keyCount).toBe(30);
  });
});
