/** A computation in small parts. It yields at least once a millisecond, and may be paused there. */
export type Work<T> = Generator<undefined, T, undefined>;

/** Runs work to its end, with the pauses that the event loop needs. It may throw to stop the work. */
export type RunWork = <T>(work: Work<T>) => T | Promise<T>;

/** Runs work to its end without pauses. Only for small inputs, and for programs that have a process of their own. */
export function finishWork<T>(work: Work<T>): T {
  while (true) {
    const part = work.next();
    if (part.done === true) return part.value;
  }
}
