import { createTurns } from '../../../base/index.ts';
import { type FolderNode, Volume } from '../../../nodes/containers/index.ts';
import { DockerError, refuse } from '../docker-error.ts';
import { type Pause, salvageCommand, type Surroundings } from '../engine-options.ts';
import { digestOf } from './blobs.ts';
import { changesOf, filesOf, slicesOf, treeBytesMax } from './file-tree.ts';
import { isSealBroken, sealed } from './sealed-tar.ts';
import { readTar, writeTar } from './tar-archive.ts';

/** Files that containers change in memory, and that have a place on disk. */
export interface KeptTree {
  readonly volume: Volume;
  /** Writes what has changed to disk. */
  save(): Promise<void>;
}

/**
 * Opens a volume, or with `base` a container's own layer over its image. Its place on disk is a tar archive. Throws
 * DockerError if that is damaged.
 */
export async function openKeptTree(around: Surroundings, file: string, base?: FolderNode): Promise<KeptTree> {
  const { world, pause, salvage, log } = around;
  const volume = new Volume(base, { bytesMax: treeBytesMax });
  const write = () => world.disk.writeAtomic(file, sealed(writeTar(changesOf(volume.root, base), pause)));
  const bytes = await world.disk.read(file);
  const isDamaged = bytes !== undefined && !(await unpack(bytes, volume, base !== undefined, pause));
  if (isDamaged) {
    const report = `docker/${file} in the lab's folder is damaged`;
    const owner = base === undefined ? 'volume' : 'container';
    if (salvage !== true)
      refuse(
        500,
        `${report}. Remove its ${owner}, or use what can be read: stop the cluster, run ${salvageCommand(around)}, and use the ${owner} while that runs`,
      );
    await world.disk.writeAtomic(`damaged/${file}`, bytes);
    await write();
    log(`${report}. Files of its ${owner} may be wrong or missing. A copy is in docker/damaged.`);
  }
  const marks = function* () {
    for (const { path, node } of changesOf(volume.root, base))
      yield path + JSON.stringify(node, ['modifiedAtMs', 'lengthBytes', 'mode', 'uid', 'gid', 'target']);
  };
  let saved = await digestOf(marks(), pause);
  const inTurn = createTurns();
  return {
    volume,
    save: () =>
      inTurn(async () => {
        const now = await digestOf(marks(), pause);
        if (now !== saved) await write();
        saved = now;
      }),
  };
}

/** Unpacks as much as can be read. Returns false if the archive is damaged. */
async function unpack(bytes: Uint8Array, volume: Volume, isLayer: boolean, pause: Pause): Promise<boolean> {
  try {
    await readTar(slicesOf(bytes), filesOf(volume), pause, { isLayer });
  } catch (error) {
    if (error instanceof DockerError && error.status === 400) return false;
    throw error;
  }
  return !(await isSealBroken(bytes, pause));
}
