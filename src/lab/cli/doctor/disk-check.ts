import { existsSync } from 'node:fs';
import { mkdtemp, statfs } from 'node:fs/promises';
import path from 'node:path';
import { decodeText, encodeText, message } from '../../../base/index.ts';
import type { RootDisk } from '../../../platform/index.ts';
import { createRealWorld } from '../../../platform/real/index.ts';
import { rm } from '../../../platform/real/systems/index.ts';
import type { Check } from './finding.ts';

/** Every write to the cluster waits for a flush. Above this time, users notice it. */
const flushMsMax = 100;
/** The cluster's store may take 768 MiB. */
const freeGiBMin = 1;
const flushCount = 5;

/** Locks, replaces, appends and flushes as etcd does, in a temporary folder on the disk of the lab's data. */
export const diskCheck: Check = {
  title: message('Disk'),
  async run({ dataFolder }) {
    const folder = await mkdtemp(path.join(nearestExisting(dataFolder), 'drydock-doctor-'));
    try {
      const flushMs = await exercise(createRealWorld(folder).disk);
      const { bavail, bsize } = await statfs(folder);
      const freeGiB = (bavail * bsize) / 1024 ** 3;
      const figures = message('a flush takes {0} ms, {1} GiB are free', flushMs.toFixed(1), freeGiB.toFixed(1));
      if (flushMs <= flushMsMax && freeGiB >= freeGiBMin) return { status: 'ok', detail: figures };
      return {
        status: 'note',
        detail: message('{0}. The setting drydock.dataDir moves the lab to another disk', figures),
      };
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  },
};

/** Returns the median time of a flush, in ms. */
async function exercise(disk: RootDisk): Promise<number> {
  const lock = await disk.lock();
  try {
    const name = '한글 이름';
    for (const content of ['old', 'new']) await disk.writeAtomic(name, encodeText(content));
    if (decodeText((await disk.read(name)) ?? new Uint8Array()) !== 'new') throw new Error('a file lost its content');
    const log = await disk.openAppend('log');
    const timesMs: number[] = [];
    try {
      while (timesMs.length < flushCount) {
        await log.append(new Uint8Array(4096));
        const startedMs = performance.now();
        await log.sync();
        timesMs.push(performance.now() - startedMs);
      }
    } finally {
      await log.close();
    }
    return timesMs.sort((a, b) => a - b)[Math.floor(flushCount / 2)] ?? 0;
  } finally {
    lock.dispose();
  }
}

function nearestExisting(folder: string): string {
  const parent = path.dirname(folder);
  return existsSync(folder) || parent === folder ? folder : nearestExisting(parent);
}
