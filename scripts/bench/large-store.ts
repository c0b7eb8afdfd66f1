// A program of the store's benchmark: large-store <grow|open|parse> <folder>. Prints one line of JSON.
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { KubernetesObject } from '../../src/kubernetes/api/index.ts';
import { reviveStoredValue } from '../../src/control-plane/apiserver/index.ts';
import { toStoredValue } from '../../src/control-plane/apiserver/watchcache/index.ts';
import { openDiskStore, type Store } from '../../src/control-plane/etcd/index.ts';
import type { Disk } from '../../src/platform/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { podBody } from './apiserver/fixture.ts';

const objects = 200_000;
/** The speed of writing is measured over this many writes, at the beginning and at the end. */
const paced = 40_000;
const writerCount = 64;
const prefix = '/registry/pods/default/';

/** Writes per second of the process's CPU time, and the CPU milliseconds for each part of a snapshot. */
export interface Growth {
  readonly writesEarly: number;
  readonly writesLate: number;
  readonly partsMs: readonly number[];
}

const [what = '', folder = ''] = process.argv.slice(2);
const lines = path.join(folder, 'objects.json');
const partsMs: number[] = [];
const open = () =>
  openDiskStore({
    disk: timed(createRealWorld(path.join(folder, 'large')).disk),
    revive: reviveStoredValue,
  });

void run().then((result) => process.stdout.write(`${JSON.stringify(result)}\n`, () => process.exit(0)));

async function run(): Promise<Growth | { readonly wallMs: number }> {
  if (what === 'grow') {
    const store = await open();
    const writesEarly = await writePods(store, 0, paced);
    await writePods(store, paced, objects - paced);
    const writesLate = await writePods(store, objects - paced, objects);
    const { items } = await store.range({ key: prefix, rangeEnd: '0' });
    await writeFile(lines, Buffer.concat(items.flatMap(({ value }) => [value.bytes(), Buffer.from('\n')])));
    await store.close();
    return { writesEarly, writesLate, partsMs };
  }
  const start = performance.now();
  if (what === 'open') await open();
  else for (const line of (await readFile(lines, 'utf8')).split('\n')) if (line !== '') JSON.parse(line);
  return { wallMs: performance.now() - start };
}

async function writePods(store: Store, from: number, to: number): Promise<number> {
  const before = process.cpuUsage();
  let next = from;
  const writer = async () => {
    while (next < to) {
      const name = `web-${next++}`;
      const value = () => toStoredValue(Object.freeze(podBody(name)) as KubernetesObject);
      await store.txn({ compare: [], operations: [{ type: 'put', key: prefix + name, value }] });
    }
  };
  await Promise.all(Array.from({ length: writerCount }, writer));
  const { user, system } = process.cpuUsage(before);
  return ((to - from) * 1e6) / (user + system);
}

/** Records the CPU time for making each part of a written file. */
function timed(disk: Disk): Disk {
  return {
    ...disk,
    async writeAtomic(name, content) {
      if (content instanceof Uint8Array) return disk.writeAtomic(name, content);
      const parts = content[Symbol.asyncIterator]();
      const next = async () => {
        const before = process.threadCpuUsage();
        const part = await parts.next();
        const { user, system } = process.threadCpuUsage(before);
        partsMs.push((user + system) / 1000);
        return part;
      };
      await disk.writeAtomic(name, { [Symbol.asyncIterator]: () => ({ next }) });
    },
  };
}
