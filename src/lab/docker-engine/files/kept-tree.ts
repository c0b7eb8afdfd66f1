import { createTurns } from '../../../base/index.ts';
import { type FolderNode, Volume } from '../../../nodes/containers/index.ts';
import type { Surroundings } from '../engine-options.ts';
import { digestOf } from './blobs.ts';
import { changesOf, filesOf, slicesOf, treeBytesMax } from './file-tree.ts';
import { readTar, writeTar } from './tar-archive.ts';

/** Files that containers change in memory, and that have a place on disk. */
export interface KeptTree {
  readonly volume: Volume;
  /** Writes what has changed to disk. */
  save(): Promise<void>;
}

/** Opens a volume, or with `base` a container's own layer over its image. Its place on disk is a tar archive. */
export async function openKeptTree({ world, pause }: Surroundings, file: string, base?: FolderNode): Promise<KeptTree> {
  const volume = new Volume(base, { bytesMax: treeBytesMax });
  const bytes = await world.disk.read(file);
  if (bytes !== undefined) await readTar(slicesOf(bytes), filesOf(volume), pause, { isLayer: base !== undefined });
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
        if (now !== saved) await world.disk.writeAtomic(file, writeTar(changesOf(volume.root, base), pause));
        saved = now;
      }),
  };
}
