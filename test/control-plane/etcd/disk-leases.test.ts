import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { createDeferred, encodeText } from '../../../src/base/index.ts';
import {
  afterAllKeys,
  type Command,
  type DiskStoreOptions,
  type Etcd,
  openDiskStore,
  reviveAsBytes,
  writeStoreFiles,
} from '../../../src/control-plane/etcd/index.ts';
import type { Disk } from '../../../src/platform/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { show } from './store-conformance.ts';

const openOn = (disk: Disk, options: Partial<DiskStoreOptions> = {}) =>
  openDiskStore({ disk, revive: reviveAsBytes, ...options });
const write = (key: string, lease?: bigint): Command => ({
  type: 'put',
  key,
  value: encodeText('1'),
  ...(lease === undefined ? {} : { lease }),
});
const grant = (lease: bigint, ttlSeconds = 60): Command => ({ type: 'grant', lease, ttlSeconds });
const stateOf = (etcd: Etcd) => {
  const { items, leases, isAlarmRaised, revision } = etcd.contents();
  return { revision, items: items.map((item) => `${show(item)} ${item.lease}`), leases, isAlarmRaised };
};

describe('leases, the alarm and the compaction on disk', () => {
  it('are all there after a kill, from logs and from snapshots', async () => {
    for (let seed = 1; seed <= 30; seed++) {
      const world = createSimulatedWorld(seed);
      const below = (count: number) => Math.floor(world.random.next() * count);
      let { disk } = world;
      let etcd = await openOn(disk, { logBytesMin: 400 });
      for (let life = 0; life < 4; life++) {
        for (let count = below(30); count > 0; count--) {
          const lease = BigInt(below(4) - 5);
          const commands: Command[] = [
            grant(lease, below(9)),
            write(`\xff${below(5)}`, lease),
            write(`\xff${below(5)}`),
            { type: 'revoke', lease },
            { type: 'alarm', isRaised: below(4) === 0 },
            { type: 'compact', revision: etcd.status().revision },
          ];
          await etcd.execute(commands[below(commands.length)] as Command).catch(() => undefined);
        }
        const [before, { compactRevision }] = [stateOf(etcd), etcd.status()];
        // A grant that the kill interrupts is there or not. It makes recovery start a new log.
        etcd.execute(grant(99n)).catch(() => undefined);
        for (let turns = below(6); turns > 0; turns--) await Promise.resolve();
        disk = disk.crash();
        etcd = await openOn(disk, { logBytesMin: 400 });
        await etcd.execute({ type: 'revoke', lease: 99n }).catch(() => undefined);
        expect(stateOf(etcd), `seed ${seed}`).toEqual(before);
        expect(etcd.status().compactRevision).toBeGreaterThanOrEqual(compactRevision);
      }
    }
  });

  it('give a lease its full time again after a restart, and then delete its keys for good', async () => {
    const { disk, clock } = createSimulatedWorld(1);
    const first = await openOn(disk, { clock });
    await first.execute(grant(1n, 10));
    await first.execute(write('a', 1n));
    await clock.advance(9000);
    await first.close();
    const second = await openOn(disk, { clock });
    await clock.advance(9999);
    expect(await second.lease(1n)).toEqual({ id: 1n, grantedSeconds: 10, remainingSeconds: 0, keys: ['a'] });
    await clock.advance(1);
    expect(stateOf(await openOn(disk.crash()))).toEqual({ revision: 3, items: [], leases: [], isAlarmRaised: false });
  });

  it('are not shown before they are durable, not even by a refusal', async () => {
    const { disk } = createSimulatedWorld(1);
    const slow = createDeferred<void>();
    const etcd = await openOn({
      ...disk,
      async openAppend(name) {
        const file = await disk.openAppend(name);
        return { ...file, sync: () => slow.promise.then(() => file.sync()) };
      },
    });
    const answered: unknown[] = [];
    const asked = [
      etcd.execute(grant(1n)),
      etcd.execute(write('a', 1n)),
      etcd.execute(grant(1n)),
      etcd.execute({ type: 'transaction', conditions: [], success: [{ type: 'read', key: 'a' }], failure: [] }),
      etcd.execute({ type: 'compact', revision: 2 }),
      etcd.lease(1n),
    ].map((answer) => answer.catch(() => undefined).then((result) => answered.push(result)));
    await new Promise((resolve) => setImmediate(resolve));
    const { count } = await etcd.execute({ type: 'read', key: 'a', rangeEnd: afterAllKeys });
    expect([answered, count, await etcd.leases()]).toEqual([[], 0, []]);
    expect(stateOf(etcd)).toEqual({ revision: 1, items: [], leases: [], isAlarmRaised: false });
    slow.resolve();
    await Promise.all(asked);
    expect(etcd.status()).toMatchObject({ revision: 2, compactRevision: 2 });
  });

  it('go into the files of a new store', async () => {
    const first = await openOn(createSimulatedWorld(1).disk);
    for (const command of [grant(1n), write('a', 1n), write('a', 1n), write('b')]) await first.execute(command);
    await first.execute({ type: 'alarm', isRaised: true });
    const { disk } = createSimulatedWorld(2);
    await writeStoreFiles(disk, first.contents());
    const second = await openOn(disk.crash());
    expect(stateOf(second)).toEqual(stateOf(first));
    expect((await second.execute({ type: 'revoke', lease: 1n })).revision).toBe(5);
  });

  it('replace those of a store with the same revision', async () => {
    const { disk } = createSimulatedWorld(1);
    const first = await openOn(disk);
    for (const command of [grant(1n), write('a'), grant(2n), grant(3n)]) await first.execute(command);
    await first.close();
    await writeStoreFiles(disk, { ...first.contents(), leases: [{ id: 4n, ttlSeconds: 5 }] });
    expect(await (await openOn(disk)).leases()).toEqual([4n]);
  });

  it('are added to the files of an older lab, whose keys come back as bytes', async () => {
    const { disk } = createSimulatedWorld(1);
    const folder = path.join(import.meta.dirname, 'testdata', 'before-leases');
    for (const name of await readdir(folder)) await disk.writeAtomic(name, await readFile(path.join(folder, name)));
    const older = await openOn(disk);
    for (const command of [grant(1n), write('/b', 1n)]) await older.execute(command);
    expect(stateOf(await openOn(disk.crash())).items).toEqual([
      '/a=1@6 created 2 version 2 undefined',
      '/b=1@7 created 4 version 2 1',
      '/\xc3\xa9=1@5 created 5 version 1 undefined',
      '/\xea\xb0\x92=1@3 created 3 version 1 undefined',
    ]);
  });
});
