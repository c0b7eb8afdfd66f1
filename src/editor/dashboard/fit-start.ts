import type { Dashboard } from './dashboard.ts';
import { type Ask, queryRange } from './prometheus.ts';
import { durationMs, rangeAt, stepMsOf } from './time-range.ts';

const spans = ['15m', '1h', '6h', '24h'];

/**
 * Shortens a dashboard's time range to what a young Prometheus has recorded. In a range of a day, its first minutes would
 * fall between two steps, and every panel would be empty. Resolves with the new `from`, and never rejects.
 */
export async function fitStart(ask: Ask, { from, to }: Pick<Dashboard, 'from' | 'to'>, nowMs: number): Promise<string> {
  const range = rangeAt(from, to, nowMs);
  if (range === undefined || to !== 'now') return from;
  const found = await queryRange(ask, 'count(up)', range, stepMsOf(range, 60_000)).catch(() => undefined);
  if (found === undefined) return from;
  const firstMs = (found[0]?.points[0]?.[0] ?? nowMs / 1000) * 1000;
  const fitting = spans.find((span) => {
    const startMs = nowMs - (durationMs(span) ?? 0);
    return startMs > range.fromMs && startMs <= firstMs;
  });
  return fitting === undefined ? from : `now-${fitting}`;
}
