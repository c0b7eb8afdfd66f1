import { jsonEqual } from '../../base/index.ts';
import { isJsonObject } from '../../kubernetes/api/index.ts';
import type { FieldPath } from '../../why/index.ts';
import type { ChartHost } from '../../tools/helm/index.ts';

/** A year, a month, a day, an hour, a minute and a second: each part of a date changes. */
const otherTimeMs = ((397 * 24 + 1) * 3600 + 61) * 1000;

/** The same host at another time. What differs between renderings on the two depends on `rand*`, `genCA` or `now`. */
export const laterHost = (host: ChartHost): ChartHost => ({ ...host, nowMs: () => host.nowMs() + otherTimeMs });

/** The same host, which tells when a chart asks for the time or for something random. */
export function watchChance(host: ChartHost, onUse: () => void): ChartHost {
  const watched =
    <Args extends unknown[], Result>(call: (...args: Args) => Result) =>
    (...args: Args): Result => {
      onUse();
      return call(...args);
    };
  return {
    ...host,
    deadlineClockMs: host.deadlineClockMs ?? host.nowMs,
    nowMs: watched(host.nowMs),
    randomBytes: watched(host.randomBytes),
    makeKey: watched(host.makeKey),
    issue: watched(host.issue),
  };
}

/** The innermost fields of a value in which another one differs. */
export function differingFields(one: unknown, other: unknown): readonly FieldPath[] {
  const below = (key: string | number, a: unknown, b: unknown) => differingFields(a, b).map((path) => [key, ...path]);
  if (Array.isArray(one) && Array.isArray(other)) return one.flatMap((item, at) => below(at, item, other[at]));
  if (isJsonObject(one) && isJsonObject(other))
    return Object.entries(one).flatMap(([key, value]) => below(key, value, other[key]));
  return jsonEqual(one, other) ? [] : [[]];
}
