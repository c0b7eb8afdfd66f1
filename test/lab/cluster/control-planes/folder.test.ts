// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { decodeText, encodeText } from '../../../../src/base/index.ts';
import { Ensemble } from '../../../../src/lab/cluster/control-planes/etcd-members.ts';
import { folderHome } from '../../../../src/lab/cluster/control-planes/index.ts';
import type { Disk } from '../../../../src/platform/index.ts';
import { createSimulatedWorld, type SimulatedDisk } from '../../../../src/platform/simulated/index.ts';
import { passUntil } from '../../../support/pass-until.ts';

function createLab() {
  const { clock, random, disk } = createSimulatedWorld(1);
  const world = { clock, machineClock: clock, random };
  const lines: string[] = [];
  const open = async (on: Disk, hadData = true, salvage = false) => {
    const home = folderHome({ disk: on, hadData, salvage, log: (line) => lines.push(line) });
    const ensemble = new Ensemble(home, world, await home.open(world));
    return {
      ensemble,
      resize: (count: number) => ensemble.resize(count, async () => undefined),
      put: async (value: string, lease?: bigint) =>
        (
          await ensemble
            .newest()
            .execute({ type: 'put', key: 'key', value: encodeText(value), ...(lease && { lease }) })
        ).revision,
      async read(revision = 0) {
        const { items } = await ensemble.newest().range({ key: 'key', revision, past: true });
        return decodeText(items[0]?.value.bytes() ?? new Uint8Array());
      },
    };
  };
  /** Lets time pass until the work is done. */
  const finish = <T>(work: Promise<T>) => passUntil(clock, work, 60_000);
  return { clock, disk, lines, open, finish };
}

/** Loses its power before the change with this number, once it is armed. */
function failing(disk: SimulatedDisk) {
  const state = { changesLeft: Number.POSITIVE_INFINITY, after: undefined as SimulatedDisk | undefined };
  const counted =
    <A extends unknown[], R>(change: (...args: A) => R) =>
    (...args: A) => {
      if (state.changesLeft-- === 0) state.after = disk.crash();
      return change(...args);
    };
  const { writeAtomic, remove, openAppend } = disk;
  const changes = { writeAtomic: counted(writeAtomic), remove: counted(remove), openAppend: counted(openAppend) };
  return { state, disk: { ...disk, ...changes } };
}

