import { existsSync } from 'node:fs';
import { DiskError } from '../../../../platform/index.ts';
import { lockFolder, lockHolder } from '../../../../platform/real/index.ts';
import { rm, system } from '../../../../platform/real/systems/index.ts';

/** True if a process has locked the folder. It tries the lock, because a crash leaves a process id behind. */
export async function isLocked(folder: string): Promise<boolean> {
  if ((await lockHolder(folder)) === undefined) return false;
  try {
    (await lockFolder(folder)).dispose();
    return false;
  } catch (error) {
    if (error instanceof DiskError && error.code === 'ELOCKED') return true;
    throw error;
  }
}

/** Deletes a lab's data, and resolves with false if the lab runs. A kill leaves either all of it or none. */
export async function deleteIdleLab(dataDir: string): Promise<boolean> {
  if (await isLocked(dataDir)) return false;
  const trash = `${dataDir}.deleted`;
  const emptyTrash = (): Promise<void> => rm(trash, { recursive: true, force: true });
  await emptyTrash();
  if (existsSync(dataDir)) await system.replaceFile(dataDir, trash);
  await emptyTrash().catch(() => undefined); // the lab is gone, and the next deletion tries again
  return true;
}
