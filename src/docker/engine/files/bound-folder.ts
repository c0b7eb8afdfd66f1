import { createTurns, messageOf } from '../../../base/index.ts';
import {
  createFileNode,
  createFolderNode,
  type FileSystemNode,
  fileBytes,
  folderName,
  Volume,
} from '../../../containers/index.ts';
import type { MachineFolder } from '../../../world/index.ts';
import { DockerError, refuse } from '../docker-error.ts';
import type { Pause } from '../engine-options.ts';
import { changesOf, filesOf, putNode, removeAll, treeBytesMax } from './file-tree.ts';
import type { KeptTree } from './kept-tree.ts';

export interface BoundFolder extends KeptTree {
  /**
   * Like `save`, after `docker cp`. Rejects with 409 only if files of this copy can't be written to the user's folder.
   * They are then taken back, so that they don't fail every later save.
   */
  saveCopy(copied: ReadonlySet<FileSystemNode>): Promise<void>;
}

/** The paths that a save could not write, each with its file. */
type Failures = Map<string, { readonly node: FileSystemNode; readonly error: unknown }>;

/**
 * A folder of the user as a volume: `docker run -v ./site:/site`. `save` carries changes both ways. If both sides have
 * changed a file, the user's wins.
 */
export async function bindFolder(folder: MachineFolder, pause: Pause): Promise<BoundFolder> {
  const volume = new Volume(undefined, { bytesMax: treeBytesMax });
  const files = filesOf(volume);
  /** How each path looked on both sides when they were last the same. */
  const agreed = new Map<
    string,
    { readonly outside: string; readonly inside: string; readonly node: FileSystemNode }
  >();
  /** The rights of each file on the machine. It keeps them if the container moves it. */
  const modes = new WeakMap<FileSystemNode, number>();

  /** True if the container has moved the folder of this path, or has put a link in its place. */
  const isDisplaced = (path: string) => files.find(folderName(`/${path}`))?.path !== folderName(`/${path}`);

  const carryIn = async () => {
    const listed = await folder.list();
    let failure: Error | undefined;
    if ([...listed.values()].reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) > treeBytesMax)
      refuse(413, `the folder is larger than ${treeBytesMax / 2 ** 20} MiB. Mount a smaller one`);
    for (const path of [...agreed.keys()].reverse())
      if (!listed.has(path) && agreed.delete(path) && !isDisplaced(path)) await removeAll(files, `/${path}`, pause);
    for (const [path, { isFolder, version, modifiedAtMs, mode }] of listed) {
      if (agreed.get(path)?.outside === version) continue;
      const bytes = isFolder ? undefined : await folder.read(path).catch(() => null);
      if (bytes === null) continue; // it is gone, or the user may not read it
      // Every user of the container may use them, as with Docker Desktop.
      const node = isFolder
        ? createFolderNode(undefined, 0o777, modifiedAtMs)
        : createFileNode(undefined, bytes, 0o777, modifiedAtMs);
      const place = `/${path}`;
      if (isDisplaced(path)) continue;
      agreed.delete(path);
      if (files.find(place, false)?.node.kind === 'link') files.remove(place);
      try {
        await putNode(files, place, node, pause);
        agreed.set(path, { outside: version, inside: versionOf(node), node: files.get(place).node });
        modes.set(files.get(place).node, mode);
      } catch (error) {
        await removeAll(files, place, pause); // half a file must not be carried out
        failure ??= new Error(`${path}: ${messageOf(error)}`);
      }
    }
    if (failure !== undefined) throw failure;
  };
  const carryOut = async (failures: Failures) => {
    const present = new Map<string, FileSystemNode>();
    // Links stay in the container. So what a link hides there stays in the user's folder.
    const hiding = new Map<string, FileSystemNode>();
    for (const { path, node } of changesOf(volume.root)) {
      if (node?.kind === 'file' || node?.kind === 'folder') present.set(path, node);
      else if (node?.kind === 'link' && agreed.has(path)) hiding.set(path, node);
      await pause();
    }
    const isHidden = (path: string): boolean =>
      hiding.has(path) || (path.includes('/') && isHidden(path.slice(0, path.lastIndexOf('/'))));
    const remove = async (isMeant: (path: string) => boolean) => {
      for (const [path, { outside, node }] of [...agreed].reverse())
        if (present.get(path)?.kind !== node.kind && isMeant(path) && !isHidden(path) && agreed.delete(path))
          await folder.remove(path, outside);
    };
    // First what is in the way. For Windows and macOS, dockerfile and Dockerfile are one file.
    const taken = new Set(Array.from(present.keys(), (path) => path.toLowerCase()));
    await remove((path) => taken.has(path.toLowerCase()));
    // New paths come first. If one fails, the file that was moved there is not overwritten at its old place.
    const unwritten = new Set<FileSystemNode>();
    for (const [path, node] of [...present].sort(([a], [b]) => Number(agreed.has(a)) - Number(agreed.has(b)))) {
      const [known, inside] = [agreed.get(path), versionOf(node)];
      if (known?.inside === inside && (known.node === node || node.kind === 'folder')) continue;
      if (known !== undefined && unwritten.has(known.node)) continue;
      try {
        const bytes = node.kind === 'file' ? fileBytes(node) : undefined;
        agreed.set(path, { outside: await folder.write(path, bytes, known?.outside, modes.get(node)), inside, node });
      } catch (error) {
        failures.set(path, { node, error });
        unwritten.add(node);
      }
    }
    const [failure] = failures.values();
    // Only `docker cp` fails for such a link. The container's own saves go on.
    for (const [path, node] of hiding) failures.set(path, { node, error: new Error(`a link can't replace ${path}`) });
    if (failure !== undefined) throw failure.error; // nothing is removed: it may be the only copy of a file that was moved
    await remove(() => true);
  };
  const carry = (failures: Failures) => carryIn().finally(() => carryOut(failures));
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
    for (const [path] of refused) await removeAll(files, `/${path}`, pause);
    // What is missing now comes back from the user's folder. Otherwise the next save would remove it there.
    for (const path of agreed.keys()) if (files.find(`/${path}`, false) === undefined) agreed.delete(path);
    await tryToCarry();
    refuse(409, `the lab can't write to the mounted folder: ${messageOf(first[1].error)}`);
  };
  await carryIn();
  const inTurn = createTurns();
  return {
    volume,
    save: () => inTurn(() => carry(new Map())),
    saveCopy: (copied) => inTurn(() => saveCopy(copied)),
  };
}

const versionOf = (node: FileSystemNode) => (node.kind === 'file' ? `${node.modifiedAtMs} ${node.lengthBytes}` : '');
