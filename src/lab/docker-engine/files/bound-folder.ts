import { createMutex, type Disposable, messageOf, serverText, toDisposable } from '../../../base/index.ts';
import {
  createFileNode,
  createFolderNode,
  type FileSystem,
  type FileSystemNode,
  folderName,
  Volume,
} from '../../../linux/kernel/index.ts';
import type { MachineFolder, Reservation } from '../../../platform/index.ts';
import { DockerError, refuse } from '../docker-error.ts';
import type { Pause } from '../engine-options.ts';
import { BoundLinks } from './bound-links.ts';
import { type Agreement, carryOut, type Failures, spareName } from './carry-out.ts';
import { changesOf, emptyTree, filesOf, putNode, removeAll, type TreeEntry, treeBytesMax } from './file-tree.ts';
import type { KeptTree } from './kept-tree.ts';
import { reserveTree } from './reserve-tree.ts';

export interface BoundFolder extends Required<KeptTree> {
  /**
   * Like `save`, after `docker cp`. Rejects with 409 only if files of this copy can't be written to the user's folder.
   * They are then taken back, so that they don't fail every later save.
   */
  saveCopy(copied: ReadonlySet<FileSystemNode>): Promise<void>;
  /** Like `save`, but keeps the files that may have been moved to a neighbour. */
  saveWrites(): Promise<void>;
  /**
   * Names another folder that the same container may write to. A move to it is a copy and a removal. So a file leaves
   * this folder only after the neighbour has been saved.
   */
  addNeighbour(neighbour: BoundFolder): Disposable;
}

/**
 * A folder of the user as a volume: `docker run -v ./site:/site`. `save` carries changes both ways. If both sides have
 * changed a file, the user's wins. The container's changes need room in the `reservations`.
 */
