// @module-tag cpu-bound
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeText } from '../../../src/base/index.ts';
import { Disks, type LabDisk } from '../../../src/nodes/containers/index.ts';
import { fileBytes, FileError } from '../../../src/linux/kernel/files/inodes.ts';
import { FileSystem } from '../../../src/linux/kernel/files/file-system.ts';
import { joinPath } from '../../../src/linux/kernel/files/path.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { sha256 } from '../../../src/platform/index.ts';

/** A machine whose power can fail. */
function machine(seed = 1) {
  const { clock, disk: first } = createSimulatedWorld(seed);
  const inventory = createSimulatedWorld(seed).disk;
  const errors: unknown[] = [];
  const damages: string[] = [];
  const boot = (disk: typeof first) => ({
    disk,
    disks: new Disks({
      disk,
      inventory,
      reserve: disk.reserve,
      clock,
      onError: (error) => errors.push(error),
      onDamage: (text) => damages.push(text),
    }),
  });
  let running = boot(first);
  return {
    clock,
    errors,
    damages,
    disk: () => running.disk,
    disks: () => running.disks,
    async open(name = 'data') {
      const opening = running.disks.open('claim', name);
      await clock.advance(1);
      return opening;
    },
    /** Another program takes all that is free. */
    fill() {
      running.disk.fill();
    },
    crash() {
      running = boot(running.disk.crash());
    },
  };
}

const filesOf = ({ volume }: LabDisk) => new FileSystem(volume, new Map(), () => 1_000);

function listing(files: FileSystem, folder = '/'): readonly string[] {
  return [...files.children(folder)].flatMap(([name, node]) => {
    const path = joinPath(folder, name);
    const facts = JSON.stringify(node, ['kind', 'mode', 'uid', 'gid', 'target', 'modifiedAtMs']);
    const content = node.kind === 'file' ? sha256(fileBytes(node)) : '';
    return [`${path} ${facts} ${content}`, ...(node.kind === 'folder' ? listing(files, path) : [])];
  });
}

const path = fc
  .array(fc.constantFrom('a', 'b', 'c'), { minLength: 1, maxLength: 2 })
  .map((parts) => `/${parts.join('/')}`);
const size = fc.nat(10_000);
const edit = fc.record({ kind: fc.nat(9), path, other: path, at: size, length: size });

function carryOut(
  files: FileSystem,
  { kind, path, other, at, length }: { kind: number; path: string; other: string; at: number; length: number },
) {
  const change = () => {
    const { node, volume } = files.open(path, { write: true, create: true });
    if (node.kind !== 'file') return;
    if (kind === 2) volume.truncate(node, length, at);
    else volume.writeAt(node, at, new Uint8Array(length).fill(1 + (at % 255)), at);
  };
  const edits = [
    ...[change, change, change],
    () => files.makeFolder(path),
    () => files.remove(path),
    () => files.rename(path, other),
    () => files.makeHardLink(path, other),
    () => files.makeLink('nowhere', path),
    () => files.changeMode(path, at & 0o777),
    () => files.changeOwner(path, 1 + at, 1 + length),
  ];
  try {
    edits[kind]?.();
  } catch (error) {
    if (!(error instanceof FileError) || error.code === 'ENOSPC') throw error;
  }
}

