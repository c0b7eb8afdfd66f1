/** A stretch of Prometheus' time, in ms since 1970. */
export interface TimeRange {
  readonly fromMs: number;
  readonly toMs: number;
}

const dayMs = 86_400_000;
const unitsMs = new Map(
  Object.entries({ ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: dayMs, w: 7 * dayMs, M: 30 * dayMs, y: 365 * dayMs }),
);
/** A line has at most about so many points. */
const pointsMax = 400;
const stepsSeconds = [1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600, 43_200, 86_400];

/** Reads `5m` or `1h30m`. Undefined if it is no duration. */
export function durationMs(text: string): number | undefined {
  if (!/^(\d{1,9}(ms|[smhdwMy]))+$/.test(text)) return undefined;
  const parts = [...text.matchAll(/(\d+)(\D+)/g)];
  return parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (unitsMs.get(unit) ?? 0), 0);
}

/** Reads `now`, `now-15m` and dates. Undefined for all else, such as `now/d`, and if the range is empty. */
export function rangeAt(from: string, to: string, nowMs: number): TimeRange | undefined {
  const timeOf = (text: string) => {
    if (text === 'now') return nowMs;
    if (text.startsWith('now-')) return nowMs - (durationMs(text.slice(4)) ?? Number.NaN);
    return /^\d+$/.test(text) ? Number(text) : Date.parse(text);
  };
  const range = { fromMs: timeOf(from), toMs: timeOf(to) };
  return range.fromMs < range.toMs ? range : undefined;
}

/** The time between two points of a line: a round one, and at least `leastMs`. */
export function stepMsOf({ fromMs, toMs }: TimeRange, leastMs: number): number {
  const wanted = (toMs - fromMs) / pointsMax / 1000;
  const round = stepsSeconds.find((seconds) => seconds >= wanted) ?? Math.ceil(wanted / 86_400) * 86_400;
  return Math.max(round * 1000, Math.ceil(leastMs / 1000) * 1000);
}

/** Grafana's own variables. `$__rate_interval` is long enough for four scrapes, so that a rate always has samples. */
export function timeVariables({ fromMs, toMs }: TimeRange, stepMs: number, scrapeMs: number): Map<string, string> {
  const rangeSeconds = Math.round((toMs - fromMs) / 1000);
  const rateMs = Math.max(stepMs + scrapeMs, 4 * scrapeMs);
  return new Map([
    ['__interval', `${stepMs / 1000}s`],
    ['__interval_ms', `${stepMs}`],
    ['__rate_interval', `${Math.ceil(rateMs / 1000)}s`],
    ['__rate_interval_ms', `${rateMs}`],
    ['__range', `${rangeSeconds}s`],
    ['__range_s', `${rangeSeconds}`],
    ['__range_ms', `${rangeSeconds * 1000}`],
    ['__from', `${fromMs}`],
    ['__to', `${toMs}`],
  ]);
}
