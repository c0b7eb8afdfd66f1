import { createDeferred } from '../../base/index.ts';

/**
 * A cluster that runs goes on serving reads when its disk fails. One that starts would wait for ever, because its nodes
 * can't report. So the start must end.
 */
export interface DiskWatch {
  /** Call it when the disk has refused a write of the store. */
  onFailure(cause: string): void;
  /** Throws the failure of the disk if there was one, and otherwise the given error of the start. */
  explain(error: unknown): never;
  /** Resolves with one line for the user if the disk fails before `ready` resolves. */
  failsBefore(ready: Promise<void>): Promise<Error>;
}

/** folder: the lab's folder on this machine, for the message. */
export function watchDiskAtStart(folder: string | undefined): DiskWatch {
  const failed = createDeferred<Error>();
  let failure: Error | undefined;
  let isReady = false;
  return {
    onFailure(cause) {
      failure ??= cannotWriteError(folder, cause);
      if (!isReady) failed.resolve(failure);
    },
    explain(error) {
      throw failure ?? error;
    },
    failsBefore(ready) {
      ready.then(
        () => (isReady = true),
        () => undefined,
      );
      return failed.promise;
    },
  };
}

/** The one line for a start that has failed to write. */
export const cannotWriteError = (folder: string | undefined, cause: string): Error =>
  new Error(
    `The cluster can't start, because it can't write to ${folder ?? 'its folder'}: ${cause}. Make room on that disk or remove the cause, and start again. No data is lost.`,
  );
