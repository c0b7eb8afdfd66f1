import type { Disposable } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';

/** GitHub's limit for a job. */
const minutesMax = 360;

/** A signal that aborts with the outer one, or after `timeout-minutes` with the error that `words` makes. Throws. */
export function timeLimit(
  clock: Clock,
  written: unknown,
  outer: AbortSignal | undefined,
  words: (minutes: number) => string,
): Disposable & { readonly signal: AbortSignal } {
  const minutes = Math.min(Number(written ?? minutesMax), minutesMax);
  if (!(minutes > 0)) throw new Error(`timeout-minutes must be a number above 0, not '${String(written)}'`);
  const own = new AbortController();
  const timer = clock.schedule(minutes * 60_000, () => own.abort(new Error(words(minutes))));
  return { signal: outer ? AbortSignal.any([outer, own.signal]) : own.signal, dispose: () => timer.dispose() };
}
