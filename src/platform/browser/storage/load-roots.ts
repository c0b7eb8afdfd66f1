import { makeFolders, removeAll } from '../files/change-names.ts';
import { chunkBytes } from '../files/file-content.ts';
import type { FileTree } from '../files/file-tree.ts';
import { Inode, type Place } from '../files/inode.ts';
import { inodeAt } from '../files/look-up.ts';
import { type InodeRecord, keys, type RecordValue } from './records.ts';
import { TreeRecords } from './tree-records.ts';

/**
 * Puts the stored files into a tree, even beyond its size limit. What the tree has below a root already is stored
 * through `set`, unless a stored file has its name. Roots and their parents are pinned, so that they keep their paths.
 */
export function loadRoots(
  tree: FileTree,
  roots: readonly string[],
  records: ReadonlyMap<string, RecordValue>,
  set: (key: string, value: RecordValue | undefined) => void,
): TreeRecords {
  const { entriesById, lastId } = indexRecords(records);
  const treeRecords = new TreeRecords(lastId, set);
  const loaded = new Map<number, Inode>();
  const recordOf = (id: number) => records.get(keys.inode(id)) as InodeRecord;

  const loadEntry = (place: Place, id: number): void => {
    const record = recordOf(id);
    const old = place.folder.children.get(place.name);
    const merged = old?.kind === 'folder' && record.kind === 'folder' ? old : undefined;
    const inode = merged ?? loaded.get(id) ?? createInode(id, record, records);
    loaded.set(id, inode);
    if (inode !== old) {
      if (old !== undefined) removeAll(tree, place);
      tree.link(place, inode);
    }
    treeRecords.adopt(inode, id, place);
    loadInode(inode, id);
  };
  const loadInode = (inode: Inode, id: number): void => {
    for (const [name, childId] of entriesById.get(id) ?? []) loadEntry({ folder: inode, name }, childId);
    for (const [name, child] of inode.children) treeRecords.addEntry({ folder: inode, name }, child);
    const { mode, accessedAtMs, modifiedAtMs, createdAtMs } = recordOf(id);
    tree.update(inode, { mode, accessedAtMs, modifiedAtMs, createdAtMs });
  };

  for (const path of roots) {
    if (roots.some((other) => path.startsWith(`${other}/`))) throw new Error(`${path} is below another stored root`);
    makeFolders(tree, path, 0o755);
    const root = inodeAt(tree, path);
    for (let at: Inode | undefined = root; at !== undefined; at = at.parent) at.isPinned = true;
    const id = records.get(keys.root(path));
    if (typeof id === 'number') {
      treeRecords.adopt(root, id);
      loadInode(root, id);
    } else set(keys.root(path), treeRecords.retain(root));
  }
  return treeRecords;
}

function indexRecords(records: ReadonlyMap<string, RecordValue>) {
  const entriesById = new Map<number, Map<string, number>>();
  let lastId = 0;
  for (const [key, value] of records) {
    const [kind, idText, name = ''] = key.split('/');
    const id = Number(idText);
    if (kind === 'inode') lastId = Math.max(lastId, id);
    if (kind === 'entry') entriesById.set(id, (entriesById.get(id) ?? new Map()).set(name, value));
  }
  return { entriesById, lastId };
}

function createInode(id: number, record: InodeRecord, records: ReadonlyMap<string, RecordValue>): Inode {
  const inode = new Inode(record.kind, record.mode, record.modifiedAtMs, record.target);
  inode.content.sizeBytes = record.sizeBytes;
  for (let index = 0; index * chunkBytes < record.sizeBytes; index++)
    inode.content.chunks[index] = records.get(keys.chunk(id, index)) as Uint8Array | undefined;
  return inode;
}
