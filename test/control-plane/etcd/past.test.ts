// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { type Etcd, openDiskStore, prefixRangeEnd, type Store } from '../../../src/control-plane/etcd/index.ts';
import { countToRemove } from '../../../src/control-plane/etcd/past/segment.ts';
import { storeFiles } from '../../../src/control-plane/etcd/wal/file-names.ts';
import { DiskError, subDisk } from '../../../src/platform/index.ts';
import {
  createSimulatedWorld,
  type SimulatedDisk,
  type SimulatedWorld,
} from '../../../src/platform/simulated/index.ts';
import { put, putNow, remove, show } from './store-conformance.ts';

const all = { key: '/', rangeEnd: prefixRangeEnd('/') };
const contentsAt = async (store: Store, revision: number) =>
  (await store.range({ ...all, revision, past: true })).items.map(show);

/** Opens a store whose past is in a folder beside it. The log is short, so that snapshots replace files often. */
function openOn(
  disk: SimulatedDisk,
  world: SimulatedWorld,
  problems: string[],
  bytesMax?: number,
  logBytesMin = 1_500,
): Promise<Etcd> {
  return openDiskStore({
    disk: subDisk(disk, 'etcd'),
    revive: (bytes) => ({ object: undefined, bytes: () => bytes }),
    logBytesMin,
    past: {
      disk: subDisk(disk, 'past'),
      clock: world.clock,
      leaveOut: ['/leases/'],
      onProblem: (line) => problems.push(line),
      ...(bytesMax === undefined ? {} : { bytesMax }),
    },
  });
}

/** Compacts everything that the store allows to be compacted. */
const compact = (store: Store) => store.compact(store.status().revision).catch(() => undefined);
/** So long that all old files are taken over. */
const quietMs = 3_600_000;

