import { toDisposable } from '../../base/index.ts';
import { DiskReserve } from '../disk-reserve.ts';
import { type RootDisk, DiskError, type Random } from '../world.ts';

/** The longest hole that a crash leaves in data that was not synced. */
const holeBytesMax = 200;

interface File {
  bytes: Uint8Array;
  /** How many bytes of the file survive a crash. */
  durableBytes: number;
}

/** A disk in memory that can become full, fail, and lose data that was not synced. */
export interface SimulatedDisk extends RootDisk {
  /**
   * Simulates a power failure and returns the disk after it. Of the data that was not synced, a random first part
   * stays, sometimes with a wrong bit or a hole. Calls on the old disk object never settle after this.
   */
  crash(): SimulatedDisk;
  /** The size of the disk in bytes. Writes beyond it fail with ENOSPC. */
  capacityBytes: number;
  /** Lowers the capacity to what is in use, as if another program had taken the rest. */
  fill(): void;
  /** The next sync fails with EIO. */
  failNextSync: boolean;
  /** Direct access for tests that damage files. */
  readonly files: Map<string, { bytes: Uint8Array }>;
}

/** An empty disk. `random` decides what a crash keeps. */
export function createSimulatedDisk(random: Random): SimulatedDisk {
  return openDisk(random, new Map());
}

function openDisk(random: Random, files: Map<string, File>): SimulatedDisk {
  let locked = false;
  let dead = false;
  /** Every call runs through this function. */
  const whileAlive = <T>(run: () => T): Promise<T> => {
    if (dead) return new Promise(() => undefined);
    return Promise.resolve().then(() => (dead ? new Promise<never>(() => undefined) : run()));
  };
  let occupiedBytes = 0;
  const usedBytes = () => {
    let total = occupiedBytes;
    for (const file of files.values()) total += file.bytes.length;
    return total;
  };
  const reserve = (bytes: number) => {
    if (usedBytes() + bytes > disk.capacityBytes)
      throw new DiskError('ENOSPC', 'no space left on device (make room on the disk)');
  };
  const disk: SimulatedDisk = {
    capacityBytes: Number.POSITIVE_INFINITY,
    fill() {
      disk.capacityBytes = usedBytes();
    },
    failNextSync: false,
    files,
    reserve: new DiskReserve({
      freeBytes: () => Math.max(0, disk.capacityBytes - usedBytes()),
      occupy(bytes) {
        if (bytes > occupiedBytes && usedBytes() + bytes - occupiedBytes > disk.capacityBytes) return 'full';
        occupiedBytes = bytes;
        return 'occupied';
      },
    }),
    read: (path) => whileAlive(() => files.get(path)?.bytes.slice()),
    readPart: (path, offset, bytesMax) =>
      whileAlive(() => files.get(path)?.bytes.slice(offset, offset + bytesMax) ?? new Uint8Array()),
    async writeAtomic(path, content) {
      const temporary = `${path}.tmp`;
      await whileAlive(() => void files.set(temporary, { bytes: new Uint8Array(), durableBytes: 0 }));
      try {
        const parts = content instanceof Uint8Array ? [content] : content;
        for await (const part of parts) {
          await whileAlive(() => {
            reserve(part.length);
            const file = files.get(temporary) as File;
            file.bytes = appended(file.bytes, part);
          });
        }
      } catch (error) {
        await whileAlive(() => void files.delete(temporary));
        throw error;
      }
      await whileAlive(() => {
        const { bytes } = files.get(temporary) as File;
        files.delete(temporary);
        files.set(path, { bytes, durableBytes: bytes.length });
      });
    },
    openAppend: (path) =>
      whileAlive(() => {
        const file = files.get(path) ?? { bytes: new Uint8Array(), durableBytes: 0 };
        files.set(path, file);
        return {
          get lengthBytes() {
            return file.bytes.length;
          },
          append: (bytes) =>
            whileAlive(() => {
              reserve(bytes.length);
              file.bytes = appended(file.bytes, bytes);
            }),
          sync: () =>
            whileAlive(() => {
              if (disk.failNextSync) {
                disk.failNextSync = false;
                throw new DiskError('EIO', 'i/o error');
              }
              file.durableBytes = file.bytes.length;
            }),
          close: () => whileAlive(() => undefined),
        };
      }),
    list: (folder) =>
      whileAlive(() => {
        const prefix = folder === '' ? '' : `${folder}/`;
        const names = new Set<string>();
        for (const path of files.keys())
          if (path.startsWith(prefix)) names.add(path.slice(prefix.length).split('/')[0] as string);
        return [...names].sort();
      }),
    remove: (path) =>
      whileAlive(() => {
        if (!files.delete(path)) for (const name of files.keys()) if (name.startsWith(`${path}/`)) files.delete(name);
      }),
    lock: () =>
      whileAlive(() => {
        if (locked) throw new DiskError('ELOCKED', 'the folder is in use');
        locked = true;
        return toDisposable(() => {
          locked = false;
          disk.reserve.release();
        });
      }),
    crash() {
      dead = true;
      for (const file of files.values()) {
        const unsynced = file.bytes.length - file.durableBytes;
        const kept = file.durableBytes + Math.floor(random.next() * (unsynced + 1));
        file.bytes = file.bytes.slice(0, kept);
        if (kept > file.durableBytes && random.next() < 0.3) {
          const at = file.durableBytes + Math.floor(random.next() * (kept - file.durableBytes));
          if (random.next() < 0.5) file.bytes[at] = (file.bytes[at] as number) ^ (1 << Math.floor(random.next() * 8));
          else file.bytes.fill(0, at, at + holeBytesMax * random.next()); // a later part reached the disk first
        }
        file.durableBytes = file.bytes.length;
      }
      return openDisk(random, new Map([...files].map(([path, file]) => [path, { ...file }])));
    },
  };
  return disk;
}

/** Buffers that were made here with free space at the end, so that it is safe to write there. */
const growing = new WeakSet<ArrayBufferLike>();

/** Appends to a file without copying all of it each time. */
function appended(file: Uint8Array, bytes: Uint8Array): Uint8Array {
  const length = file.length + bytes.length;
  if (growing.has(file.buffer) && file.buffer.byteLength >= length) {
    const longer = new Uint8Array(file.buffer, 0, length);
    longer.set(bytes, file.length);
    return longer;
  }
  const longer = new Uint8Array(new ArrayBuffer(2 * length), 0, length);
  growing.add(longer.buffer);
  longer.set(file);
  longer.set(bytes, file.length);
  return longer;
}
