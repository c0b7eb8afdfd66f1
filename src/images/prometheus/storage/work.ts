/** A computation in small parts. It yields at least once a millisecond, and may be paused there. */
export type Work<T> = Generator<undefined, T, undefined>;

/** Runs work to its end, with the pauses that the event loop needs. It may throw to stop the work. */
export type RunWork = <T>(work: Work<T>) => T | Promise<T>;

/** Runs work to its end without pauses. For tests and benchmarks. */
export function finishWork<T>(work: Work<T>): T {
  while (true) {
    const part = work.next();
    if (part.done === true) return part.value;
  }
}

/** So many items are sorted, or merged, in one part. */
const sortedPerPart = 256;

/** Returns a sorted copy. Equal items keep their order. */
export function* sortWork<T>(items: readonly T[], compare: (first: T, second: T) => number): Work<T[]> {
  if (items.length <= sortedPerPart) return [...items].sort(compare);
  const left = yield* sortWork(items.slice(0, items.length >> 1), compare);
  yield;
  const right = yield* sortWork(items.slice(left.length), compare);
  const merged: T[] = [];
  for (let one = 0, other = 0; merged.length < items.length;) {
    if (merged.length % sortedPerPart === 0) yield;
    const isLeft = other === right.length || (one < left.length && compare(left[one] as T, right[other] as T) <= 0);
    merged.push((isLeft ? left[one++] : right[other++]) as T);
  }
  return merged;
}
