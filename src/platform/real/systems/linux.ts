// The system itself locks a folder, so the lock is released as soon as its holder ends, for any reason. The file `lock`
// names the holder (`lockHolder`), so that others can join it or end it. After a crash, this file stays until the next
// start. On Linux, the lock stays with a folder that is renamed. Containers with separate networks don't see each
// other's locks: there, the holder renews the file `lock.held` every second, and a process that can't see the last
// holder watches this file for 5 seconds. If a holder is suspended for longer, another process can take the folder. So
// a holder looks once a second, before it writes, whether its file `lock` is still there. If not, all its writes fail
// with `ELOCKED` and the reason.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { readFile, readlink } from 'node:fs/promises';
import net from 'node:net';
import { type Disposable, toDisposable } from '../../../base/index.ts';
import { posixFiles } from './posix-files.ts';
import { posixProcesses } from './posix-processes.ts';
import { tryRenewFile } from './renewed-file.ts';
import { realpath, stat } from './retrying-fs.ts';
import type { System } from './operating-system.ts';

/**
 * The unit of /proc/PID/statm. A few ARM machines have larger pages: there, programs may use more memory than they
 * should.
 */
const pageBytes = 4096;

/** The driver for Linux. */
export const linux: System = {
  ...posixFiles,
  ...posixProcesses,
  watchesTrees: false,
  /**
   * A folder has two locks: one for its path, and one for the folder itself, which a new name does not change. The
   * holder goes on writing to the path, so a new folder with the old name is not free either. Processes with another
   * network, such as those of a container, see only a file that the holder renews.
   */
  async tryLock(folder) {
    const { dev, ino } = await stat(folder, { bigint: true });
    const held: Disposable[] = [];
    const unlock = toDisposable(() => {
      for (const lock of held) lock.dispose();
    });
    try {
      for (const name of [await realpath(folder), `${dev}:${ino}`]) {
        const lock = await tryLockName(name);
        if (lock === undefined) {
          unlock.dispose();
          return undefined;
        }
        held.push(lock);
      }
      const file = await tryRenewFile(folder, await placeOfLocks());
      if (file === undefined) {
        unlock.dispose();
        return undefined;
      }
      held.push(file);
    } catch (error) {
      unlock.dispose();
      throw error;
    }
    return unlock;
  },

  memoryBytes(processId) {
    try {
      const [, resident, shared] = readFileSync(`/proc/${processId}/statm`, 'latin1').split(' ');
      return (Number(resident) - Number(shared)) * pageBytes;
    } catch {
      return undefined; // the process has just ended
    }
  },
};

/** Processes see each other's sockets if this text is the same for them: one start of the machine, and one network. */
async function placeOfLocks(): Promise<string> {
  const boot = await readFile('/proc/sys/kernel/random/boot_id', 'latin1').catch(() => '');
  return `${boot.trim()} ${await readlink('/proc/self/ns/net').catch(() => '')}`;
}

/**
 * The lock is a socket with an abstract name: only one process can listen on it, and it leaves no file. Node.js can't
 * call flock.
 */
function tryLockName(name: string): Promise<Disposable | undefined> {
  const hash = createHash('sha256').update(name).digest('hex');
  return new Promise((resolve, reject) => {
    const server = net.createServer((socket) => socket.destroy());
    server.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? resolve(undefined) : reject(error),
    );
    server.listen(`\0drydock-${hash}`, () => resolve(toDisposable(() => server.close())));
    server.unref();
  });
}
