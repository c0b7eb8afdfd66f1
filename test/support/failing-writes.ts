import { execFileSync, spawnSync } from 'node:child_process';
import { messageOf } from '../../src/base/index.ts';
import { type AppendFile, type Disk, DiskError } from '../../src/platform/index.ts';

/** refused: the write stores nothing. short: it stores half. lasting: it stores half, and the disk stays full. */
export const writeFailures = ['refused', 'short', 'lasting'] as const;
type WriteFailure = (typeof writeFailures)[number];

/** Wraps a disk, so that one of its writes fails with ENOSPC. */
export type MakeFail = <D extends Disk>(disk: D) => D;

/**
 * Runs `attempt` with a failure of the first write, then of the second, and so on, until it ends before its failure.
 * Resolves with the number of writes. Opening and syncing a file count as writes.
 */
export async function failEachWrite(
  failure: WriteFailure,
  attempt: (makeFail: MakeFail) => Promise<void>,
  writesMax: number = Number.POSITIVE_INFINITY,
): Promise<number> {
  for (let failing = 0; failing < writesMax; failing++) {
    let count = 0;
    const isDue = (): boolean => {
      const number = count++;
      return failure === 'lasting' ? number >= failing : number === failing;
    };
    await attempt((disk) => failingDisk(disk, isDue, failure !== 'refused')).catch((cause: unknown) => {
      throw new Error(`after a failure of write ${failing + 1}: ${messageOf(cause)}`, { cause });
    });
    if (count <= failing) return failing;
  }
  return writesMax;
}

function failingDisk<D extends Disk>(disk: D, isDue: () => boolean, isShort: boolean): D {
  const noSpace = (): DiskError => new DiskError('ENOSPC', 'no space left on device');
  const partOf = (bytes: Uint8Array): Uint8Array => bytes.subarray(0, isShort ? bytes.length >> 1 : 0);
  async function* cutShort(content: Uint8Array | AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const part of content instanceof Uint8Array ? [content] : content) {
      yield partOf(part);
      break;
    }
    throw noSpace();
  }
  const failingFile = (file: AppendFile): AppendFile => ({
    get lengthBytes() {
      return file.lengthBytes;
    },
    append: (bytes) =>
      isDue() ? file.append(partOf(bytes)).then(() => Promise.reject(noSpace())) : file.append(bytes),
    sync: () => (isDue() ? Promise.reject(noSpace()) : file.sync()),
    close: () => file.close(),
  });
  const writes: Pick<Disk, 'writeAtomic' | 'openAppend'> = {
    writeAtomic: (path, content) => disk.writeAtomic(path, isDue() ? cutShort(content) : content),
    openAppend: (path) => (isDue() ? Promise.reject(noSpace()) : disk.openAppend(path).then(failingFile)),
  };
  return { ...disk, ...writes };
}

/** False where `withFileSizeLimit` can't work. */
export const canLimitFileSize = (): boolean => spawnSync('prlimit', ['--version']).status === 0;

/**
 * For code that writes with node:fs. While `work` runs, the kernel cuts each write of this process short at that size
 * of a file, and then fails it. Resolves with false if `work` rejects. No other test may run in the process meanwhile.
 */
export async function withFileSizeLimit(bytesMax: number, work: () => Promise<unknown>): Promise<boolean> {
  const limit = (value: number | 'unlimited'): unknown =>
    execFileSync('prlimit', [`--pid=${process.pid}`, `--fsize=${value}:`]);
  limit(bytesMax);
  try {
    await work();
    return true;
  } catch {
    return false;
  } finally {
    limit('unlimited');
  }
}
