import type { FileRefusal } from './files/file-refusal.ts';
import type { FileAccess } from './files/file-system.ts';
import type { FileSystemNode, FolderNode } from './files/inodes.ts';

/** A database server that has started. */
export interface DatabaseServer {
  readonly engine: 'postgres' | 'redis';
  /** Where it keeps its data. */
  readonly folder: string;
  /** cache: a Redis for which nobody has turned on saving. replica: it copies its data from another server. */
  readonly role: 'store' | 'cache' | 'replica';
  /** A cache that does not even save when it stops. */
  readonly savesNothing?: true;
}

/** What keeps the clients of a database server from working now. */
export interface DatabaseTrouble {
  /** The addresses of a client that has waited for seconds, and of the one that it waits for. */
  readonly wait?:
    | { readonly for: 'transaction' | 'lock'; readonly client: string; readonly holder: string }
    | undefined;
  /** The limit at which a statement has failed. path is the data folder. */
  readonly full?:
    | {
        readonly of: 'table' | 'volume' | 'lab' | 'transaction' | 'disk';
        readonly bytes: number;
        readonly path: string;
      }
    | undefined;
}

/** Hears which ports, files and variables a container's processes use. A real runtime has nothing like it. */
export interface AccessObserver {
  onFile(access: FileAccess, path: string): void;
  /** isOtherUser: the process has another user than the container has started with. */
  onRefusal(refusal: FileRefusal, isOtherUser: boolean): void;
  /** The container's files are ready. mounts: the root of each mount, by its path. */
  onMounts(image: FolderNode, mounts: ReadonlyMap<string, FileSystemNode>): void;
  /** A process has opened or closed a TCP port. */
  onPort(port: number, state: 'open' | 'loopback' | 'closed'): void;
  /** A process could not open a TCP port, because it is in use. */
  onTakenPort(port: number): void;
  onVariable(name: string, isSet: boolean): void;
  /** A program runs whose reads are seen only for variables that are not set. */
  onUnseenReads(): void;
  onDatabase(server: DatabaseServer): void;
  /** Replaces what was told before. */
  onDatabaseTrouble(trouble: DatabaseTrouble): void;
}
