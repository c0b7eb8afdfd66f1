// @module-tag cpu-bound
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  type DiskStoreOptions,
  openDiskStore,
  prefixRangeEnd,
  type Store,
  StoreError,
} from '../../../src/control-plane/etcd/index.ts';
import type { Disk } from '../../../src/platform/index.ts';
import { createSeededRandom, createSimulatedWorld, type SimulatedDisk } from '../../../src/platform/simulated/index.ts';
import { putNow, remove, show } from './store-conformance.ts';

const flips = 450;

const openOn = (disk: Disk, options: Partial<DiskStoreOptions> = {}) =>
  openDiskStore({ disk, revive: (bytes) => ({ object: undefined, bytes: () => bytes }), ...options });
const contents = async (store: Store) =>
  (await store.range({ key: '/', rangeEnd: prefixRangeEnd('/') })).items.map(show);
const copyOf = (files: ReadonlyMap<string, Uint8Array>): SimulatedDisk => {
  const { disk } = createSimulatedWorld(1);
  for (const [name, bytes] of files) disk.files.set(name, { bytes: bytes.slice() });
  return disk;
};
const filesOf = (disk: SimulatedDisk) => new Map([...disk.files].map(([name, { bytes }]) => [name, bytes.slice()]));
const isData = (name: string) => name !== 'revision';
const flip = (disk: SimulatedDisk, name: string, bit: number) => {
  const { bytes } = disk.files.get(name) as { bytes: Uint8Array };
  bytes[bit >> 3] = (bytes[bit >> 3] as number) ^ (1 << (bit & 7));
};

/** What kill -9 leaves of a store with a snapshot and a log behind it. */
async function busyFiles(): Promise<ReadonlyMap<string, Uint8Array>> {
  const { disk, random } = createSimulatedWorld(1);
  const store = await openOn(disk, { logBytesMin: 8_000 });
  for (let index = 0; index < 220; index++) {
    const key = `/key-${Math.floor(random.next() * 60)}`;
    const written =
      random.next() < 0.15
        ? store.txn({ compare: [], operations: [remove(key)] })
        : putNow(store, key, `${index} ${'x'.repeat(random.next() * 60)}`);
    if (random.next() < 0.5) await written;
  }
  await new Promise((resolve) => setImmediate(resolve));
  expect((await disk.list('')).map((name) => name.split('-')[0])).toEqual(['log', 'revision', 'snapshot']);
  return filesOf(disk);
}