describe("the lab's folder", () => {
  it('keeps the files that the user has in it, while the number of members changes', async () => {
    const lab = createLab();
    const files = [
      'etcd/notes.md',
      'etcd/log-rotation.md',
      'etcd/past/2026.txt',
      'etcd/snapshot/db',
      'etcd/snapshot-20270103',
      'raft/log-1',
      'raft/paper.pdf',
    ];
    for (const file of files) await lab.disk.writeAtomic(file, encodeText('mine'));
    const { put, resize, read } = await lab.open(lab.disk, false);
    await put('value');
    await lab.finish(resize(3));
    await lab.disk.writeAtomic('raft/etcd-3/notes.md', encodeText('mine'));
    for (const count of [1, 3, 1]) await lab.finish(resize(count));
    expect(await read()).toBe('value');
    for (const file of files) expect(await lab.disk.read(file), file).toEqual(encodeText('mine'));
    expect([await lab.disk.list('raft'), await lab.disk.list('raft/etcd-3')]).toEqual([
      ['etcd-3', 'log-1', 'paper.pdf'],
      ['notes.md'],
    ]);
  });

  it.each([
    [1, 3],
    [3, 1],
  ])('loses nothing if the power fails at any step from %i members to %i', async (from, to) => {
    const counts = new Set<number>();
    for (let step = 0, isComplete = false; !isComplete; step++) {
      const lab = createLab();
      const { state, disk } = failing(lab.disk);
      const before = await lab.open(disk, false);
      await before.put('old');
      await lab.finish(before.resize(from));
      const revision = await before.put('new');
      state.changesLeft = step;
      void before.resize(to).then(() => (isComplete = true));
      await lab.clock.advanceUntil(() => isComplete || state.after !== undefined, 60_000);
      const after = await lab.finish(lab.open(state.after ?? lab.disk.crash()));
      counts.add(after.ensemble.members.list().length);
      expect([step, await after.read(), await after.put('newer')]).toEqual([step, 'new', revision + 1]);
      await lab.finish(after.resize(to));
      expect(await after.read()).toBe('newer');
    }
    expect([...counts]).toEqual([from, to]);
  });

  it('lets a control plane leave before its member is removed', async () => {
    const lab = createLab();
    const { ensemble, resize } = await lab.open(lab.disk, false);
    await lab.finish(resize(5));
    const left: string[] = [];
    const leave = async ({ name }: { name: string }) => {
      await lab.clock.sleep(1000);
      left.push(`${name} of ${ensemble.members.list().length}`);
    };
    await lab.finish(ensemble.resize(3, leave));
    expect(left).toEqual(['etcd-5 of 5', 'etcd-4 of 4']);
  });

  it('keeps the old members if the disk is full', async () => {
    const lab = createLab();
    const etcd = await lab.open(lab.disk, false);
    await etcd.put('x'.repeat(100_000));
    lab.disk.capacityBytes = [...lab.disk.files.values()].reduce((sum, { bytes }) => sum + bytes.length, 150_000);
    await expect(lab.finish(etcd.resize(3))).rejects.toThrow(/space/);
    expect(etcd.ensemble.members.list()).toHaveLength(1);
    expect(await lab.disk.list('raft')).toEqual([]);
    expect(await etcd.read()).toHaveLength(100_000);
  });

  it('keeps the past and the leases while the number changes, also after a compaction and a restart', async () => {
    const lab = createLab();
    let etcd = await lab.open(lab.disk, false);
    await etcd.ensemble.newest().execute({ type: 'grant', lease: 7n, ttlSeconds: 60 });
    const revisions: number[] = [];
    for (const count of [3, 1, 5]) {
      revisions.push(await etcd.put(`before ${count}`, 7n));
      await lab.finish(etcd.resize(count));
    }
    revisions.push(await etcd.put('under 5', 7n));
    const last = await etcd.put('last', 7n);
    await lab.clock.advance(1000);
    await etcd.ensemble.newest().compact(last);
    await lab.finish(etcd.ensemble.members.close());
    etcd = await lab.finish(lab.open(lab.disk));
    await lab.clock.advance(1000);
    const past = await lab.finish(Promise.all(revisions.map(etcd.read)));
    expect(past).toEqual(['before 3', 'before 1', 'before 5', 'under 5']);
    for (const revision of revisions) {
      const { items } = await lab.finish(etcd.ensemble.newest().range({ key: 'key', revision, past: true }));
      expect([revision, items[0]?.lease]).toEqual([revision, 7n]);
    }
    expect(etcd.ensemble.newest().status().earliestRevision).toBe(1);
    await lab.clock.advance(61_000);
    expect(await etcd.read()).toBe('');
    expect(lab.lines).toEqual([]);
  });

  it('keeps the past of a new lab that has three members before its first write', async () => {
    const lab = createLab();
    const store = await lab.open(lab.disk, false);
    await lab.finish(store.resize(3));
    await lab.clock.advance(1000);
    const first = await lab.finish(store.put('first'));
    const second = await lab.finish(store.put('second'));
    await lab.clock.advance(1000);
    await lab.finish(store.ensemble.newest().compact(second));
    await lab.clock.advance(1000);
    expect(lab.lines).toEqual([]);
    expect(await store.read(first)).toBe('first');
  });

  it('starts with three members although the archive is damaged', async () => {
    const lab = createLab();
    const before = await lab.open(lab.disk, false);
    await lab.finish(before.resize(3));
    await before.put('kept');
    await lab.finish(before.ensemble.members.close());
    for (const [name, file] of lab.disk.files)
      if (name.startsWith('etcd/')) file.bytes = file.bytes.map((byte) => ~byte);
    const after = await lab.finish(lab.open(lab.disk));
    await lab.clock.advance(1000);
    const revision = await after.put('archived');
    await after.put('last');
    await lab.finish(after.resize(1));
    expect([await lab.finish(after.read(revision)), await after.read()]).toEqual(['archived', 'last']);
  });
});

