import { expect, it } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import type { Surroundings } from '../../../src/lab/docker-engine/engine-options.ts';
import { filesOf } from '../../../src/lab/docker-engine/files/file-tree.ts';
import { openKeptTree } from '../../../src/lab/docker-engine/files/kept-tree.ts';
import { openKeptMap } from '../../../src/lab/docker-engine/kept-map.ts';
import { loadEngine } from '../../../src/lab/docker-engine/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { tarOf } from './engine-lab.ts';

function setUp() {
  const world = createSimulatedWorld(1);
  const lines: string[] = [];
  const around = { world, pause: () => undefined, log: (line: string) => lines.push(line) } as unknown as Surroundings;
  const read = async (file: string) => Buffer.from((await world.disk.read(file)) ?? []);
  const flip = (file: string, bytes: Uint8Array, at: number) =>
    world.disk.writeAtomic(
      file,
      Uint8Array.from(bytes, (byte, index) => (index === at ? byte ^ 1 : byte)),
    );
  return { disk: world.disk, lines, around, salvaging: { ...around, salvage: true }, read, flip };
}

it('notices each flipped bit of a table, and salvages the other entry', async () => {
  const { around, salvaging, read, flip, lines } = setUp();
  const entries = [
    ['a', { name: '가' }],
    ['b', { size: 12 }],
  ] as const;
  const table = await openKeptMap<object>(around, 't.json');
  for (const [key, value] of entries) await table.set(key, value).save();
  const bytes = await read('t.json');
  expect([...new Map(JSON.parse(decodeText(bytes)))]).toEqual(entries); // as older versions read it
  for (let at = 0; at < bytes.length; at++) {
    await flip('t.json', bytes, at);
    await expect(openKeptMap(around, 't.json')).rejects.toThrow(
      "docker/t.json in the lab's folder is damaged. To go on",
    );
  }
  for (const place of ['12', '{"size']) {
    await flip('t.json', bytes, bytes.indexOf(place));
    const damaged = await read('t.json');
    await openKeptMap(salvaging, 't.json');
    expect([[...(await openKeptMap(around, 't.json'))], await read('damaged/t.json')]).toEqual([[entries[0]], damaged]);
    expect(lines.splice(0)).toEqual([
      "docker/t.json in the lab's folder is damaged. Entries that are kept: 1. A copy of the file is in docker/damaged.",
    ]);
  }
});

it('reads the files of older versions, which have no checksum', async () => {
  const { around, disk } = setUp();
  await disk.writeAtomic('t.json', encodeText('[["a",{"size":1}]]'));
  await disk.writeAtomic('v.tar', await tarOf({ note: 'old' }));
  expect([...(await openKeptMap(around, 't.json'))]).toEqual([['a', { size: 1 }]]);
  expect(decodeText(filesOf((await openKeptTree(around, 'v.tar')).volume).readFile('/note'))).toBe('old');
});

it('notices a flipped bit in an archive, and salvages its files', async () => {
  const { around, salvaging, read, flip } = setUp();
  const tree = await openKeptTree(around, 'v.tar');
  filesOf(tree.volume).writeFile('/note', encodeText('hello'));
  await tree.save();
  expect(filesOf((await openKeptTree(around, 'v.tar')).volume).list('/')).toEqual(['note']);
  const bytes = await read('v.tar');
  for (const place of ['note', 'drydock-seal', 'sha256', 'hello']) {
    await flip('v.tar', bytes, bytes.indexOf(place));
    await expect(openKeptTree(around, 'v.tar')).rejects.toThrow("docker/v.tar in the lab's folder is damaged. Remove");
  }
  await openKeptTree(salvaging, 'v.tar');
  expect(decodeText(filesOf((await openKeptTree(around, 'v.tar')).volume).readFile('/note'))).toBe('iello');
});

it('names the lab in its advice, and keeps the layers of images that a salvage has dropped', async () => {
  const { around, salvaging, disk } = setUp();
  const blob = `${'a'.repeat(64)}-5`;
  await disk.writeAtomic(`blobs/${blob}`, encodeText('layer'));
  await disk.writeAtomic('images.json', encodeText('[["sha256:1",{'));
  const options = { runtime: {}, labFolder: '/my lab' };
  await expect(loadEngine({ ...around, ...options })).rejects.toThrow('run: drydock up --salvage --data-dir "/my lab"');
  const engine = await loadEngine({ ...salvaging, ...options });
  expect(await disk.list('blobs')).toEqual([blob]);
  await disk.remove('damaged/images.json');
  await engine.collectGarbage();
  expect(await disk.list('blobs')).toEqual([]);
});