describe('a damaged store', () => {
  it('is never opened without a word, whatever bit is flipped, and gives back all that can be read', async () => {
    const files = await busyFiles();
    const whole = await contents(await openOn(copyOf(files)));
    const random = createSeededRandom(7);
    const names = [...files.keys()];
    const seen = { harmless: 0, log: 0, snapshot: 0 };
    for (let count = 0; count < flips; count++) {
      const disk = copyOf(files);
      const name = names[count % names.length] as string;
      const bytes = files.get(name) as Uint8Array;
      const bit = Math.floor(random.next() * bytes.length * 8);
      flip(disk, name, bit);
      const about = `bit ${bit} of ${name}`;
      const flaws: string[] = [];
      const opened = await openOn(disk, { onFlaw: (report) => flaws.push(report) }).catch((error: unknown) => error);
      if (!(opened instanceof Error)) {
        expect(flaws, about).toEqual([expect.stringMatching(`^${name} is damaged at byte \\d+: nothing is lost$`)]);
        expect(await contents(opened as Store), about).toEqual(whole);
        seen.harmless++;
        continue;
      }
      expect(opened, about).toBeInstanceOf(StoreError);
      const message = new RegExp(
        `^${name} is damaged at byte \\d+: (1 (write|object) is|an unknown number of objects is) lost$`,
      );
      expect(opened.message, about).toMatch(message);
      seen[name.startsWith('log') ? 'log' : 'snapshot']++;

      const reports: string[] = [];
      const salvaged = await contents(await openOn(disk, { onSalvage: (report) => reports.push(report) }));
      expect(reports, about).toEqual([opened.message]);
      // One write to one key is lost: at most this key has another state. createRevision and version follow from it.
      const plain = (states: readonly string[]) => new Set(states.map((state) => state.replace(/ created.*/, '')));
      const [before, after] = [plain(whole), plain(salvaged)];
      const different = new Set(
        [...before, ...after]
          .filter((state) => !before.has(state) || !after.has(state))
          .map((state) => state.split('=')[0]),
      );
      expect(different.size, `${about}: ${[...different].join()}`).toBeLessThanOrEqual(1);
      expect([...(disk.files.get(`damaged/${name}`)?.bytes ?? [])].length).toBe(bytes.length);
      // From now on it is a store like any other.
      const again = await openOn(disk);
      expect(await contents(again), about).toEqual(salvaged);
    }
    expect(seen.harmless).toBeLessThan(flips / 2);
    expect(Math.min(seen.log, seen.snapshot)).toBeGreaterThan(flips / 6);
  });

  it('is noticed in every byte of a log with leases, and a key whose lease is lost gets another', async () => {
    const { disk: first } = createSimulatedWorld(1);
    const store = await openOn(first, { logBytesMin: 1 });
    await store.execute({ type: 'grant', lease: 1n, ttlSeconds: 5 });
    await store.execute({ type: 'put', key: '/a', value: new Uint8Array(300), lease: 1n });
    await new Promise((resolve) => setImmediate(resolve)); // now the log starts with the leases
    await store.execute({ type: 'grant', lease: 2n, ttlSeconds: 5 });
    await store.execute({ type: 'alarm', isRaised: true });
    await store.close();
    const files = filesOf(first);
    const name = 'log-0000000000000002.v2';
    const outcomes: string[] = [];
    for (let byte = 0; byte < (files.get(name) as Uint8Array).length; byte++) {
      const disk = copyOf(files);
      flip(disk, name, byte * 8 + (byte % 8));
      const reports: string[] = [];
      const report = (text: string) => reports.push(text.replace(/.*: /, ''));
      await openOn(disk, { onFlaw: report, onSalvage: report });
      const { leases, isAlarmRaised } = (await openOn(disk)).contents();
      const outcome = `${reports}: ${leases.map(({ id, ttlSeconds }) => `${id} for ${ttlSeconds}`).sort()}, ${isAlarmRaised}`;
      if (outcomes.at(-1) !== outcome) outcomes.push(outcome);
    }
    expect(outcomes).toEqual([
      '1 write is lost: 1 for 3600,2 for 5, true',
      'nothing is lost: 1 for 5,2 for 5, true',
      '1 write is lost: 1 for 5, true',
      'nothing is lost: 1 for 5,2 for 5, true',
      '1 write is lost: 1 for 5,2 for 5, false',
    ]);
  });

  it('says which file is missing, and opens with what is left', async () => {
    const files = await busyFiles();
    const whole = await contents(await openOn(copyOf(files)));
    const all: string[] = [];
    for (const name of [...files.keys()].filter(isData)) {
      const disk = copyOf(files);
      disk.files.delete(name);
      await expect(openOn(disk)).rejects.toMatchObject({
        code: 'corrupt',
        message: `${name} is missing: an unknown number of ${name.startsWith('log') ? 'write' : 'object'}s is lost`,
      });
      all.push(...(await contents(await openOn(disk, { onSalvage: () => undefined }))));
      expect(await contents(await openOn(disk))).not.toEqual([]);
    }
    const keys = (states: readonly string[]) => new Set(states.map((state) => state.split('=')[0]));
    expect([...keys(whole)].filter((key) => !keys(all).has(key))).toEqual([]);
  });

  it('tells the last write before a kill from one that was cut short', async () => {
    const { disk } = createSimulatedWorld(2);
    const store = await openOn(disk);
    for (const key of ['/a', '/b', '/c']) await putNow(store, key, key);
    await new Promise((resolve) => setImmediate(resolve));
    const [[name, bytes]] = [...filesOf(disk)] as [[string, Uint8Array]];
    const damaged = copyOf(filesOf(disk));
    flip(damaged, name, new TextDecoder('latin1').decode(bytes).lastIndexOf('/c') * 8);
    await expect(openOn(damaged)).rejects.toMatchObject({ code: 'corrupt' });
  });

  it('gives writes revisions that nobody has seen yet, once it is salvaged', async () => {
    const { disk } = createSimulatedWorld(3);
    const store = await openOn(disk);
    for (let index = 0; index < 5; index++) await putNow(store, `/${index}`, 'x'.repeat(40));
    const [[name, bytes]] = [...filesOf(disk)] as [[string, Uint8Array]];
    flip(disk, name, bytes.length * 4);
    const salvaged = await openOn(disk, { onSalvage: () => undefined });
    expect(await putNow(salvaged, '/new', '1')).toBe(8);
    expect(await contents(salvaged)).toHaveLength(5);
  });
});

