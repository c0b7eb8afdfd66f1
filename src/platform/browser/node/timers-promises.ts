import { abortErrorOf } from '../abort-error.ts';
import * as timers from './timers.ts';

interface WaitOptions {
  readonly signal?: AbortSignal | undefined;
  readonly ref?: boolean | undefined;
}

/** Resolves with `value` after a delay. */
export function setTimeout<T = void>(delayMs?: number, value?: T, options: WaitOptions = {}): Promise<T> {
  return waitFor((run) => timers.setTimeout(run, delayMs), value as T, options);
}

/** Resolves with `value` in the next turn of the event loop. */
export function setImmediate<T = void>(value?: T, options: WaitOptions = {}): Promise<T> {
  return waitFor(timers.setImmediate, value as T, options);
}

function waitFor<T>(
  start: (run: () => void) => { unref(): unknown; close(): unknown },
  value: T,
  { signal, ref = true }: WaitOptions,
): Promise<T> {
  if (signal?.aborted) return Promise.reject(abortErrorOf(signal));
  return new Promise((resolve, reject) => {
    const abort = () => {
      timer.close();
      reject(abortErrorOf(signal as AbortSignal));
    };
    const timer = start(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
    if (!ref) timer.unref();
    signal?.addEventListener('abort', abort, { once: true });
  });
}
