import type { DirectEntry } from '../../../platform/index.ts';
import type { Surroundings } from '../engine-options.ts';
import { openKeptMap } from '../kept-map.ts';

/** Above this number, the lab forgets the file that it has changed longest ago. */
const filesMax = 20_000;

/** What the computer can't hold of a file in a bind mount. */
export interface FileAttributes {
  readonly uid?: number | undefined;
  readonly gid?: number | undefined;
  /** Only if the computer has other bits. */
  readonly mode?: number | undefined;
  /** The file stands for a symbolic link, and its content is the target. */
  readonly isLink?: true;
}

/** The attributes for all bind mounts. They follow a file through renames, also the user's. */
export interface BindAttributes {
  get(entry: DirectEntry): FileAttributes | undefined;
  /** Attributes that are left out stay. */
  change(entry: DirectEntry, attributes: FileAttributes): void;
  forget(entry: DirectEntry): void;
  /** Resolves when all changes so far are on disk. */
  save(): Promise<void>;
}

/** Reads the table. Damage only goes to the log, because a file without attributes is open to every user. */
export async function openBindAttributes(
  around: Pick<Surroundings, 'world' | 'labFolder' | 'log'>,
): Promise<BindAttributes> {
  const table = await openKeptMap<FileAttributes>({ ...around, salvage: true }, 'bind-attributes.json');
  let changeCount = 0;
  let savedCount = 0;
  return {
    get: ({ lastingIdentity }) => table.get(lastingIdentity),
    change({ lastingIdentity: key }, attributes) {
      const before = table.get(key);
      table.delete(key);
      table.set(key, { ...before, ...attributes });
      if (table.size > filesMax) table.delete(findOldest(table));
      changeCount++;
    },
    forget({ lastingIdentity }) {
      if (table.delete(lastingIdentity)) changeCount++;
    },
    async save() {
      const count = changeCount;
      if (count === savedCount) return;
      await table.save();
      savedCount = Math.max(savedCount, count);
    },
  };
}

/** Spares links while there are other files, because a link without its attributes becomes a file. */
function findOldest(table: ReadonlyMap<string, FileAttributes>): string {
  for (const [key, { isLink }] of table) if (!isLink) return key;
  return table.keys().next().value ?? '';
}
