import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import { fileBytes } from '../../../src/linux/kernel/files/inodes.ts';
import { bindFolder } from '../../../src/lab/docker-engine/files/bound-folder.ts';
import { changesOf, filesOf } from '../../../src/lab/docker-engine/files/file-tree.ts';
import { openMachineFolder } from '../../../src/platform/real/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { createSimulatedLab } from '../../nodes/containers/lab.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const home = temporaryFolder();

/** A container with a real folder at /m. Each file holds its own name. Writes fail while `disk.refuses` says so. */
async function mount(...names: string[]) {
  const root = mkdtempSync(path.join(home, 'm'));
  for (const name of names) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(path.join(root, name), `${name}\n`);
  }
  const folder = await openMachineFolder(root);
  const disk = { refuses: (_path: string) => false, onPause() {}, freeBytes: Number.POSITIVE_INFINITY };
  const { reserve } = createSimulatedWorld(1).disk;
  const reservations = reserve.createReservationsFor(root, { freeBytes: () => disk.freeBytes });
  const write: typeof folder.write = (name, ...rest) =>
    disk.refuses(name) ? Promise.reject(new Error('no space')) : folder.write(name, ...rest);
  const bound = await bindFolder({ ...folder, write }, () => void disk.onPause(), reservations);
  const { volume, save } = bound;
  const mounts = [{ containerPath: '/m', readOnly: false, volume }];
  const lab = createSimulatedLab();
  const { id } = await lab.run({ image: 'alpine', command: ['sleep', '999'], mounts });
  return {
    root,
    disk,
    bound,
    reserve,
    save,
    files: filesOf(volume),
    run: (script: string) => lab.exec(id, ['sh', '-c', `cd /m; ${script}`]),
    /** The text of each file, / for a folder and @ for a link. */
    inside: (): Record<string, string> =>
      Object.fromEntries(
        Array.from(changesOf(volume.root), ({ path, node }) => [
          path,
          node?.kind === 'file' ? decodeText(fileBytes(node)) : node?.kind === 'folder' ? '/' : '@',
        ]),
      ),
    outside: (): Record<string, string> => Object.fromEntries(entriesBelow(root, '')),
  };
}

/** A recursive readdir would follow links. */
function entriesBelow(root: string, prefix: string): (readonly [string, string])[] {
  return readdirSync(path.join(root, prefix), { withFileTypes: true }).flatMap((entry) => {
    const name = prefix + entry.name;
    if (entry.isDirectory()) return [[name, '/'] as const, ...entriesBelow(root, `${name}/`)];
    return [[name, entry.isFile() ? readFileSync(path.join(root, name), 'utf8') : '@'] as const];
  });
}

it('writes a file that takes the name of a moved folder', async () => {
  const { run, save, outside } = await mount('d/a');
  await run('mv d e; echo f > d');
  await save();
  expect(outside()).toEqual({ d: 'f\n', e: '/', 'e/a': 'd/a\n' });
});

it.each(['mv a b; echo new > a', 'mv a b; mkdir a', 'cp a b; rm a; mkdir a'])(
  'keeps a file at its old place until its new one is written: %s',
  async (script) => {
    const { run, save, disk, inside, outside } = await mount('a', 'b');
    disk.refuses = (name) => name === 'b';
    await run(script);
    await expect(save()).rejects.toThrow('no space');
    expect(outside()).toEqual({ a: 'a\n', b: 'b\n' });
    disk.refuses = () => false;
    await save();
    expect([outside(), outside()['b']]).toEqual([inside(), 'a\n']);
  },
);

it.each([
  ['mv a t; mv b a; mv t b', 'a', { a: 'a\n', b: 'a\n', 'b.1.drydock': 'b\n' }],
  ['mv a t; mkdir a; mv t a/a', 'a/a', { a: '/', b: 'b\n', 'a.1.drydock': 'a\n' }],
  ['mv a A', 'A', { b: 'b\n', 'a.1.drydock': 'a\n' }],
])('keeps one spare copy of a file that is in its own way: %s', async (script, refused, expected) => {
  const { run, save, disk, inside, outside } = await mount('a', 'b');
  disk.refuses = (name) => name === refused;
  await run(script);
  for (let round = 0; round < 2; round++) await expect(save()).rejects.toThrow('no space');
  expect(outside()).toEqual(expected);
  disk.refuses = () => false;
  await save();
  expect(outside()).toEqual(inside());
});

it("keeps a moved file if the user's folder wins its new name", async () => {
  const { root, run, save, inside, outside } = await mount('a', 'd/b');
  symlinkSync('nowhere', path.join(root, 'd', 'link'));
  await run('rm -r d; mv a d');
  await expect(save()).rejects.toThrow('changed outside');
  for (let round = 0; round < 2; round++) await save();
  expect([outside(), inside()]).toEqual([
    { a: 'a\n', d: '/', 'd/link': '@' },
    { a: 'a\n', d: '/', 'd/link': '@' },
  ]);
});

it("carries the user's links in, and never reads through them", async () => {
  const { root, run, save, inside } = await mount('tool/cli.js');
  writeFileSync(path.join(home, 'private'), 'secret');
  symlinkSync('tool/cli.js', path.join(root, 'bin'));
  symlinkSync(path.join(home, 'private'), path.join(root, 'out'));
  await save();
  await run('cat bin out > seen');
  expect(inside()).toEqual({ bin: '@', out: '@', seen: 'tool/cli.js\n', tool: '/', 'tool/cli.js': 'tool/cli.js\n' });
  rmSync(path.join(root, 'bin'));
  await save();
  expect(inside()).not.toHaveProperty('bin');
});

