// The linker of chunks bundles this file too, so it imports nothing.

/** An antivirus program or an indexer holds a file for a moment. Together, these are five seconds. */
const delaysMs: readonly number[] = [1, 4, 15, 30, 50, ...new Array<number>(49).fill(100)];
/** For calls that block the process, and that a user may type: a fifth of a second. */
const briefDelaysMs: readonly number[] = delaysMs.slice(0, 6);

/** Windows also answers with a permission error for a file that is open, or whose deletion is pending. */
export const windowsBusyCodes: readonly string[] = ['EBUSY', 'EPERM', 'EACCES'];
export const busyCodes: readonly string[] = process.platform === 'win32' ? windowsBusyCodes : ['EBUSY'];

/** Repeats a call of the file system while its file is busy. */
export async function retryWhileBusy<T>(call: () => Promise<T>, codes: readonly string[] = busyCodes): Promise<T> {
  for (const delayMs of delaysMs) {
    try {
      return await call();
    } catch (error) {
      if (!isBusyError(error, codes)) throw error;
      await new Promise((resolve) => setTimeout(resolve, delayMs));
    }
  }
  return call();
}

/** The same for a synchronous call. It blocks the process, so it waits only for EBUSY. */
export const retryWhileBusySync = <T>(call: () => T): T => retryBlocking(call, ['EBUSY'], delaysMs);

/** Repeats a synchronous call only for a moment, so it can afford to wait for errors that may be final. */
export const retryBriefly = <T>(call: () => T, codes: readonly string[] = busyCodes): T =>
  retryBlocking(call, codes, briefDelaysMs);

/** True for an error that a file gives while another program has it open. */
export const isBusyError = (error: unknown, codes: readonly string[] = busyCodes): error is NodeJS.ErrnoException =>
  codes.includes((error as NodeJS.ErrnoException | undefined)?.code ?? '');

function retryBlocking<T>(call: () => T, codes: readonly string[], delays: readonly number[]): T {
  for (const delayMs of delays) {
    try {
      return call();
    } catch (error) {
      if (!isBusyError(error, codes)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delayMs);
    }
  }
  return call();
}
