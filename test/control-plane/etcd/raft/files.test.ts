// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { encodeText } from '../../../../src/base/index.ts';
import { openMemoryStore } from '../../../../src/control-plane/etcd/index.ts';
import { openMembers } from '../../../../src/control-plane/etcd/raft/index.ts';
import { createSimulatedWorld, type SimulatedWorld } from '../../../../src/platform/simulated/index.ts';
import { openEnsemble } from './ensemble.ts';

const testing = { logBytesMin: 500, keptEntries: 3 };

/** The same world after a power failure. */
const afterCrash = (world: SimulatedWorld, seed: number) => ({
  ...createSimulatedWorld(seed),
  disk: world.disk.crash(),
});

async function passTurns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await Promise.resolve();
}

/** The files of three members that have made snapshots. */
async function usedWorld(): Promise<SimulatedWorld> {
  const { world, members, put } = await openEnsemble({ testing });
  for (let count = 0; count < 9; count++) await put(1, 'a', String(count));
  await members.close();
  return world;
}

describe('the files of members', () => {
  it('keep every acknowledged write through power failures at any moment', async () => {
    let world = createSimulatedWorld(1);
    let acknowledged = 0;
    for (let turns = 0; turns < 600; turns += 7) {
      const { etcd, states } = await openEnsemble({ testing }, world);
      expect(new Set(states()).size).toBe(1);
      expect(etcd(2).status().revision).toBeGreaterThanOrEqual(acknowledged);
      void (async () => {
        for (;;) acknowledged = (await etcd(2).execute({ type: 'put', key: 'a', value: encodeText('x') })).revision;
      })();
      await passTurns(turns);
      world = afterCrash(world, turns);
    }
    expect(acknowledged).toBeGreaterThan(100);
    expect((await world.disk.list('etcd-1')).length).toBeLessThanOrEqual(6);
  });

  it('get a snapshot of many keys in slices, while writes go on', async () => {
    const { world, clock, members, etcd, put, states } = await openEnsemble({ testing });
    const value = new Uint8Array(100);
    await Promise.all(
      Array.from({ length: 3000 }, (_, key) => etcd(1).execute({ type: 'put', key: `k${key}`, value })),
    );
    await Promise.all([put(1, 'a'), etcd(1).execute({ type: 'delete', key: 'k999' })]);
    await put(1, 'k998');
    await clock.advance(0);
    const before = states();
    await members.close();
    expect(await world.disk.list('etcd-3')).toEqual(['log-00000002', 'revision', 'snapshot']);
    expect((await openEnsemble({}, world)).states()).toEqual(before);
  });

  it('are made from contents, also if the first try is interrupted', async () => {
    const store = openMemoryStore();
    await store.execute({ type: 'grant', lease: -7n, ttlSeconds: 60 });
    await store.execute({ type: 'put', key: '\xff\x00', value: encodeText('x'), lease: -7n });
    const contents = store.contents();
    for (let turns = 0; turns < 400; turns += 9) {
      const world = createSimulatedWorld(turns);
      void openMembers({ ...world, count: 3, contents });
      await passTurns(turns);
      const second = await openEnsemble({ contents }, afterCrash(world, 1000));
      const { etcd, states } = await openEnsemble({ hadData: true }, afterCrash(second.world, 1001));
      expect(states()).toEqual(Array(3).fill('\xff\x00=x'));
      expect(await etcd(3).lease(-7n)).toMatchObject({ grantedSeconds: 60, keys: ['\xff\x00'] });
    }
  });

  it('are refused if a bit has flipped, an end is cut off or a file is gone', async () => {
    const world = await usedWorld();
    const open = () => openMembers({ ...world, count: 3 });
    const paths = [...world.disk.files.keys()].filter((path) => /^etcd-2\/(log|snapshot)/.test(path));
    expect(paths).toHaveLength(2);
    for (const path of paths) {
      const file = world.disk.files.get(path) as { bytes: Uint8Array };
      const { bytes } = file;
      for (let offset = 0; offset < bytes.length; offset += 5) {
        for (const wrong of [bytes.with(offset, (bytes[offset] as number) ^ 4), bytes.slice(0, offset)]) {
          file.bytes = wrong;
          await expect(open()).rejects.toThrow(`the file ${path} is damaged at byte`);
        }
      }
      file.bytes = bytes;
      world.disk.files.delete(path);
      await expect(open()).rejects.toThrow(`the file ${path} is missing`);
      world.disk.files.set(path, file);
    }
  });

  it('are replaced with the help of a quorum, if that is wanted', async () => {
    const world = await usedWorld();
    world.disk.files.delete('etcd-1/snapshot');
    const reports: string[] = [];
    const { members, states } = await openEnsemble({ onSalvage: (report) => reports.push(report) }, world);
    expect([states(), reports]).toEqual([
      Array(3).fill('a=8'),
      ['the file etcd-1/snapshot is missing. etcd-1 has got all data again from the other members. Nothing is lost.'],
    ]);
    await members.close();
    for (const name of ['etcd-1', 'etcd-2']) world.disk.files.delete(`${name}/snapshot`);
    await expect(openEnsemble({ onSalvage: () => undefined }, world)).rejects.toMatchObject({ code: 'corrupt' });
  });

  it('stop only the member whose disk fails', async () => {
    const failures: string[] = [];
    const { world, members, put, states, clock } = await openEnsemble({ onFailure: (name) => failures.push(name) });
    world.disk.failNextSync = true;
    expect([await put(2, 'a'), failures]).toEqual([2, ['etcd-1']]);
    await members.setTrouble('etcd-1', {});
    await clock.advance(200);
    expect(states()).toEqual(Array(3).fill('a=x'));
  });
});
