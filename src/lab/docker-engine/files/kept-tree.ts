import { createMutex, serverText } from '../../../base/index.ts';
import { type FolderNode, Volume } from '../../../linux/kernel/index.ts';
import { DockerError, refuse } from '../docker-error.ts';
import { type Pause, salvageCommand, type Surroundings } from '../engine-options.ts';
import { digestOf } from './blobs.ts';
import { changesOf, filesOf, slicesOf, treeBytesMax } from './file-tree.ts';
import { reserveTree } from './reserve-tree.ts';
import { isSealIntact, sealed } from './sealed-tar.ts';
import { readTar, writeTar } from './tar-archive.ts';

/** Files that containers change in memory, and that have a place on disk. */
export interface KeptTree {
  readonly volume: Volume;
  /** Writes what has changed to disk. */
  save(): Promise<void>;
  /** Gives back the room that unsaved changes hold on disk. Call it if they are dropped. */
  readonly release?: () => void;
}

/** The table row of a container or a volume. It remembers that their file exists, so that its loss is noticed. */
export interface FileOwner {
  readonly record: { hasFile?: boolean };
  /** Saves the table. */
  save(): Promise<void>;
}

type OwnerKind = 'container' | 'volume';

/** Opens a container's own layer over its image, from a tar archive. Throws DockerError if that is damaged or lost. */
export async function openKeptTree(
  around: Surroundings,
  file: string,
  base: FolderNode,
  owner?: FileOwner,
): Promise<KeptTree> {
  const { world, pause, log } = around;
  const volume = new Volume(base, { bytesMax: treeBytesMax });
  const write = async () => {
    await world.disk.writeAtomic(file, sealed(writeTar(changesOf(volume.root, base), pause)));
    await noteFile(owner);
  };
  const bytes = await world.disk.read(file);
  if (bytes === undefined) {
    if (owner?.record.hasFile === true) {
      reportMissing(around, file, 'container');
      await write();
    }
  } else if ((await unpackLayer(bytes, volume, pause)) && (await isSealIntact(bytes, pause))) await noteFile(owner);
  else {
    const report = serverText("docker/{0} in the lab's folder is damaged", file);
    refuseUnlessSalvaging(around, report, 'container');
    await world.disk.writeAtomic(`damaged/${file}`, bytes);
    await write();
    log(`${report}. Files of its container may be wrong or missing. A copy is in docker/damaged.`);
  }
  const marks = function* () {
    for (const { path, node } of changesOf(volume.root, base))
      yield path + JSON.stringify(node, ['modifiedAtMs', 'lengthBytes', 'mode', 'uid', 'gid', 'target']);
  };
  let saved = await digestOf(marks(), pause);
  const inTurn = createMutex();
  const room = reserveTree(volume, world.disk.reserve.createReservation());
  return {
    volume,
    release: room.release,
    save: () =>
      inTurn(() =>
        room.spend(async () => {
          const now = await digestOf(marks(), pause);
          if (now !== saved) await write();
          saved = now;
        }),
      ),
  };
}

/** Call this when the owner's file is on disk. */
export async function noteFile(owner: FileOwner | undefined): Promise<void> {
  if (owner === undefined || owner.record.hasFile === true) return;
  owner.record.hasFile = true;
  await owner.save();
}

/** Throws DockerError for a file that is lost. With `salvage`, only logs it. */
export function reportMissing(around: Surroundings, file: string, kind: OwnerKind): void {
  const report = serverText("docker/{0} in the lab's folder is missing", file);
  refuseUnlessSalvaging(around, report, kind);
  around.log(`${report}. The files that were written in its ${kind} are lost.`);
}

function refuseUnlessSalvaging(around: Surroundings, report: string, kind: OwnerKind): void {
  if (around.salvage !== true)
    refuse(
      500,
      serverText(
        '{0}. Remove its {1}, or use what can be read: stop the cluster, run {2}, and use the {1} while that runs',
        report,
        kind,
        salvageCommand(around),
      ),
    );
}

/** Unpacks as much as can be read. Returns false if the archive is not well formed. */
export async function unpackLayer(bytes: Uint8Array, volume: Volume, pause: Pause): Promise<boolean> {
  try {
    await readTar(slicesOf(bytes), filesOf(volume), pause, { isLayer: true, needsExactEnd: true });
  } catch (error) {
    if (error instanceof DockerError && error.status === 400) return false;
    throw error;
  }
  return true;
}