describe('a disk of the lab', () => {
  it('is after a power failure as it was at one moment, and no earlier than its last sync', async () => {
    const life = fc.record({
      synced: fc.array(fc.array(edit), { maxLength: 4 }),
      late: fc.array(edit),
      turns: fc.nat(25),
    });
    await fc.assert(
      fc.property(fc.nat(), fc.array(life, { minLength: 1, maxLength: 3 }), async (seed, lives) => {
        const host = machine(seed);
        let disk = await host.open();
        for (const { synced, late, turns } of lives) {
          const files = filesOf(disk);
          for (const edits of synced) {
            for (const one of edits) carryOut(files, one);
            await files.sync([disk.volume]);
          }
          const moments = [[listing(files), disk.volume.usedBytes]];
          for (const one of late) carryOut(files, one);
          moments.push([listing(files), disk.volume.usedBytes]);
          void disk.volume.sync?.();
          for (let turn = 0; turn < turns; turn++) await Promise.resolve();
          host.crash();
          disk = await host.open();
          expect(moments).toContainEqual([listing(filesOf(disk)), disk.volume.usedBytes]);
        }
      }),
      { numRuns: 150 },
    );
  });

  it('saves a change within 200 ms, also one that comes while a large save goes on', async () => {
    const host = machine();
    const files = filesOf(await host.open());
    files.writeFile('/large', new Uint8Array(2_000_000).fill(7));
    const saving = files.sync([files.rootVolume]);
    for (let turn = 0; turn < 30; turn++) {
      carryOut(files, { kind: 0, path: '/large', other: '', at: turn * 60_000, length: 10 });
      await Promise.resolve();
    }
    await saving;
    files.rename('/large', '/moved');
    await host.clock.advance(200);
    host.crash();
    expect(listing(filesOf(await host.open()))).toEqual(listing(files));
  });

  it('does not grow on the machine when the same file is written again and again', async () => {
    const host = machine();
    const files = filesOf(await host.open());
    for (let turn = 0; turn < 200; turn++) {
      files.writeFile('/state', new Uint8Array(10_000).fill(turn));
      await files.sync([files.rootVolume]);
    }
    expect([...host.disk().files.values()].map(({ bytes }) => bytes.length < 100_000)).toEqual([true]);
  });

  it('fails a sync while even the reserved room is gone, and saves everything when there is room again', async () => {
    const host = machine();
    const files = filesOf(await host.open());
    files.writeFile('/note', encodeText('kept'));
    host.disk().capacityBytes = 0;
    await expect(files.sync()).rejects.toThrow('No space left on device');
    host.disk().capacityBytes = Number.POSITIVE_INFINITY;
    await host.clock.advance(5_000);
    host.crash();
    expect(listing(filesOf(await host.open()))).toEqual(listing(files));
  });

  it('names the disks that it cannot save when it closes, and saves the others', async () => {
    const host = machine();
    const large = filesOf(await host.open('large'));
    const small = filesOf(await host.open('small'));
    large.writeFile('/note', new Uint8Array(10_000));
    small.writeFile('/note', encodeText('kept'));
    host.disk().capacityBytes = 5000;
    await expect(host.disks().close()).rejects.toThrow('are lost (volume large): no space left on device');
    host.crash();
    expect(listing(filesOf(await host.open('small')))).toEqual(listing(small));
  });

  it('never uses its name as a path of the machine, and leaves nothing when it is removed', async () => {
    const host = machine();
    filesOf(await host.open('../../CON')).makeFolder('/x');
    await host.clock.advance(200);
    expect([...host.disk().files.keys()]).toEqual([expect.stringMatching(/^claim-[0-9a-f]{32}\.journal$/)]);
    await host.disks().remove('claim', '../../CON');
    expect([host.disk().files.size, listing(filesOf(await host.open('../../CON')))]).toEqual([0, []]);
  });

  it('shares 512 MiB with all others', async () => {
    const disks = new Disks();
    const [a, b, c] = [await disks.open('claim', 'a'), await disks.open('node', 'b'), await disks.open('nfs', 'c')];
    a.volume.take(256 * 2 ** 20);
    expect(() => a.volume.take(1)).toThrow('No space left on device');
    b.volume.take(256 * 2 ** 20 - 3 * 16_384);
    expect(() => filesOf(c).makeFolder('/x')).toThrow('No space left on device');
    await expect(disks.open('claim', 'd')).rejects.toThrow('No space left on device');
    await disks.remove('claim', 'a');
    expect(() => filesOf(c).makeFolder('/x')).not.toThrow();
  });

  it('counts the targets of links, also after a restart', async () => {
    const host = machine();
    const files = filesOf(await host.open());
    files.rootVolume.bytesMax = 9_000;
    expect(() => files.makeLink('é'.repeat(2048), '/a')).toThrow('File name too long');
    files.makeLink('x'.repeat(4095), '/a');
    files.makeHardLink('/a', '/b');
    expect(() => files.makeLink('x'.repeat(1000), '/c')).toThrow('No space left on device');
    files.rename('/b', '/c');
    files.remove('/a');
    await files.sync([files.rootVolume]);
    host.crash();
    expect([files.rootVolume.usedBytes, (await host.open()).volume.usedBytes]).toEqual([4095, 4095]);
  });
});

