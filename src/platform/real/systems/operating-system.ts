import type { Disposable } from '../../../base/index.ts';
import type { DiskSpace } from '../../disk-reserve.ts';

/** What Windows, macOS and Linux do differently. Each system has its own driver in this folder. */
export interface System {
  /**
   * Locks a folder. The system releases the lock when this process ends, for any reason. Returns undefined if another
   * process has the lock. Rejects if the system can't lock the folder.
   */
  tryLock(folder: string): Promise<Disposable | undefined>;
  /** Renames a file in one step. If the new name exists, that file is replaced. */
  replaceFile(from: string, to: string): Promise<void>;
  /** Makes sure that new names in a folder survive a crash. */
  syncFolder(folder: string): Promise<void>;
  /** The room on the disk, if `statfs` does not tell it. */
  readonly diskSpace?: DiskSpace;
  /** True if processes can handle signals. Otherwise every signal kills. */
  readonly hasSignals: boolean;
  /** True if one watch covers all that is below a folder. On Linux, Node.js would watch each file for that. */
  readonly watchesTrees: boolean;
  /** Makes `path` a link to `target`. Both are absolute, and target exists. */
  link(target: string, path: string, isFolder: boolean): Promise<void>;
  /** Names of local sockets begin with this on systems where they are not files. */
  readonly socketPrefix: string | undefined;
  /** Replaces the list of child processes that are killed when this process ends, for any reason. */
  killWithThis(processIds: readonly number[]): void;
  /**
   * The memory that a process uses, in bytes, without the executable's pages that all such processes share. Returns
   * undefined if measuring it is too slow on this system.
   */
  memoryBytes(processId: number): number | undefined;
  /**
   * The address for a server that only programs of this machine can reach. A name has less than 30 letters, because the
   * path of a socket must be short.
   */
  socketPath(name: string): string;
}
