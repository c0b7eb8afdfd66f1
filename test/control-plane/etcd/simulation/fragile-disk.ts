import { createDeferred } from '../../../../src/base/index.ts';
import { type Disk, DiskError } from '../../../../src/platform/index.ts';
import type { SimulatedDisk } from '../../../../src/platform/simulated/index.ts';

/** A disk until its next power failure. */
export interface FragileDisk extends Disk {
  /** Loses and tears what was not synced. All calls fail from now on. Returns the disk after the failure. */
  fail(): FragileDisk;
}

/** `beforeCall` runs before each call that changes something. It may take time, and may cut the power. */
export function fragileDisk(disk: SimulatedDisk, beforeCall: () => Promise<void>): FragileDisk {
  const failure = createDeferred<never>();
  failure.promise.catch(() => undefined);
  const orFail = <T>(call: Promise<T>) => Promise.race([failure.promise, call]);
  const change = <T>(call: () => Promise<T>) => orFail(beforeCall().then(call));
  return {
    read: (path) => orFail(disk.read(path)),
    readPart: (path, offset, bytesMax) => orFail(disk.readPart(path, offset, bytesMax)),
    list: (folder) => orFail(disk.list(folder)),
    remove: (path) => change(() => disk.remove(path)),
    writeAtomic: (path, content) => change(() => disk.writeAtomic(path, content)),
    async openAppend(path) {
      const file = await change(() => disk.openAppend(path));
      return {
        get lengthBytes() {
          return file.lengthBytes;
        },
        append: (bytes) => change(() => file.append(bytes)),
        sync: () => change(() => file.sync()),
        close: () => orFail(file.close()),
      };
    },
    fail() {
      failure.reject(new DiskError('EIO', 'the power has failed'));
      return fragileDisk(disk.crash(), beforeCall);
    },
  };
}
