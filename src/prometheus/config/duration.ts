import { readDuration } from '../promql/index.ts';

/** Reads a duration such as `1h30m` as milliseconds. Throws Error. */
export function requireDuration(text: string): number {
  const durationMs = readDuration(text);
  if (durationMs === undefined) throw new Error(`not a valid duration string: ${JSON.stringify(text)}`);
  return durationMs;
}

/** Writes milliseconds as `1m30s`. */
export function durationText(durationMs: number): string {
  let restMs = durationMs;
  const parts = Object.entries({ d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 }).map(([unit, unitMs]) => {
    const count = Math.floor(restMs / unitMs);
    restMs %= unitMs;
    return count === 0 ? '' : `${count}${unit}`;
  });
  return parts.join('') || '0s';
}