it("carries the container's links out, and never writes through them", async () => {
  const { root, run, save, outside } = await mount('a');
  const other = mkdtempSync(path.join(home, 'other'));
  await run(`mkdir .bin; ln -s ../b .bin/a; ln -s ${other} out`);
  await save();
  await run('ln -sf ../a .bin/a; rm out; mkdir out; echo x > out/x');
  await save();
  expect(readlinkSync(path.join(root, '.bin', 'a'))).toBe(path.join('..', 'a'));
  expect([outside(), readdirSync(other)]).toEqual([
    { a: 'a\n', '.bin': '/', '.bin/a': '@', out: '/', 'out/x': 'x\n' },
    [],
  ]);
});

it('removes no file that the container moves while a save looks at the folder', async () => {
  const { files, save, disk, outside } = await mount('b', 'd/a');
  disk.onPause = () => files.find('/d/a') && files.rename('/d/a', '/a');
  await save();
  expect(Object.values(outside())).toContain('d/a\n');
});

it.each([
  ['makes the target', 'b', 'b', { b: 'user', 'b.1.drydock': 'a\n', d: '/', 'd/c': 'd/c\n' }],
  ['changes the target', 'd/c', 'd/c', { 'c.1.drydock': 'a\n', d: '/', 'd/c': 'user' }],
  ["replaces the target's folder", 'd/b', 'd', { 'b.1.drydock': 'a\n', d: 'user' }],
])('keeps a file that is moved between two folders while the user %s', async (_, target, changed, expected) => {
  const [from, to] = [await mount('a'), await mount('d/c')];
  from.bound.addNeighbour(to.bound);
  to.bound.addNeighbour(from.bound);
  await to.run(`echo a > ${target}`);
  await from.run('rm a');
  rmSync(path.join(to.root, changed), { recursive: true, force: true });
  writeFileSync(path.join(to.root, changed), 'user');
  for (const { save } of [from, to, from]) await save();
  expect([from.outside(), to.outside(), to.inside()]).toEqual([{}, expected, expected]);
});

it('sees that the user has replaced a file by one of the same length and time', async () => {
  const { root, save, inside } = await mount('a', 'b');
  for (const name of ['a', 'b']) utimesSync(path.join(root, name), 1000, 1000);
  await save();
  renameSync(path.join(root, 'b'), path.join(root, 'a'));
  await save();
  expect(inside()).toEqual({ a: 'b\n' });
});

it('carries out new content that has the old length and time', async () => {
  const { files, save, outside } = await mount('a');
  for (const text of ['1', '2']) {
    files.writeFile('/a', encodeText(text));
    await save();
    expect(outside()).toEqual({ a: text });
  }
});

it("makes the user's folder equal to the container's, and loses no file while writes fail", async () => {
  const name = fc.constantFrom('a', 'b', 'd', 'e', 'a/a', 'd/a', 'd/d', 'e/a', 'd/d/a');
  const verb = fc.constantFrom('mkdir 1', 'echo # > 1', 'echo # >> 1', 'rm -r 1', 'ln -s 1 2', 'mv 1 2', 'mv 1 2');
  const step = fc.tuple(verb, name, name).map(([verb, a, b]) => verb.replace('1', a).replace('2', b));
  const round = fc.tuple(fc.array(step, { minLength: 4, maxLength: 12 }), fc.nat(4));
  const firstLines = (tree: Record<string, string>) => Object.values(tree).flatMap((text) => text.match(/^.+\n/) ?? []);
  const property = fc.property(fc.array(round, { minLength: 1, maxLength: 4 }), async (rounds) => {
    const { run, save, disk, inside, outside } = await mount('a', 'b', 'd/a', 'd/d/a');
    let count = 0;
    for (const [steps, failingWrite] of rounds) {
      await run(steps.join('; ').replaceAll('#', () => String(count++)));
      const view = inside();
      const kept = firstLines(outside()).filter((line) => firstLines(view).includes(line));
      let writes = 0;
      disk.refuses = () => writes++ === failingWrite;
      await save().catch(() => undefined);
      expect(firstLines(outside())).toEqual(expect.arrayContaining(kept));
      disk.refuses = () => false;
      await save();
      // What a link hides in the container stays in the user's folder.
      const links = Object.keys(view).filter((name) => view[name] === '@' && (outside()[name] ?? '@') !== '@');
      const shown = (tree: Record<string, string>) =>
        Object.entries(tree).filter(([name]) => !links.some((link) => `${name}/`.startsWith(`${link}/`)));
      expect([inside(), new Map(shown(outside()))]).toEqual([view, new Map(shown(view))]);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
});

it("refuses the container's writes while the folder's disk is full, and still shows the user's", async () => {
  const { root, disk, reserve, files, save, inside, outside } = await mount('old', 'gone');
  disk.freeBytes = 0;
  expect(() => files.writeFile('/old', new Uint8Array(1))).toThrow('No space left on device');
  expect(reserve.listFullFolders()).toEqual([root]);
  writeFileSync(path.join(root, 'new'), 'mine');
  rmSync(path.join(root, 'gone'));
  await save();
  expect([inside(), outside()]).toEqual(Array(2).fill({ old: 'old\n', new: 'mine' }));
  disk.freeBytes = 2 ** 30;
  expect(reserve.listFullFolders()).toEqual([]);
});
