import { messageOf } from '../../../base/index.ts';
import { BackupError, type Pause, writeBackup } from '../../../control-plane/etcd/backup/index.ts';
import type { Disk } from '../../../platform/index.ts';
import type { Source } from './plan.ts';
import { readSnapshot } from './sources.ts';

const snapshotsMax = 5;

/** The whole state before each of the last restores. The store's own history loses its Secrets after some minutes. */
export interface UndoSnapshots {
  /** Resolves when it is durable. Rejects with a BackupError. */
  save(before: Source): Promise<void>;
  /** Deletes the oldest. Call it only after the restore, which may have come from one of them. Never rejects. */
  prune(): Promise<void>;
  find(revision: number): Promise<Source | undefined>;
}

interface SnapshotFile {
  readonly name: string;
  /** Revisions give no order, because a salvage or a lost quorum can set them back. */
  readonly sequence: number;
  readonly revision: number;
}

/** Each is an ordinary etcd snapshot in this folder. Without a folder, they end with the cluster. */
export function openUndoSnapshots(disk: Disk | undefined, pause: Pause): UndoSnapshots {
  if (disk === undefined) return inMemory();
  return {
    async save({ revision, items }) {
      try {
        const files = await listNewestFirst(disk);
        const unleased = items.filter(({ lease }) => lease === undefined); // a restore ignores the others
        const { chunks } = await writeBackup({ revision, items: unleased, leases: [] }, pause);
        await disk.writeAtomic(`${(files[0]?.sequence ?? 0) + 1}-revision-${revision}.db`, chunks);
      } catch (error) {
        throw new BackupError(`nothing was restored, because the current state can't be saved: ${messageOf(error)}`);
      }
    },
    async prune() {
      try {
        for (const { name } of (await listNewestFirst(disk)).slice(snapshotsMax)) await disk.remove(name);
      } catch {
        // The next restore tries again.
      }
    },
    async find(revision) {
      const file = (await listNewestFirst(disk)).find((each) => each.revision === revision);
      const bytes = file && (await disk.read(file.name));
      return bytes && { ...(await readSnapshot(bytes, pause)), revision };
    },
  };
}

async function listNewestFirst(disk: Disk): Promise<readonly SnapshotFile[]> {
  const files = (await disk.list('')).flatMap((name) => {
    const [, sequence, revision] = /^(\d+)-revision-(\d+)\.db$/.exec(name) ?? [];
    return sequence === undefined ? [] : { name, sequence: Number(sequence), revision: Number(revision) };
  });
  return files.sort((a, b) => b.sequence - a.sequence);
}

function inMemory(): UndoSnapshots {
  let saved: readonly Source[] = [];
  return {
    async save(before) {
      saved = [before, ...saved];
    },
    async prune() {
      saved = saved.slice(0, snapshotsMax);
    },
    find: async (revision) => saved.find((each) => each.revision === revision),
  };
}
