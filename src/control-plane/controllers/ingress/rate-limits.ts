// The annotations `limit-*`. ingress-nginx: internal/ingress/annotations/ratelimit.
import type { Annotations } from './annotations.ts';

/** The directives of an Ingress's locations, and those that they need in the block `http`. */
export interface RateLimits {
  readonly lines: readonly string[];
  readonly httpLines: readonly string[];
}

const defaultBurstMultiplier = 5;

/** Limits each client address, for all paths of an Ingress together. `id` is a word that only this Ingress has. */
export function rateLimits(id: string, given: Annotations): RateLimits {
  const lines = [...speedLines(given)];
  const zones: string[] = [];
  const exempt = (given['limit-allowlist'] ?? given['limit-whitelist'])?.split(/ ?, ?/);
  const key = exempt === undefined ? '$binary_remote_addr' : `$limited_${id}`;

  const connections = Number(given['limit-connections'] ?? 0);
  if (connections > 0) {
    zones.push(`limit_conn_zone ${key} zone=${id}_conn:5m;`);
    lines.push(`limit_conn ${id}_conn ${connections};`);
  }
  const multiplier = Number(given['limit-burst-multiplier'] ?? defaultBurstMultiplier);
  for (const unit of ['s', 'm'] as const) {
    const rate = Number(given[`limit-rp${unit}`] ?? 0);
    if (rate === 0) continue;
    zones.push(`limit_req_zone ${key} zone=${id}_rp${unit}:5m rate=${rate}r/${unit};`);
    lines.push(`limit_req zone=${id}_rp${unit} burst=${rate * multiplier} nodelay;`);
  }
  return { lines, httpLines: exempt === undefined ? zones : [...exemptionLines(id, exempt), ...zones] };
}

/** nginx slows down only a response that it buffers. */
function speedLines(given: Annotations): readonly string[] {
  const { 'limit-rate': kilobytesPerSecond, 'limit-rate-after': freeKilobytes = '0' } = given;
  if (kilobytesPerSecond === undefined || given['proxy-buffering'] !== 'on') return [];
  return [`limit_rate ${kilobytesPerSecond}k;`, `limit_rate_after ${freeKilobytes}k;`];
}

/** An exempt client gets an empty key, which nginx does not count. The lab's network has only IPv4. */
function exemptionLines(id: string, ranges: readonly string[]): readonly string[] {
  const entries = [...new Set(ranges)].filter((range) => !range.includes(':')).map((range) => `${range} yes;`);
  return [
    `geo $exempt_${id} { default no; ${entries.join(' ')} }`,
    `map $exempt_${id} $limited_${id} { yes ""; default $binary_remote_addr; }`,
  ];
}
