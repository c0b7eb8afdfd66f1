import path from 'node:path';
import { type Disposable, toDisposable } from '../../base/index.ts';
import { DiskError } from '../world.ts';
import { realClock } from './clock.ts';
import { system } from './systems/index.ts';
import { mkdir, readFile, removeFileSync, stat, writeFile } from './systems/retrying-fs.ts';

/** This file names the process that has the lock. Other processes need it to join that process, or to end it. */
const holderName = 'lock';
/** Others take a folder only after its holder was silent for longer than this. */
const checkMs = 1_000;

/** A folder that this process has locked. */
export interface FolderLock extends Disposable {
  /**
   * Call this before each write. Looks once a second whether the folder is still there and has no new holder. From then
   * on, rejects with a DiskError ELOCKED. So a process that was suspended for a long time does not write any more.
   */
  check(): Promise<void>;
}

/**
 * Locks a folder for this process, and creates it if needed. Rejects with a DiskError ELOCKED that names the holder.
 */
export async function lockFolder(folder: string): Promise<FolderLock> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const lock = await system.tryLock(folder);
  if (lock === undefined) {
    const holder = await lockHolder(folder);
    throw new DiskError(
      'ELOCKED',
      `${folder} is in use by ${holder === undefined ? 'another process' : `process ${holder}`}`,
    );
  }
  const file = path.join(folder, holderName);
  /** Each holder writes a new file, so this text tells whose file it is. */
  const markOf = () =>
    stat(file, { bigint: true }).then(
      ({ ino, mtimeNs }) => `${ino} ${mtimeNs}`,
      () => undefined,
    );
  let isLost = false;
  const removeFile = () => {
    try {
      if (!isLost) removeFileSync(file);
    } catch {
      // another program reads it; the next holder replaces it
    }
  };
  process.once('exit', removeFile); // also if a slow stop is cut short
  const unlock = toDisposable(() => {
    process.off('exit', removeFile);
    removeFile();
    lock.dispose();
  });
  try {
    await writeFile(`${file}.tmp`, String(process.pid), { mode: 0o600 });
    await system.replaceFile(`${file}.tmp`, file);
  } catch (error) {
    unlock.dispose();
    throw error;
  }
  const mark = await markOf();
  let checkedAtMs = realClock.nowMs(); // unlike elapsedMs, goes on while the machine sleeps
  return {
    dispose: () => unlock.dispose(),
    async check() {
      const nowMs = realClock.nowMs();
      if (!isLost && Math.abs(nowMs - checkedAtMs) < checkMs) return;
      isLost ||= (await markOf()) !== mark;
      if (isLost) throw new DiskError('ELOCKED', lostText(folder, await lockHolder(folder)));
      checkedAtMs = nowMs;
    },
  };
}

function lostText(folder: string, holder: number | undefined): string {
  const cause = holder === undefined ? 'was moved, or its file "lock" was deleted' : `is now used by process ${holder}`;
  return `${folder} ${cause}, so this process no longer writes there`;
}

/**
 * Returns the id of the process that has locked a folder, or undefined if the folder is free. If the last holder was
 * killed, returns its id until the next one comes. So check that the holder answers.
 */
export async function lockHolder(folder: string): Promise<number | undefined> {
  const text = await readFile(path.join(folder, holderName), 'utf8').catch(() => '');
  return /^\d+$/.test(text) ? Number(text) : undefined;
}