describe('a disk of the lab on a full machine', () => {
  it('keeps each change that it has accepted, whenever another program fills the machine', async () => {
    const step = fc.oneof(
      { weight: 8, arbitrary: fc.record({ disk: fc.nat(1), edit, factor: fc.constantFrom(1, 40) }) },
      fc.constantFrom('fill', 'free', 'wait', 'begin a save'),
    );
    let refusalCount = 0;
    await fc.assert(
      fc.property(fc.array(step, { minLength: 20, maxLength: 50 }), async (steps) => {
        const host = machine();
        const all = [filesOf(await host.open('0')), filesOf(await host.open('1'))] as const;
        let saving: Promise<unknown> | undefined;
        // Nothing protects the room that a save on a full machine has just been given.
        const fill = async () => {
          if (Number.isFinite(host.disk().capacityBytes)) await saving;
          host.fill();
        };
        for (const one of steps) {
          if (one === 'fill') await fill();
          else if (one === 'free') host.disk().capacityBytes = Number.POSITIVE_INFINITY;
          else if (one === 'wait') await host.clock.advance(200);
          else if (one === 'begin a save') saving = all[0].sync().catch((error: unknown) => host.errors.push(error));
          else {
            const files = all[one.disk === 0 ? 0 : 1];
            try {
              carryOut(files, { ...one.edit, length: one.edit.length * one.factor });
            } catch {
              refusalCount++;
            }
          }
          await Promise.resolve();
        }
        await fill();
        await host.disks().close();
        host.crash();
        const reopened = [listing(filesOf(await host.open('0'))), listing(filesOf(await host.open('1')))];
        expect([reopened, host.errors]).toEqual([all.map((files) => listing(files)), []]);
      }),
      { numRuns: 60 },
    );
    expect(refusalCount).toBeGreaterThan(0);
  });

  it('goes on with a save that the machine has cut short, without room for a second copy', async () => {
    const host = machine();
    const files = filesOf(await host.open());
    files.writeFile('/large', new Uint8Array(3_000_000).fill(1));
    await files.sync();
    files.writeFile('/more', new Uint8Array(1_200_000).fill(2));
    const saving = files.sync();
    for (let turn = 0; turn < 20; turn++) await Promise.resolve();
    host.fill();
    await saving;
    host.crash();
    expect(listing(filesOf(await host.open()))).toEqual(listing(files));
  });

  it('counts as full after a write was refused during a large save, until files are removed', async () => {
    const host = machine();
    host.disk().capacityBytes = 40 * 2 ** 20;
    const files = filesOf(await host.open());
    files.writeFile('/large', new Uint8Array(16 * 2 ** 20));
    const saving = files.sync();
    while ((host.disk().files.values().next().value?.bytes.length ?? 0) < 15 * 2 ** 20) await Promise.resolve();
    expect(() => files.writeFile('/more', new Uint8Array(5 * 2 ** 20))).toThrow('No space left on device');
    await saving;
    expect(host.disk().reserve.isFull()).toBe(true);
    files.remove('/large');
    expect(host.disk().reserve.isFull()).toBe(false);
  });

  /** Fills a machine of 20 MiB with files of 1 MB, and returns when most of them are saved. */
  async function fillDuringSave() {
    const host = machine();
    host.disk().capacityBytes = 20 * 2 ** 20;
    const files = filesOf(await host.open());
    files.makeFolder('/first');
    await files.sync();
    expect(() => {
      for (let count = 0; count < 20; count++) files.writeFile(`/${count}`, new Uint8Array(1_000_000));
    }).toThrow('No space left on device');
    const saving = files.sync();
    const storedBytes = () => [...host.disk().files.values()].reduce((sum, { bytes }) => sum + bytes.length, 0);
    while (storedBytes() < 12_000_000) await Promise.resolve();
    return { host, files, saving, storedBytes };
  }

  it('lets files be removed during a large save, and gives their room back', async () => {
    const { host, files, saving, storedBytes } = await fillDuringSave();
    for (const name of files.list('/')) if (name !== '0') files.remove(`/${name}`);
    await saving;
    expect(storedBytes()).toBeLessThan(1_100_000);
    host.crash();
    expect(listing(filesOf(await host.open()))).toEqual(listing(files));
  });

  it("does not take the cluster's room for a shorter journal, and writes it once there is room", async () => {
    const { host, files, saving, storedBytes } = await fillDuringSave();
    await saving;
    for (const name of files.list('/')) if (!['0', '1', '2', '3'].includes(name)) files.remove(`/${name}`);
    await files.sync();
    expect(() => files.writeFile('/0', new Uint8Array(3_000_000))).toThrow('No space left on device');
    expect([storedBytes() > 12_000_000, host.disk().reserve.isFull()]).toEqual([true, true]);
    host.disk().capacityBytes += 5_000_000;
    files.makeFolder('/next');
    await files.sync();
    expect([storedBytes() < 4_200_000, host.disk().reserve.isFull()]).toEqual([true, false]);
  });

  it("leaves the cluster's room at every moment of a save that changes keep feeding", async () => {
    const host = machine();
    const disk = host.disk();
    disk.capacityBytes = 20 * 2 ** 20;
    const files = filesOf(await host.open());
    files.writeFile('/first', new Uint8Array(1_000_000));
    let isSaved = false;
    const saving = files.sync().finally(() => (isSaved = true));
    for (let turn = 0; turn < 8; turn++) await Promise.resolve();
    files.writeFile('/more', new Uint8Array(12_000_000));
    const writes: Promise<void>[] = [];
    while (!isSaved) {
      writes.push(disk.writeAtomic('etcd', new Uint8Array(1_000_000)));
      await Promise.allSettled(writes.slice(-1));
    }
    await Promise.all([saving, ...writes]);
  });

  it('leaves room for the cluster, and can be emptied when it has taken the rest', async () => {
    const host = machine();
    host.disk().capacityBytes = 20 * 2 ** 20;
    const files = filesOf(await host.open());
    const fillUp = () => {
      for (let count = 0; count < 100; count++) files.writeFile(`/${count}`, new Uint8Array(300_000));
    };
    expect(fillUp).toThrow('No space left on device');
    await files.sync();
    expect(host.disk().reserve.isFull()).toBe(true);
    await host.disk().writeAtomic('etcd', new Uint8Array(4 * 2 ** 20));
    for (const name of files.list('/')) files.remove(`/${name}`);
    await files.sync();
    await host.disk().remove('etcd');
    expect(host.disk().reserve.isFull()).toBe(false);
    files.writeFile('/again', new Uint8Array(1_000_000));
  });
});

