// The linker of chunks bundles this file too, so it imports nothing.

/** An antivirus program or an indexer holds a file for a moment. Together, these are five seconds. */
const delaysMs: readonly number[] = [1, 4, 15, 30, 50, ...new Array<number>(49).fill(100)];

/** Windows also answers with a permission error for a file that is open, or whose deletion is pending. */
export const windowsBusyCodes: readonly string[] = ['EBUSY', 'EPERM', 'EACCES'];
const busyCodes: readonly string[] = process.platform === 'win32' ? windowsBusyCodes : ['EBUSY'];

/** Repeats a call of the file system while its file is busy. */
export async function retryWhileBusy<T>(call: () => Promise<T>, codes: readonly string[] = busyCodes): Promise<T> {
  for (const delayMs of delaysMs) {
    try {
      return await call();
    } catch (error) {
      if (!codes.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
      await new Promise((resolve) => setTimeout(resolve, delayMs));
    }
  }
  return call();
}

/** The same for a synchronous call. It blocks the process, so it waits only for EBUSY. */
export function retryWhileBusySync<T>(call: () => T): T {
  for (const delayMs of delaysMs) {
    try {
      return call();
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EBUSY') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delayMs);
    }
  }
  return call();
}
