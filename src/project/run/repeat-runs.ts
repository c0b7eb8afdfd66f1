import { createDeferred, type Deferred, type Disposable } from '../../base/index.ts';

/** Disposing starts no further run, and aborts the `signal` of the present one. */
export interface RepeatedRuns extends Disposable {
  /** Starts a run, or else one more after the present one. Settles as that run does, or at once after disposal. */
  trigger(): Promise<void>;
}

/**
 * Runs one at a time: any number of triggers during a run lead to exactly one more. Pass both signals on to
 * `runProject`. `outdated` aborts at such a trigger, so that a saved fix does not wait for the broken app.
 */
export function repeatRuns(run: (signals: Record<'signal' | 'outdated', AbortSignal>) => Promise<void>): RepeatedRuns {
  const disposed = new AbortController();
  let outdated: AbortController | undefined;
  let next: Deferred<void> | undefined;

  async function runAll(): Promise<void> {
    while (next !== undefined) {
      const { resolve, reject } = next;
      next = undefined;
      outdated = new AbortController();
      try {
        if (!disposed.signal.aborted) await run({ signal: disposed.signal, outdated: outdated.signal });
        resolve();
      } catch (error) {
        reject(error);
      }
    }
    outdated = undefined;
  }

  return {
    trigger() {
      next ??= createDeferred<void>();
      const { promise } = next;
      if (outdated === undefined) void runAll();
      else outdated.abort();
      return promise;
    },
    dispose: () => disposed.abort(),
  };
}