describe('a log that has become shorter', () => {
  const log = 'log-0000000000000001.v2';
  /** A store with 100 writes that was closed, or killed. */
  const written = async (end: 'close' | 'kill') => {
    const { disk } = createSimulatedWorld(4);
    const store = await openOn(disk);
    for (let index = 0; index < 100; index++) await putNow(store, `/${index}`, 'x'.repeat(40));
    if (end === 'close') await store.close();
    return disk;
  };
  const cutTo = (disk: SimulatedDisk, part: number) => {
    const { bytes } = disk.files.get(log) as { bytes: Uint8Array };
    disk.files.set(log, { bytes: bytes.slice(0, bytes.length * part) });
  };

  it.each(['close', 'kill'] as const)('is refused after a %s, and opens with what is left', async (end) => {
    const disk = await written(end);
    cutTo(disk, 0.5);
    const message = /^log-0{15}1\.v2 is damaged at byte \d+: \d+ writes are lost$/;
    await expect(openOn(disk)).rejects.toMatchObject({ code: 'corrupt', message: expect.stringMatching(message) });
    const salvaged = await openOn(disk, { onSalvage: () => undefined });
    expect((await contents(salvaged)).length).toBeGreaterThan(45);
    expect(await putNow(salvaged, '/new', '1')).toBeGreaterThan(end === 'close' ? 101 : 70);
    await salvaged.close();
    expect((await contents(await openOn(disk))).length).toBeGreaterThan(46);
  });

  it.each(['close', 'kill'] as const)('is refused after a %s even if only the last write is gone', async (end) => {
    const disk = await written(end);
    cutTo(disk, 0.992);
    await expect(openOn(disk)).rejects.toMatchObject({ message: expect.stringMatching(/: 1 write is lost$/) });
  });

  it('is refused if it is empty or missing', async () => {
    const disk = await written('close');
    cutTo(disk, 0);
    await expect(openOn(disk)).rejects.toThrow(`${log} is damaged at byte 0: 100 writes are lost`);
    disk.files.delete(log);
    await expect(openOn(disk)).rejects.toThrow(`${log} is missing: an unknown number of writes is lost`);
    const salvaged = await openOn(disk, { onSalvage: () => undefined });
    expect(await contents(salvaged)).toEqual([]);
    expect(await putNow(salvaged, '/new', '1')).toBe(103);
  });

  it('is refused if the store is known to have had data, even without a note of its last revision', async () => {
    const { disk } = createSimulatedWorld(4);
    await expect(openOn(disk, { hadData: true })).rejects.toThrow(`${log} is missing`);
    disk.files.set(log, { bytes: new Uint8Array() });
    await expect(openOn(disk, { hadData: true })).rejects.toThrow(`${log} is damaged at byte 0: an unknown number`);
    await (await openOn(disk, { hadData: true, onSalvage: () => undefined })).close();
    expect(await contents(await openOn(disk, { hadData: true }))).toEqual([]);
  });

  it('is noticed although the file with the last revision has started again', async () => {
    const disk = await written('close');
    disk.files.set('revision', { bytes: new Uint8Array(70_000) });
    const store = await openOn(disk);
    await store.close();
    expect(disk.files.get('revision')?.bytes.length).toBeLessThan(100);
    cutTo(disk, 0.5);
    await expect(openOn(disk)).rejects.toMatchObject({ code: 'corrupt' });
  });
});

describe('files of the first format', () => {
  const folder = path.join(import.meta.dirname, 'testdata', 'first-format');
  const read = async () =>
    new Map(
      await Promise.all(
        (await readdir(folder)).map(
          async (name) => [name, new Uint8Array(await readFile(path.join(folder, name)))] as const,
        ),
      ),
    );
  const expected = [
    '/key-1=changed@14 created 2 version 2',
    ...[10, 11, 12, 3, 4, 5, 6, 7, 8, 9].map(
      (key) => `/key-${key}=value ${key}, 값 ${key}@${key + 1} created ${key + 1} version 1`,
    ),
    '/last=x@15 created 15 version 1',
  ];

  it('are read, and go with the first snapshot', async () => {
    const disk = copyOf(await read());
    const store = await openOn(disk, { logBytesMin: 300 });
    expect(await contents(store)).toEqual(expected);
    expect(await putNow(store, '/new', '1')).toBe(16);
    await store.close();
    const again = await openOn(disk, { logBytesMin: 300 });
    expect(await contents(again)).toEqual([...expected, '/new=1@16 created 16 version 1']);
    for (let index = 0; index < 40; index++) await putNow(again, '/new', '1'.repeat(40));
    await new Promise((resolve) => setImmediate(resolve));
    expect((await disk.list('')).filter((name) => !name.endsWith('.v2'))).toEqual(['revision']);
  });

  it('are refused where they are damaged, and salvaged', async () => {
    const files = await read();
    for (const [name, bytes] of files) {
      const last = name.startsWith('log') ? 38 : 0; // the last write of a log can't be told from one that was cut short
      for (let bit = 0; bit < (bytes.length - last) * 8; bit += 37) {
        const disk = copyOf(files);
        flip(disk, name, bit);
        await expect(openOn(disk), `bit ${bit} of ${name}`).rejects.toMatchObject({ code: 'corrupt' });
        const salvaged = await contents(await openOn(disk, { onSalvage: () => undefined }));
        expect(salvaged.length, `bit ${bit} of ${name}`).toBeGreaterThanOrEqual(expected.length - 1);
      }
    }
  });
});
