import type { FileAccess } from './files/file-system.ts';
import type { FileSystemNode, FolderNode } from './files/inodes.ts';

/** Hears which ports, files and variables a container's processes use. A real runtime has nothing like it. */
export interface AccessObserver {
  onFile(access: FileAccess, path: string): void;
  /** The container's files are ready. mounts: the root of each mount, by its path. */
  onMounts(image: FolderNode, mounts: ReadonlyMap<string, FileSystemNode>): void;
  /** A process has opened or closed a TCP port. */
  onPort(port: number, state: 'open' | 'loopback' | 'closed'): void;
  onVariable(name: string, isSet: boolean): void;
  /** A program runs whose reads are seen only for variables that are not set. */
  onUnseenReads(): void;
}
