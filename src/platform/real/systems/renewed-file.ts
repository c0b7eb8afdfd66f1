import { statSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import path from 'node:path';
import { codeOf, type Disposable, toDisposable } from '../../../base/index.ts';
import { realClock } from '../clock.ts';
import { open, readFile, removeFileSync, rm, stat } from './retrying-fs.ts';

const fileName = 'lock.held';
const renewMs = 1_000;
/** A file that was not renewed for this time has no holder. */
const watchMs = 5_000;
const lookMs = 250;

/**
 * Locks a folder against processes that don't see this one's other locks, such as those of another container. The
 * holder renews a file. `place` names where locks are seen: if the last holder was in the same place, it is known to
 * have ended, and nobody waits. Otherwise watches the file first. Returns undefined if another process has the lock.
 */
export async function tryRenewFile(folder: string, place: string): Promise<Disposable | undefined> {
  const file = path.join(folder, fileName);
  const lastPlace = await readFile(file, 'utf8').catch(() => undefined);
  if (lastPlace !== undefined) {
    if (lastPlace !== place && (await isRenewed(file))) return undefined;
    await rm(file, { force: true }).catch(() => undefined);
  }
  let handle: FileHandle;
  try {
    handle = await open(file, 'wx', 0o600);
  } catch (error) {
    if (codeOf(error) === 'EEXIST') return undefined; // just now
    return toDisposable(() => undefined); // a full disk can still be read
  }
  await handle.write(place).catch(() => undefined);
  const { ino } = await handle.stat();
  const timer = setInterval(() => {
    const now = new Date();
    handle.utimes(now, now).catch(() => undefined);
  }, renewMs);
  timer.unref();
  return toDisposable(() => {
    clearInterval(timer);
    handle.close().catch(() => undefined);
    try {
      if (statSync(file).ino === ino) removeFileSync(file);
    } catch {
      // the folder has another name now, or is gone
    }
  });
}

/** Watches a file until it changes. Returns false if it does not, or if it is removed. */
async function isRenewed(file: string): Promise<boolean> {
  const changedAt = async () => (await stat(file).catch(() => undefined))?.mtimeMs;
  const first = await changedAt();
  for (let waitedMs = 0; waitedMs < watchMs; waitedMs += lookMs) {
    await realClock.sleep(lookMs);
    const now = await changedAt();
    if (now !== first) return now !== undefined;
  }
  return false;
}
