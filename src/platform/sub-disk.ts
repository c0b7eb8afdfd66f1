import type { Disk } from './world.ts';

/** Shows one folder of a disk as a disk of its own. */
export function subDisk(disk: Disk, folder: string): Disk {
  const within = (path: string) => (path === '' ? folder : `${folder}/${path}`);
  return {
    read: (path) => disk.read(within(path)),
    readPart: (path, offset, bytesMax) => disk.readPart(within(path), offset, bytesMax),
    writeAtomic: (path, content) => disk.writeAtomic(within(path), content),
    openAppend: (path) => disk.openAppend(within(path)),
    list: (path) => disk.list(within(path)),
    remove: (path) => disk.remove(within(path)),
  };
}
