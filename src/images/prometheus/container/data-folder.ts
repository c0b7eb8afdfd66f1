import { FileError, type Process } from '../../../linux/kernel/index.ts';
import type { DataFolder } from '../storage/index.ts';

/** A folder of the container, with Go's errors. */
export function openDataFolder(process: Process, folder: string): DataFolder {
  const { files, clock } = process.system;
  const attempt = <T>(action: string, name: string, work: (path: string) => T): T => {
    const shown = `${folder.replace(/\/$/, '')}/${name}`;
    try {
      return work(process.path(shown));
    } catch (error) {
      throw error instanceof FileError ? new Error(`${action} ${shown}: ${error.message.toLowerCase()}`) : error;
    }
  };
  const write = (path: string, position: number, bytes: Uint8Array): void => {
    const { node, volume } = files.hold(path, 'update');
    if (node.kind !== 'file') return;
    try {
      volume.writeAt(node, position, bytes, clock.nowMs());
    } finally {
      node.close?.();
    }
  };
  return {
    list: () => attempt('open', '', (path) => files.list(path)),
    read: (name) => attempt('open', name, (path) => files.readFile(path)),
    write: (name, position, bytes) => attempt('write', name, (path) => write(path, position, bytes)),
    remove: (name) => attempt('remove', name, (path) => files.find(path) && files.remove(path)),
  };
}
