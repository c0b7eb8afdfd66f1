import type { Clock } from '../../world.ts';
import type { FileTree } from '../files/file-tree.ts';
import { BatchWriter } from './batch-writer.ts';
import { loadRoots } from './load-roots.ts';
import { formatVersion, keys, type RecordStore, type RecordValue } from './records.ts';

/** A tree whose changes are being stored. */
export type TreeStorage = Pick<BatchWriter, 'flush' | 'stop' | 'onState'>;

/**
 * Loads the folders `roots` from a store, and from then on stores each change below them. Roots are absolute paths
 * without a slash at the end. Returns `newer-format`, and changes nothing, if a newer release has written the store.
 */
export async function storeTree(
  tree: FileTree,
  roots: readonly string[],
  store: RecordStore,
  clock: Clock,
): Promise<TreeStorage | 'newer-format'> {
  if (isNewer(await store.get(keys.version))) return 'newer-format';
  const records = await store.claim();
  if (isNewer(records.get(keys.version))) return 'newer-format'; // its first batch came in between

  const writer = new BatchWriter(store, records.keys(), clock);
  if (!records.has(keys.version)) writer.set(keys.version, formatVersion);
  const treeRecords = loadRoots(tree, roots, records, (key, value) => writer.set(key, value));
  tree.onEvent((event) => treeRecords.apply(event));
  tree.sync = (inode) => (treeRecords.has(inode) ? writer.flush() : Promise.resolve());
  writer.onState((state) => {
    tree.isQuotaFull = state === 'full';
  });
  return writer;
}

/** True for the version record of a store that this release must not read. */
export const isNewer = (version: RecordValue | undefined): boolean =>
  version !== undefined && version !== formatVersion;
