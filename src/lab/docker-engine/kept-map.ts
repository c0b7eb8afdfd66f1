import { createTurns, decodeText, encodeText, messageOf } from '../../base/index.ts';
import type { Disk } from '../../platform/index.ts';

/** A small table that is kept in one file of JSON. */
export interface KeptMap<T> extends Map<string, T> {
  /** Resolves when all changes so far are on disk. */
  save(): Promise<void>;
}

/** Reads a table. Rejects if its file is damaged. */
export async function openKeptMap<T>(disk: Disk, file: string): Promise<KeptMap<T>> {
  const bytes = await disk.read(file);
  let map: Map<string, T>;
  try {
    map = new Map(bytes === undefined ? [] : JSON.parse(decodeText(bytes)));
  } catch (error) {
    throw new Error(
      `docker/${file} in the lab's folder is damaged: ${messageOf(error)}. To start with an empty Docker, stop the cluster and delete the folder docker.`,
    );
  }
  const inTurn = createTurns();
  let waiting: Promise<void> | undefined;
  const save = () =>
    (waiting ??= inTurn(() => {
      waiting = undefined;
      return disk.writeAtomic(file, encodeText(JSON.stringify([...map])));
    }));
  return Object.assign(map, { save });
}
