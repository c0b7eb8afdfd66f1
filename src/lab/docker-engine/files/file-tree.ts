import {
  createFileNode,
  createFolderNode,
  fileBytes,
  FileSystem,
  type FileSystemNode,
  folderName,
  type FolderNode,
  joinPath,
  setOwner,
  Volume,
} from '../../../linux/kernel/index.ts';
import type { Pause } from '../engine-options.ts';

/** The size of a layer, a build context or a volume. They are kept in memory. */
export const treeBytesMax = 256 * 1024 * 1024;
const sliceBytes = 256 * 1024;

export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** A file, folder or link with its relative path. Without a node: the path was deleted. */
export interface TreeEntry {
  readonly path: string;
  readonly node: FileSystemNode | undefined;
}

export const emptyTree = createFolderNode(undefined);

/** The files of a volume. */
export const filesOf = (volume: Volume): FileSystem => new FileSystem(volume);

/** Files that begin as a tree, which itself stays as it is. */
export const copyOf = (tree: FolderNode): FileSystem => filesOf(new Volume(tree, { bytesMax: treeBytesMax }));

/** Files that begin like others, with their mounts and their free room. Changes to them are only a trial. */
export function trialOf({ rootVolume, mounts }: FileSystem): FileSystem {
  const over = ({ bytesMax, usedBytes }: Volume, root?: FolderNode) =>
    Object.assign(new Volume(root, { bytesMax }), { usedBytes });
  const points = Array.from(mounts, ([path, point]) => {
    const volume = over(point.volume);
    const node = point.node.kind === 'folder' ? volume.ownFolder(point.node) : createFileNode(volume);
    return [path, { ...point, volume, node }] as const;
  });
  return new FileSystem(over(rootVolume, rootVolume.root), new Map(points));
}

/** What differs in a tree from an earlier one, sorted, each folder before its content. */
export function* changesOf(tree: FolderNode, before: FolderNode = emptyTree, prefix = ''): Generator<TreeEntry> {
  for (const name of [...new Set([...before.entries.keys(), ...tree.entries.keys()])].sort()) {
    const [node, old] = [tree.entries.get(name), before.entries.get(name)];
    if (node === old || node?.kind === 'device') continue;
    yield { path: prefix + name, node };
    if (node?.kind === 'folder') yield* changesOf(node, old?.kind === 'folder' ? old : emptyTree, `${prefix}${name}/`);
  }
}

/** Large bytes in parts that are quick to copy. */
export function* slicesOf(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += sliceBytes) yield bytes.subarray(at, at + sliceBytes);
}

/** Removes a path with everything below it, if it exists. */
export async function removeAll(files: FileSystem, path: string, pause: Pause): Promise<void> {
  const node = files.find(path, false)?.node;
  if (node?.kind === 'folder') for (const name of files.list(path)) await removeAll(files, joinPath(path, name), pause);
  if (node !== undefined) files.remove(path);
  await pause();
}

/**
 * Puts a copy of a node at a path, without what a folder contains. A folder that is there stays; all else is replaced.
 * A file's bytes come from `content`, or else from the node. Nobody sees half of them, also if `content` rejects.
 * An array is not copied, so neither file may be changed in place afterwards.
 */
export async function putNode(
  files: FileSystem,
  path: string,
  node: FileSystemNode,
  pause: Pause,
  content?: AsyncIterable<Uint8Array> | Uint8Array,
): Promise<void> {
  await pause();
  if (node.kind === 'device') return;
  let data: Uint8Array | undefined;
  if (content instanceof Uint8Array) data = content;
  else if (node.kind === 'file') data = await collect(node.lengthBytes, content ?? slicesOf(fileBytes(node)), pause);
  files.makeFolders(folderName(path));
  const there = files.find(path, node.kind === 'folder');
  const isOwnFile = there?.node.kind === 'file' && there.node.owner === there.volume; // it may be mounted
  if (
    node.kind === 'folder' ? there?.node.kind !== 'folder' : there !== undefined && (node.kind === 'link' || !isOwnFile)
  )
    await removeAll(files, path, pause);
  if (node.kind === 'link') return files.makeLink(node.target, path);
  if (data !== undefined) {
    const { node: file, volume } = files.open(path, { write: true, create: true });
    if (file.kind !== 'file') return;
    volume.replace(file, data);
    // A build puts thousands of files, so the path is not walked again for each of these.
    file.mode = node.mode;
    file.modifiedAtMs = node.modifiedAtMs;
    setOwner(file, node.uid ?? 0, node.gid ?? 0);
    volume.watcher?.nodeChanged(file);
    return;
  }
  files.makeFolders(path);
  files.changeMode(path, node.mode);
  files.changeOwner(path, node.uid ?? 0, node.gid ?? 0);
  files.setModified(path, node.modifiedAtMs);
}

/** Copies chunks into new bytes. Throws ENOSPC if a file can't be so long. */
async function collect(lengthBytes: number, chunks: Chunks, pause: Pause): Promise<Uint8Array> {
  const volume = new Volume();
  const file = createFileNode(volume);
  volume.truncate(file, lengthBytes, 0);
  let at = 0;
  for await (const chunk of chunks) {
    volume.writeAt(file, at, chunk, 0);
    at += chunk.length;
    await pause();
  }
  return fileBytes(file);
}