describe('a journal that was deleted on the machine', () => {
  async function loseJournal() {
    const host = machine();
    const files = filesOf(await host.open());
    files.writeFile('/note', encodeText('precious'));
    await files.sync();
    const [file = ''] = await host.disk().list('');
    await host.disk().remove(file);
    return { host, files, file };
  }

  it('is reported, unlike that of a disk that is new or was removed', async () => {
    const { host, file } = await loseJournal();
    filesOf(await host.open('removed')).makeFolder('/x');
    await host.open('unused');
    await host.clock.advance(200);
    await host.disks().remove('claim', 'removed');
    host.crash();
    for (const name of ['data', 'removed', 'unused', 'new']) await host.open(name);
    expect(host.damages).toEqual([
      `${file} is missing. The files that were in the volume are lost, and it starts empty`,
    ]);
  });

  it('is written again at the stop, but not if it was missing at the start', async () => {
    const { host, files, file } = await loseJournal();
    await host.disks().close();
    host.crash();
    expect([listing(filesOf(await host.open())), host.damages]).toEqual([listing(files), []]);
    await host.disk().remove(file);
    host.crash();
    await host.open();
    await host.disks().close();
    expect(await host.disk().list('')).toEqual([]);
  });

  it('is written whole by the next save, if the lab still has its files', async () => {
    const { host, files } = await loseJournal();
    files.makeFolder('/x');
    await files.sync();
    host.crash();
    expect([listing(filesOf(await host.open())), host.damages]).toEqual([listing(files), []]);
  });
});

