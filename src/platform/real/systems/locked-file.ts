import { createHash } from 'node:crypto';
import { closeSync, mkdirSync, openSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { codeOf, type Disposable, toDisposable } from '../../../base/index.ts';

/**
 * Opens a file in a folder with flags that lock it for one process. Returns undefined if the system answers takenCode.
 * Some network disks have no locks: then a file on this machine's own disk is locked instead.
 */
export function tryLockFile(
  folder: string,
  flags: number,
  takenCode: string,
  open: typeof openSync = openSync,
): Disposable | undefined {
  try {
    const file = open(path.join(folder, 'lock.held'), flags, 0o600);
    return toDisposable(() => closeSync(file));
  } catch (error) {
    const code = codeOf(error);
    if (code === takenCode) return undefined;
    const local = path.join(tmpdir(), 'drydock-locks');
    if ((code !== 'ENOTSUP' && code !== 'EOPNOTSUPP') || folder.startsWith(local)) throw error;
    const standIn = path.join(local, createHash('sha256').update(realpathSync(folder)).digest('hex'));
    mkdirSync(standIn, { recursive: true, mode: 0o700 });
    return tryLockFile(standIn, flags, takenCode, open);
  }
}
