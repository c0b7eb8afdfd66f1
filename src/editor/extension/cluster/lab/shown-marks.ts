// Windows tell each other which lab they show. A mark is a lock, so it goes with a window that crashes.
import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { type Disposable, toDisposable } from '../../../../base/index.ts';
import { lockFolder, lockHolder, realRandom } from '../../../../platform/real/index.ts';
import { rm } from '../../../../platform/real/systems/index.ts';
import { isLocked } from './lab-folder.ts';

const marksFolderOf = (dataDir: string): string => `${dataDir}.shown`;
const removeMark = (mark: string): Promise<void> => rm(mark, { recursive: true, force: true });

/** Marks a lab as shown by this window, until the result is disposed. */
export function markShown(dataDir: string, onError: (error: unknown) => void): Disposable {
  const mark = path.join(marksFolderOf(dataDir), realRandom.uuid());
  const locked = lockFolder(mark).catch(onError);
  return toDisposable(() => {
    locked
      .then((lock) => lock?.dispose())
      .then(() => removeMark(mark))
      .catch(onError);
  });
}

/** True if any window shows the lab. Removes the marks of windows that have crashed. */
export async function isShown(dataDir: string): Promise<boolean> {
  const folder = marksFolderOf(dataDir);
  for (const name of await readdir(folder).catch(() => [])) {
    const mark = path.join(folder, name);
    if ((await lockHolder(mark)) === undefined) continue; // it is being made or removed
    if (await isLocked(mark)) return true;
    await removeMark(mark);
  }
  return false;
}