describe('the past', () => {
  it('answers like the live store did at each revision, though it was compacted and killed again and again', async () => {
    for (let seed = 1; seed <= 12; seed++) {
      const world = createSimulatedWorld(seed);
      const { random } = world;
      const problems: string[] = [];
      let { disk } = world;
      const answers = new Map<number, readonly string[]>();
      for (let life = 0; life < 4; life++) {
        const store = await openOn(disk, world, problems);
        for (const revision of answers.keys()) if (revision > store.status().revision) answers.delete(revision);
        for (let index = 0; index < 60; index++) {
          const key = `/key-${Math.floor(random.next() * 8)}`;
          if (random.next() < 0.2) await store.txn({ compare: [], operations: [remove(key)] });
          else if (random.next() < 0.25) await putNow(store, '/leases/a', String(index));
          else await store.txn({ compare: [], operations: [put(key, String(index)), put(`${key}/b`, 'x'.repeat(40))] });
          const { revision } = store.status();
          answers.set(revision, await contentsAt(store, revision));
          if (random.next() < 0.1) await compact(store);
        }
        if (random.next() < 0.7) await world.clock.advance(random.next() * 60_000);
        await compact(store);
        expect(store.status().earliestRevision, `seed ${seed}`).toBe(1);
        for (const [revision, answer] of answers)
          expect(await contentsAt(store, revision), `seed ${seed}, revision ${revision}`).toEqual(
            revision < store.status().compactRevision ? withoutLeases(answer) : answer,
          );
        if (random.next() < 0.5) await putNow(store, '/late', 'x'.repeat(1_500)); // its snapshot is interrupted
        disk = disk.crash();
      }
      expect(problems).toEqual([]);
    }
  });

  it('knows which keys had a lease', async () => {
    const world = createSimulatedWorld(1);
    const store = await openOn(world.disk, world, []);
    await store.execute({ type: 'grant', lease: 7n, ttlSeconds: 60 });
    const { revision } = await store.execute({ type: 'put', key: '/lock', value: new Uint8Array(1), lease: 7n });
    for (let index = 0; index < 100; index++) await putNow(store, '/leases/a', 'x'.repeat(100));
    await world.clock.advance(quietMs);
    await compact(store);
    expect((await store.range({ ...all, revision, past: true })).items.map(({ lease }) => lease)).toEqual([7n]);
  });

  it('removes the oldest revisions when it has grown to its limit, and says which is the earliest', async () => {
    const world = createSimulatedWorld(1);
    const store = await openOn(world.disk, world, [], 10_000);
    for (let index = 0; index < 1_000; index++) await putNow(store, `/key-${index % 5}`, `${index}`);
    await world.clock.advance(quietMs);
    await compact(store);
    const { earliestRevision } = store.status();
    expect(earliestRevision).toBeGreaterThan(500);
    expect(earliestRevision).toBeLessThan(950);
    await expect(contentsAt(store, earliestRevision - 1)).rejects.toMatchObject({ code: 'compacted' });
    expect(await contentsAt(store, earliestRevision)).toHaveLength(5);
    const bytes = [...world.disk.files]
      .filter(([name]) => name.startsWith('past/'))
      .map(([, file]) => file.bytes.length);
    expect(bytes.reduce((sum, length) => sum + length, 0)).toBeLessThan(10_000);
  });

  it('needs a small part of the bytes that were written, and reads them across its blocks', async () => {
    const world = createSimulatedWorld(1);
    const store = await openOn(world.disk, world, [], undefined, 400_000);
    const valueOf = (index: number) => `${'an object that changes little '.repeat(70)}${index}`;
    const answers = new Map<number, readonly string[]>();
    for (let index = 0; index < 500; index++) {
      const revision = await putNow(store, '/pod', valueOf(index));
      answers.set(revision, await contentsAt(store, revision));
    }
    await world.clock.advance(quietMs);
    await compact(store);
    const logs = [...world.disk.files].filter(([name]) => name.startsWith('past/log-'));
    expect(logs.map(([, { bytes }]) => bytes.length < 40_000)).toEqual([true, true]);
    for (const [revision, answer] of answers) expect(await contentsAt(store, revision)).toEqual(answer);
  });

  it('reads files that are not compressed, as earlier releases have left them', async () => {
    const world = createSimulatedWorld(1);
    const first = await openOn(world.disk, world, []);
    const answers = new Map<number, readonly string[]>();
    for (let index = 0; index < 200; index++) {
      const revision = await putNow(first, `/key-${index % 5}`, `${index}`);
      answers.set(revision, await contentsAt(first, revision));
    }
    await compact(first);
    await first.close();
    for (const name of ['log', 'snapshot'] as const)
      for (const file of storeFiles(await world.disk.list('etcd'), name).slice(0, -1)) {
        await world.disk.writeAtomic(`past/${file.name}`, (await world.disk.read(`etcd/${file.name}`)) as Uint8Array);
        await world.disk.remove(`etcd/${file.name}`);
      }
    expect((await world.disk.list('past')).length).toBeGreaterThan(5);

    const store = await openOn(world.disk, world, []);
    for (const [revision, answer] of answers) expect(await contentsAt(store, revision)).toEqual(answer);
  });

  it('refuses a compacted revision without `past`, and keys that it leaves out', async () => {
    const world = createSimulatedWorld(1);
    const store = await openOn(world.disk, world, []);
    for (let index = 0; index < 10; index++) await putNow(store, '/leases/a', String(index));
    await compact(store);
    await expect(store.range({ ...all, revision: 5 })).rejects.toMatchObject({ code: 'compacted' });
    await expect(store.range({ key: '/leases/a', revision: 5, past: true })).rejects.toMatchObject({
      code: 'compacted',
    });
  });

  it('sets a damaged file aside with a line in the log, and goes on with later revisions', async () => {
    const world = createSimulatedWorld(1);
    const problems: string[] = [];
    const store = await openOn(world.disk, world, problems);
    for (let index = 0; index < 200; index++) await putNow(store, `/key-${index % 5}`, `${index}`);
    await world.clock.advance(quietMs);
    await compact(store);
    const [log, file] = [...world.disk.files].find(([name]) => name.startsWith('past/log-')) as [
      string,
      { bytes: Uint8Array },
    ];
    file.bytes.fill(0, 100, 130);
    await expect(contentsAt(store, 5)).rejects.toMatchObject({ code: 'compacted' });
    const { earliestRevision } = store.status();
    expect(problems).toEqual([
      `${log.slice('past/'.length)} is damaged, so the past before revision ${earliestRevision} is gone`,
    ]);
    expect([...world.disk.files.keys()].filter((name) => name.startsWith('past/damaged/'))).toEqual([
      log.replace('past/', 'past/damaged/'),
    ]);
    expect(await contentsAt(store, earliestRevision)).toHaveLength(5);
    expect(await putNow(store, '/a', '1')).toBe(202);
  });

  it('notices a flipped bit anywhere in its files when it reads them', async () => {
    const world = createSimulatedWorld(1);
    const first = await openOn(world.disk, world, []);
    for (let index = 0; index < 100; index++) await putNow(first, `/key-${index % 5}`, `${index}`);
    await world.clock.advance(quietMs);
    await compact(first);
    await first.close();
    const names = [...world.disk.files.keys()].filter((name) => name.startsWith('past/'));
    expect(names.length).toBeGreaterThan(5);
    for (let count = 0; count < 100; count++) {
      const name = names[count % names.length] as string;
      const { disk } = createSimulatedWorld(1);
      for (const [path, { bytes }] of world.disk.files) disk.files.set(path, { bytes: bytes.slice() });
      const { bytes } = disk.files.get(name) as { bytes: Uint8Array };
      const byte = Math.floor(world.random.next() * bytes.length);
      bytes[byte] = (bytes[byte] as number) ^ (1 << (count % 8));
      const problems: string[] = [];
      await contentsAt(await openOn(disk, world, problems), Number(/\d+/.exec(name)?.[0])).catch(() => undefined);
      expect(problems, `byte ${byte}`).toEqual([expect.stringContaining(`${name.slice('past/'.length)} is damaged`)]);
    }
  });

  it('accepts no snapshot that lacks some of its keys', async () => {
    const world = createSimulatedWorld(1);
    const problems: string[] = [];
    const store = await openOn(world.disk, world, problems);
    for (let index = 0; index < 400; index++) await putNow(store, `/key-${index % 5}`, `${index}`);
    await world.clock.advance(quietMs);
    await compact(store);
    const [name, file] = [...world.disk.files].find(([path]) => path.startsWith('past/snapshot-')) as [
      string,
      { bytes: Uint8Array },
    ];
    const revision = Number(/\d+/.exec(name)?.[0]);
    expect(await contentsAt(store, revision)).toHaveLength(5);
    await world.clock.advance(quietMs); // what was read is forgotten
    const middle = Math.floor(file.bytes.length / 2);
    file.bytes.fill(0, middle, middle + 4);
    await expect(contentsAt(store, revision)).rejects.toMatchObject({ code: 'compacted' });
    expect(problems).toEqual([expect.stringContaining(`${name.slice('past/'.length)} is damaged`)]);
  });

  it('loses its oldest files first, and only whole segments', () => {
    const files = [
      { kind: 'log', revision: 1 },
      { kind: 'snapshot', revision: 10 },
      { kind: 'log', revision: 10 },
      { kind: 'log', revision: 15 },
      { kind: 'snapshot', revision: 20 },
      { kind: 'log', revision: 20 },
    ] as const;
    const sizes = [4, 1, 3, 3, 1, 3];
    const countFor = (bytesMax: number) => countToRemove(files, sizes, bytesMax);
    expect([15, 14, 11, 10, 4, 3].map(countFor)).toEqual([0, 1, 1, 4, 4, 6]);
  });

  it('leaves the live store alone if there is no room for the past', async () => {
    const world = createSimulatedWorld(1);
    const problems: string[] = [];
    const full: SimulatedDisk = {
      ...world.disk,
      writeAtomic: (name, content) =>
        name.startsWith('past/')
          ? Promise.reject(new DiskError('ENOSPC', 'no space left on device'))
          : world.disk.writeAtomic(name, content),
    };
    const store = await openOn(full, world, problems);
    for (let index = 0; index < 300; index++) await putNow(store, `/key-${index % 5}`, `${index}`);
    await world.clock.advance(quietMs);
    expect(problems[0]).toMatch(/^the past before revision \d+ is gone: no space left on device$/);
    const again = await openOn(world.disk.crash(), world, []);
    expect((await again.range(all)).items.map(show)).toEqual((await store.range(all)).items.map(show));
  });
});

function withoutLeases(answer: readonly string[]): readonly string[] {
  return answer.filter((state) => !state.startsWith('/leases/'));
}
