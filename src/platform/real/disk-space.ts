import { randomBytes } from 'node:crypto';
import { closeSync, ftruncateSync, openSync, statfsSync, writeSync } from 'node:fs';
import path from 'node:path';
import { type DiskSpace, isDiskFull } from '../disk-reserve.ts';
import { removeFileSync } from './systems/retrying-fs.ts';

/** Random, because a file system that compresses would keep no room for zeros. */
let filler: Uint8Array | undefined;
const fillerBytes = 256 * 1024;

/**
 * The room on a folder's disk. It is occupied by a file that is deleted while it is open. So no crash leaves the file,
 * and no copy of the folder has it.
 */
export function createDiskSpace(folder: string): DiskSpace {
  let descriptor: number | undefined;
  let lengthBytes = 0;

  const resize = (bytes: number): void => {
    descriptor ??= openWithoutName(folder);
    if (bytes < lengthBytes) ftruncateSync(descriptor, bytes);
    filler ??= randomBytes(fillerBytes);
    // ftruncate would make a hole, which takes no room.
    while (lengthBytes < bytes)
      lengthBytes += writeSync(descriptor, filler, 0, Math.min(fillerBytes, bytes - lengthBytes), lengthBytes);
    lengthBytes = bytes;
    if (bytes > 0) return;
    closeSync(descriptor);
    descriptor = undefined;
  };

  return {
    freeBytes() {
      try {
        const { bavail, blocks, bsize } = statfsSync(folder);
        return blocks === 0 ? Number.POSITIVE_INFINITY : bavail * bsize; // some network drives report only zeros
      } catch {
        return Number.POSITIVE_INFINITY;
      }
    },
    occupy(bytes) {
      const beforeBytes = lengthBytes;
      try {
        resize(bytes);
        return 'occupied';
      } catch (error) {
        try {
          if (descriptor !== undefined) resize(beforeBytes);
        } catch {
          // The next call shortens the file.
        }
        return isDiskFull(error) ? 'full' : 'unsupported';
      }
    },
  };
}

function openWithoutName(folder: string): number {
  // On Windows, the name of an open file may stay in use after its deletion.
  const file = path.join(folder, `reserve-${randomBytes(4).toString('hex')}`);
  const descriptor = openSync(file, 'wx', 0o600);
  try {
    removeFileSync(file);
  } catch (error) {
    closeSync(descriptor);
    throw error;
  }
  return descriptor;
}
