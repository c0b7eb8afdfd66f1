import { describe, expect, it } from 'vitest';
import { openDiskStore, reviveAsBytes } from '../../../src/control-plane/etcd/index.ts';
import { type StoreFile, storeFiles } from '../../../src/control-plane/etcd/wal/file-names.ts';
import { readBlocks } from '../../../src/control-plane/etcd/wal/read-blocks.ts';
import { type FileEntry, readFile } from '../../../src/control-plane/etcd/wal/read-file.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

/** A log of three blocks, with one record that is larger than a block. */
async function largeLog() {
  const { disk } = createSimulatedWorld(1);
  const store = await openDiskStore({ disk, revive: reviveAsBytes });
  for (const [index, length] of [400_000, 400_000, 400_000, 1_200_000, 10, 400_000].entries()) {
    const value = () => reviveAsBytes(new Uint8Array(length).fill(index), 0);
    await store.txn({ compare: [], operations: [{ type: 'put', key: `/registry/key-${index}`, value }] });
  }
  await store.close();
  const file = storeFiles(await disk.list(''), 'log')[0] as StoreFile;
  return { disk, file, bytes: (await disk.read(file.name)) as Uint8Array };
}

const described = (entry: FileEntry) =>
  entry.type === 'record' && entry.record.type === 'change'
    ? [entry.offset, entry.record.operations.map(({ key, value }) => [key, value?.length, value?.at(-1)])]
    : [entry.offset, entry.type];

describe('a file that is read in blocks', () => {
  it.each([
    ['intact', () => undefined],
    ['with a wrong byte in the last value of a block', (offsets: number[]) => (offsets[1] as number) + 1000],
    ['with a wrong header', (offsets: number[]) => (offsets[2] as number) + 5],
  ])('gives the same records as one that is read whole: %s', async (_, damageAt) => {
    const { disk, file, bytes } = await largeLog();
    const changes = [...readFile(bytes, 2)].filter((entry) => Array.isArray(described(entry)[1]));
    expect(changes).toHaveLength(6);
    const at = damageAt(changes.map(({ offset }) => offset));
    if (at !== undefined) bytes[at] = 0xff;
    await disk.writeAtomic(file.name, bytes);
    const read = await readBlocks(disk, file);
    expect(read.bytes).toBe(bytes.length);
    expect([...read.entries].map(described)).toEqual([...readFile(bytes, 2)].map(described));
  });
});
