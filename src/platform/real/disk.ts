import { writeSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import path from 'node:path';
import { codeOf, messageOf, toDisposable } from '../../base/index.ts';
import { DiskReserve, isDiskFull } from '../disk-reserve.ts';
import { type AppendFile, DiskError, type RootDisk } from '../world.ts';
import { createDiskSpace } from './disk-space.ts';
import { type FolderLock, lockFolder } from './lock.ts';
import { retryWhileBusySync, system as thisSystem } from './systems/index.ts';
import type { System } from './systems/operating-system.ts';
import { mkdir, open, readdir, readFile, rm } from './systems/retrying-fs.ts';

/** A long file is flushed each time so many bytes were written. One large flush at the end would delay other files. */
const unsyncedBytesMax = 4 * 1024 * 1024;
/**
 * A short append only copies into the system's cache, which is much faster than a trip to another thread. So it is done
 * at once. If that was slow, as on a busy disk or a network drive, the next ones take the trip for some time.
 */
const atOnce = { bytesMax: 64 * 1024, msMax: 2, pauseMs: 2000 };

/** Files below rootFolder. The first write creates this folder, with mode 0700. */
export function createRealDisk(rootFolder: string, system: System = thisSystem): RootDisk {
  const absolute = (relative: string) => path.join(rootFolder, relative);
  const reserve = new DiskReserve(system.diskSpace ?? createDiskSpace(rootFolder));
  let lock: FolderLock | undefined;
  /** Runs something that changes files, unless another process has taken the folder. */
  const change = <T>(run: () => Promise<T>): Promise<T> =>
    mapErrors(async () => {
      await lock?.check();
      return run();
    });
  return {
    reserve,
    async read(relative) {
      try {
        return await readFile(absolute(relative));
      } catch (error) {
        if (codeOf(error) === 'ENOENT') return undefined;
        throw toReadError(error, absolute(relative));
      }
    },
    async readPart(relative, offset, bytesMax) {
      let file: FileHandle | undefined;
      try {
        file = await open(absolute(relative), 'r');
        const part = Buffer.allocUnsafeSlow(Math.max(0, Math.min(bytesMax, (await file.stat()).size - offset)));
        let length = 0;
        while (length < part.length) {
          const { bytesRead } = await file.read(part, length, part.length - length, offset + length);
          if (bytesRead === 0) break;
          length += bytesRead;
        }
        return new Uint8Array(part.buffer, 0, length);
      } catch (error) {
        throw toReadError(error, absolute(relative));
      } finally {
        await file?.close();
      }
    },
    writeAtomic: (relative, content) =>
      change(async () => {
        const target = absolute(relative);
        const temporary = `${target}.tmp`;
        await mkdir(path.dirname(target), { recursive: true, mode: 0o700 });
        try {
          await writeDurably(temporary, content);
          await system.replaceFile(temporary, target);
        } catch (error) {
          await rm(temporary, { force: true }).catch(() => undefined); // the first error is the one to report
          throw error;
        }
        await system.syncFolder(path.dirname(target));
      }),
    openAppend: (relative) =>
      change(async () => {
        const target = absolute(relative);
        await mkdir(path.dirname(target), { recursive: true, mode: 0o700 });
        const file = await open(target, 'a', 0o600);
        await system.syncFolder(path.dirname(target));
        return createAppendFile(file, (await file.stat()).size, change);
      }),
    async list(folder) {
      try {
        return (await readdir(absolute(folder))).sort();
      } catch (error) {
        if (codeOf(error) === 'ENOENT') return [];
        throw toDiskError(error);
      }
    },
    remove: (relative) => change(() => rm(absolute(relative), { recursive: true, force: true })),
    lock: () =>
      mapErrors(async () => {
        const own = await lockFolder(rootFolder);
        lock = own;
        return toDisposable(() => {
          lock = undefined;
          reserve.release();
          own.dispose();
        });
      }),
  };
}

async function writeDurably(name: string, content: Uint8Array | AsyncIterable<Uint8Array>): Promise<void> {
  const file = await open(name, 'w', 0o600);
  try {
    if (content instanceof Uint8Array) await writeWhole(file, content);
    else {
      let unsyncedBytes = 0;
      for await (const part of content) {
        await writeWhole(file, part);
        unsyncedBytes += part.length;
        if (unsyncedBytes < unsyncedBytesMax) continue;
        await file.datasync();
        unsyncedBytes = 0;
      }
    }
    await file.datasync();
  } finally {
    await file.close();
  }
}

async function writeWhole(file: FileHandle, bytes: Uint8Array): Promise<void> {
  for (let offset = 0; offset < bytes.length;) offset += (await file.write(bytes, offset)).bytesWritten;
}

function createAppendFile(file: FileHandle, sizeBytes: number, change: typeof mapErrors): AppendFile {
  let lengthBytes = sizeBytes;
  let slowUntilMs = 0;
  const writeAtOnce = (bytes: Uint8Array): number => {
    const startMs = performance.now();
    if (bytes.length > atOnce.bytesMax || startMs < slowUntilMs) return 0;
    const writtenBytes = retryWhileBusySync(() => writeSync(file.fd, bytes));
    if (performance.now() - startMs > atOnce.msMax) slowUntilMs = startMs + atOnce.pauseMs;
    return writtenBytes;
  };
  return {
    get lengthBytes() {
      return lengthBytes;
    },
    append: (bytes) =>
      change(async () => {
        const writtenBytes = writeAtOnce(bytes);
        if (writtenBytes < bytes.length) await writeWhole(file, bytes.subarray(writtenBytes));
        lengthBytes += bytes.length;
      }),
    sync: () => mapErrors(() => file.datasync()),
    close: () => mapErrors(() => file.close()),
  };
}

async function mapErrors<T>(run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    throw toDiskError(error);
  }
}

function toDiskError(error: unknown): unknown {
  if (error instanceof DiskError) return error;
  const code = codeOf(error);
  const message = messageOf(error);
  if (isDiskFull(error)) return new DiskError('ENOSPC', `${message} (make room on the disk)`);
  if (code === 'EACCES' || code === 'EPERM' || code === 'EROFS') return new DiskError('EACCES', message);
  if (code === 'ENOENT') return new DiskError('ENOENT', message);
  return new DiskError('EIO', message);
}

/** The system's own message for a folder does not name it. */
function toReadError(error: unknown, file: string): unknown {
  return codeOf(error) === 'EISDIR' ? new DiskError('EIO', `${file} is a folder, not a file`) : toDiskError(error);
}
