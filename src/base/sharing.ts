import { deepFreeze } from './freeze.ts';
import { jsonEqual } from './json-equal.ts';

/** How many different values are remembered. Pods that start together have only a few different states. */
const recentMax = 4;

/**
 * Returns a function that replaces a JSON value by an equal one that it has seen a moment ago. So the pods of a
 * workload share their equal parts. The result is frozen.
 */
export function createSharing<T>(): (value: T) => T {
  let recent: readonly T[] = [];
  return (value) => {
    for (const known of recent) if (jsonEqual(known, value)) return known;
    recent = [deepFreeze(value), ...recent.slice(0, recentMax - 1)];
    return value;
  };
}