describe('a damaged folder of three members', () => {
  /** The archive has "archived". Only the members have "last". Then the process dies, and these files are removed. */
  async function damagedLab(removed: RegExp, inUse?: string, isThirdBehind = false) {
    const lab = createLab();
    const before = await lab.open(lab.disk, false);
    await before.put('old');
    await lab.finish(before.resize(3));
    if (isThirdBehind) await before.ensemble.members.setTrouble('etcd-3', { state: 'Stopped' });
    await before.put('archived');
    await lab.clock.advance(1000);
    await before.put('last');
    await lab.clock.advance(1);
    const disk = lab.disk.crash();
    void before.ensemble.members.close(); // its disk never answers
    for (const name of disk.files.keys()) if (removed.test(name)) disk.files.delete(name);
    if (inUse !== undefined) await disk.writeAtomic('in-use', encodeText(inUse));
    lab.lines.length = 0;
    return { ...lab, disk, start: (salvage: boolean, on: Disk = disk) => lab.finish(lab.open(on, true, salvage)) };
  }
  const twoMembers = /^raft\/etcd-[12]/;

  it.each([
    [twoMembers, undefined, 'the file raft/etcd-1/snapshot is missing; the file raft/etcd-2/', 'last', 1],
    [/^raft.*log-/, undefined, 'the file raft/etcd-1/log-', 'archived', 1],
    [/^raft/, undefined, 'the file raft/etcd-1/snapshot is missing', 'archived', 1],
    [/^raft|^etcd/, undefined, 'the file raft/etcd-1/snapshot is missing', '', 1],
    [/^in-use/, undefined, 'the file in-use is missing', 'last', 3],
    [/^in-use/, '', 'the file in-use must say etcd or raft', 'last', 3],
    [/^raft/, 'junk', 'the file in-use must say etcd or raft', 'archived', 1],
  ])('is refused without %s (in-use: %j), and salvaged', async (removed, inUse, report, value, count) => {
    const lab = await damagedLab(removed, inUse);
    await expect(lab.start(false)).rejects.toThrow(new RegExp(`^${report}`));
    const salvaged = await lab.start(true);
    expect([await salvaged.read(), salvaged.ensemble.members.list().length]).toEqual([value, count]);
    expect(lab.lines.join()).toContain(report);
    await salvaged.put('newer');
    await lab.finish(salvaged.ensemble.members.close());
    expect(await (await lab.start(false)).read()).toBe('newer');
  });

  it('repairs one member of three without being asked', async () => {
    const lab = await damagedLab(/^raft.etcd-1/);
    const started = await lab.start(false);
    expect([await started.read(), started.ensemble.members.list().length]).toEqual(['last', 3]);
    expect(lab.lines).toEqual([
      'the file raft/etcd-1/snapshot is missing. etcd-1 has got all data again from the other members. Nothing is lost.',
    ]);
  });

  it('takes the archive if the survivor is behind it, says what may be lost, and keeps the files', async () => {
    const lab = await damagedLab(twoMembers, undefined, true);
    const snapshot = await lab.disk.read('raft/etcd-3/snapshot');
    const salvaged = await lab.start(true);
    await lab.finish(salvaged.resize(3));
    expect(await salvaged.read()).toBe('archived');
    expect(lab.lines.join()).toMatch(/from the archive etcd\/.* after revision 3 may be lost.* damaged\/raft-1/);
    expect(await lab.disk.read('damaged/raft-1/etcd-3/snapshot')).toEqual(snapshot);
  });

  it('loses nothing more if the power fails at any step of the salvage', async () => {
    for (let step = 0, isComplete = false; !isComplete; step++) {
      const lab = await damagedLab(twoMembers);
      const { state, disk } = failing(lab.disk);
      state.changesLeft = step;
      void lab.open(disk, true, true).then(() => (isComplete = true));
      await lab.clock.advanceUntil(() => isComplete || state.after !== undefined, 60_000);
      expect([step, await (await lab.start(true, state.after ?? lab.disk.crash())).read()]).toEqual([step, 'last']);
    }
  });

  it('does not mind a newline in in-use', async () => {
    const lab = await damagedLab(/^in-use/, 'raft\r\n');
    expect(await (await lab.start(false)).read()).toBe('last');
  });
});