describe('a journal that was changed on the machine', () => {
  /** Makes one save for each list of files, spoils the journal, and starts again. */
  async function reopen(saves: readonly string[], fileBytes: number, spoil: (bytes: Uint8Array) => Uint8Array) {
    const host = machine();
    const first = await host.open();
    first.setLabel('kind', 'test');
    for (const names of saves) {
      for (const name of names) filesOf(first).writeFile(`/${name}`, new Uint8Array(fileBytes).fill(7));
      await first.volume.sync?.();
    }
    const [file = ''] = await host.disk().list('');
    const spoiled = spoil(Uint8Array.from((await host.disk().read(file)) ?? []));
    await host.disk().writeAtomic(file, spoiled);
    host.crash();
    const disk = await host.open();
    const sizes = filesOf(disk)
      .list('/')
      .map((name) => filesOf(disk).readFile(`/${name}`).length);
    return { host, disk, spoiled, sizes };
  }
  const flip = (bytes: Uint8Array, at: number) => bytes.map((byte, index) => (index === at ? byte ^ 1 : byte));

  it('gives back the files before the damage with their notes, and is kept as a copy', async () => {
    const { host, disk, spoiled, sizes } = await reopen(['abcd'], 8192, (bytes) => flip(bytes, 22_000));
    expect([sizes, disk.label('kind')]).toEqual([[8192, 8192, 0, 0], 'test']);
    filesOf(disk).makeFolder('/new');
    await disk.volume.sync?.();
    const [file, copy = ''] = await host.disk().list('');
    expect(await host.disk().read(copy)).toEqual(spoiled);
    const text = `${file} is damaged after byte N of N. Files may be missing or cut short. The damaged file is kept as ${copy}`;
    expect(host.damages.map((one) => one.replace(/\d+ of \d+/, 'N of N'))).toEqual([text]);
    expect([disk.journal?.takeDamage(), disk.journal?.takeDamage()]).toEqual([host.damages[0], undefined]);
  });

  it.each(['is full', 'refuses the copy'])('stays until it can be copied, if the disk %s', async (trouble) => {
    const { host } = await reopen(['ab'], 3, (bytes) => bytes);
    const [file = ''] = await host.disk().list('');
    const other = await host.open('other');
    filesOf(other).writeFile('/kept', encodeText('mine'));
    await other.volume.sync?.();
    const spoiled = flip((await host.disk().read(file)) ?? new Uint8Array(), 20);
    await host.disk().writeAtomic(file, spoiled);
    host.crash();
    const { writeAtomic } = host.disk();
    if (trouble === 'is full') host.fill();
    else
      host.disk().writeAtomic = (path, content) =>
        path === file ? writeAtomic(path, content) : Promise.reject(new Error('EIO'));

    expect(filesOf(await host.open('other')).list('/')).toEqual(['kept']);
    const damaged = await host.open();
    expect(damaged.journal?.takeDamage()).toContain('The damaged file could not be copied');
    if (trouble === 'is full') expect(() => filesOf(damaged).writeFile('/new', encodeText('a'))).toThrow(FileError);
    damaged.setLabel('kind', 'later');
    await expect(damaged.journal?.save()).rejects.toThrow();
    expect(await host.disk().read(file)).toEqual(spoiled);

    Object.assign(host.disk(), { writeAtomic, capacityBytes: Number.POSITIVE_INFINITY });
    await damaged.journal?.save();
    const copy = (await host.disk().list('')).find((name) => name.endsWith('.damaged')) ?? '';
    expect(await host.disk().read(copy)).toEqual(spoiled);
    host.crash();
    expect([(await host.open()).label('kind'), host.damages.length]).toEqual(['later', 1]);
  });

  it('is reported wherever a bit has flipped or zeros begin, but not when its last save is cut short', async () => {
    const { length } = (await reopen(['a', 'b'], 3, (bytes) => bytes)).spoiled;
    const firstLength = (await reopen(['a'], 3, (bytes) => bytes)).spoiled.length;
    for (let at = 0; at < length; at++) {
      const flipped = await reopen(['a', 'b'], 3, (bytes) => flip(bytes, at));
      expect(flipped.host.damages).toHaveLength(1);
      const zeroed = await reopen(['a', 'b'], 3, (bytes) => Uint8Array.from(bytes).fill(0, at));
      expect(zeroed.host.damages).toHaveLength(1);
      if (at < firstLength) continue;
      const torn = await reopen(['a', 'b'], 3, (bytes) => bytes.slice(0, at));
      expect([flipped.sizes, torn.sizes, torn.host.damages]).toEqual([[3], [3], []]);
    }
  });
});