export async function bindFolder(
  folder: MachineFolder,
  pause: Pause,
  reservations: readonly Reservation[] = [],
): Promise<BoundFolder> {
  const volume = new Volume(undefined, { bytesMax: treeBytesMax });
  const room = reserveTree(volume, reservations);
  const files = filesOf(volume);
  // What only makes the volume equal to the user's folder needs no room there.
  const remove = (path: string) => room.bypass(pause, (paused) => removeAll(files, path, paused));
  const agreed = new Map<string, Agreement>();
  const links = new BoundLinks(folder, files);
  const modes = new WeakMap<FileSystemNode, number>();
  const neighbours = new Set<{ readonly neighbour: BoundFolder }>();
  const { versionOf, countRemovedNames } = watchChanges(volume);

  /** The container's files that have had to make room for the user's changes. */
  const dropped = new Set<FileSystemNode>();
  /** Empties a place. A file that may be the only copy gets a spare name. */
  const clear = async (place: string, mayBeOnlyCopy: (node?: FileSystemNode) => boolean) => {
    const there = files.find(`/${place}`, false)?.node;
    const below = there?.kind === 'folder' ? changesOf(there, emptyTree, `${place}/`) : [];
    const isFree = (name: string) => !agreed.has(name) && files.find(`/${name}`, false) === undefined;
    for (const { path, node } of [{ path: place, node: there }, ...below]) {
      if (node?.kind === 'file') dropped.add(node);
      if (!mayBeOnlyCopy(node) || files.find(`/${path}`, false)?.node !== node) continue;
      volume.beyondLimits(() => files.rename(`/${path}`, `/${spareName(path, isFree)}`));
      await pause();
    }
    await remove(`/${place}`);
  };
  /** A file that is not saved yet may have been moved here from a neighbour, which will then remove its own. */
  const findOnlyCopies = () => {
    if (neighbours.size === 0 || folder.onlyFile !== undefined) return () => false;
    const saved = new Map(Array.from(agreed.values(), ({ node, inside }) => [node, inside]));
    return (node?: FileSystemNode) => node?.kind === 'file' && saved.get(node) !== versionOf(node);
  };

  const carryIn = async () => {
    const all = await folder.list();
    const listed = new Map([...all].filter(([, { linkTarget }]) => linkTarget === undefined));
    const mayBeOnlyCopy = findOnlyCopies();
    let failure: Error | undefined;
    if ([...listed.values()].reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) > treeBytesMax)
      refuse(413, `the folder is larger than ${treeBytesMax / 2 ** 20} MiB. Mount a smaller one`);
    for (const path of [...agreed.keys()].reverse())
      if (!listed.has(path) && agreed.delete(path) && !isDisplaced(files, path)) await clear(path, mayBeOnlyCopy);
    for (const [path, { isFolder, version, modifiedAtMs, mode }] of listed) {
      if (agreed.get(path)?.outside === version) continue;
      const bytes = isFolder ? undefined : await folder.read(path).catch(() => null);
      if (bytes === null) continue; // it is gone, or the user may not read it
      // Every user of the container may use them, as with Docker Desktop.
      const node = isFolder
        ? createFolderNode(undefined, 0o777, modifiedAtMs)
        : createFileNode(undefined, bytes, 0o777, modifiedAtMs);
      const place = `/${path}`;
      if (isDisplaced(files, path)) continue;
      const there = files.find(place, false)?.node;
      if (there?.kind !== node.kind || (!isFolder && there !== agreed.get(path)?.node) || mayBeOnlyCopy(there))
        await clear(path, mayBeOnlyCopy);
      agreed.delete(path);
      try {
        await room.bypass(pause, (paused) => putNode(files, place, node, paused));
        const { node: own } = files.get(place);
        agreed.set(path, { outside: version, inside: versionOf(own), node: own });
        modes.set(own, mode);
      } catch (error) {
        await remove(place); // an older or empty file must not be carried out
        failure ??= new Error(`${path}: ${messageOf(error)}`);
      }
    }
    // The container may have moved a dropped file. Forget its old path, so that the next save carries it in again.
    for (const [path, { node }] of agreed)
      if (dropped.has(node) && files.find(`/${path}`, false)?.node !== node) agreed.delete(path);
    dropped.clear();
    links.carryIn(all);
    if (failure !== undefined) throw failure;
  };
  const listInside = async () => {
    const [entries, before]: [TreeEntry[], number] = [[], countRemovedNames()];
    for (const entry of changesOf(volume.root)) {
      entries.push(entry);
      await pause();
    }
    // A file that was moved during a pause may be missing, and would be removed. Then look again without pauses.
    return countRemovedNames() === before ? entries : [...changesOf(volume.root)];
  };
  /** The user's files that a tree no longer has. Empty without neighbours. */
  const leaving = (tree: readonly TreeEntry[]) => {
    if (neighbours.size === 0) return [];
    const present = new Set(tree.map(({ node }) => node));
    return Array.from(agreed.values(), ({ node }) => node).filter((node) => node.kind === 'file' && !present.has(node));
  };
  let held = new Set<FileSystemNode>();
  const carry = (failures: Failures, released?: ReadonlySet<FileSystemNode>) =>
    room.spend(() =>
      carryIn().finally(async () => {
        failures.clear(); // those of an earlier try
        await links.removeOutdated();
        const tree = await listInside();
        held = new Set(leaving(tree).filter((node) => !released?.has(node)));
        await carryOut({ folder, agreed, modes, versionOf, held }, tree, failures);
        await links.createMissing(tree, (path) => agreed.has(path));
      }),
    );
  /** Saves, and returns what could not be written. The container's own saves report the other errors. */
  const tryToCarry = async () => {
    const failures: Failures = new Map();
    await carry(failures).catch((error: unknown) => {
      if (error instanceof DockerError) throw error;
    });
    return failures;
  };
  const saveCopy = async (copied: ReadonlySet<FileSystemNode>) => {
    const refused = [...(await tryToCarry())].filter(([, { node }]) => copied.has(node));
    const [first] = refused;
    if (first === undefined) return;
    for (const [path] of refused) await remove(`/${path}`);
    // What is missing now comes back from the user's folder. Otherwise the next save would remove it there.
    for (const path of agreed.keys()) if (files.find(`/${path}`, false) === undefined) agreed.delete(path);
    await tryToCarry();
    refuse(409, serverText("the lab can't write to the mounted folder: {0}", messageOf(first[1].error)));
  };
  await carryIn();
  const inTurn = createMutex();
  const save = async () => {
    const left = neighbours.size === 0 ? [] : await inTurn(async () => leaving(await listInside()));
    // Not in a turn: a neighbour may be waiting for this folder. Its own saves report its errors.
    const others = left.length === 0 ? [] : [...neighbours];
    const saves = await Promise.allSettled(others.map(({ neighbour }) => neighbour.saveWrites()));
    const released = new Set(saves.every(({ status }) => status === 'fulfilled') ? left : []);
    await inTurn(() => carry(new Map(), released));
  };
  return {
    volume,
    save,
    release: room.release,
    saveWrites: () => inTurn(() => carry(new Map())),
    addNeighbour(neighbour) {
      const entry = { neighbour }; // two containers may name the same one
      neighbours.add(entry);
      return toDisposable(() => {
        neighbours.delete(entry);
        // Another container may go on with this folder. For it, these files come back.
        for (const [path, { node }] of agreed) if (held.has(node)) agreed.delete(path);
      });
    },
    saveCopy: (copied) => inTurn(() => saveCopy(copied)),
  };
}

/** Follows the changes of a volume. `versionOf` changes when a file does. */
function watchChanges(volume: Volume): { versionOf(node: FileSystemNode): string; countRemovedNames(): number } {
  // New content can have the old time and length, as after docker cp.
  const writes = new WeakMap<FileSystemNode, number>();
  let removedNames = 0;
  volume.watcher = {
    nodeChanged(node, name) {
      if (node.kind === 'folder' && name !== undefined && node.entries.get(name) === undefined) removedNames++;
    },
    bytesChanged: (node) => writes.set(node, (writes.get(node) ?? 0) + 1),
  };
  const versionOf = (node: FileSystemNode) =>
    node.kind === 'file' ? `${node.modifiedAtMs} ${node.lengthBytes} ${writes.get(node)}` : '';
  return { versionOf, countRemovedNames: () => removedNames };
}

/** True if the container has moved the folder of this path, or has put a link in its place. */
function isDisplaced(files: FileSystem, path: string): boolean {
  return files.find(folderName(`/${path}`))?.path !== folderName(`/${path}`);
}
