/** Decides how long to wait after failures. */
export interface Backoff {
  /** How long to wait before the next try. ranMs: how long the last run lasted before it failed. */
  next(ranMs: number): number;
}

/** Doubles the wait from msInitial up to msMax. After a run longer than resetMs, it starts again with msInitial. */
export function createBackoff(msInitial: number, msMax: number, resetMs: number): Backoff {
  let failures = 0;
  return {
    next(ranMs) {
      if (ranMs >= resetMs) failures = 0;
      return Math.min(msMax, msInitial * 2 ** failures++);
    },
  };
}
