// Converts times to and from a time zone, with the platform's time zone data. Clock changes work as in Go.

import { dateOfDays, daysOfDate } from '../../../base/index.ts';
import { formatTime } from '../time.ts';

const dayMs = 86_400_000;

/** A date and time in some time zone. */
export interface CivilTime {
  readonly year: number;
  /** 1 to 12. */
  readonly month: number;
  readonly day: number;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  /** 0 is Sunday. */
  readonly weekday: number;
}

/** Converts ms since 1970 to civil time and back. */
export interface TimeZone {
  /** How far the zone's clocks are ahead of UTC at that time. */
  aheadMs(ms: number): number;
  civil(ms: number): CivilTime;
  /** Values may be out of range, such as month 13. When the clock changes, it works like Go's time.Date. */
  instant(year: number, month: number, day: number, hour: number, minute: number, second: number): number;
}

/** Finds a time zone by its IANA name. Returns undefined if the name is unknown. Go: time.LoadLocation. */
export function loadTimeZone(name: string): TimeZone | undefined {
  if (name === '' || name === 'UTC') return utc;
  if (/^[+-]/.test(name)) return undefined;
  let format: Intl.DateTimeFormat;
  try {
    format = new Intl.DateTimeFormat('en-US', {
      timeZone: name,
      hourCycle: 'h23',
      year: 'numeric',
      month: 'numeric',
      day: 'numeric',
      hour: 'numeric',
      minute: 'numeric',
      second: 'numeric',
      era: 'short',
    });
  } catch {
    return undefined;
  }
  // The platform ignores upper and lower case in names, but Go does not.
  const { timeZone } = format.resolvedOptions();
  if (timeZone !== name && timeZone.toLowerCase() === name.toLowerCase()) return undefined;
  return zoneOf((ms) => offsetMs(format, ms));
}

/** Formats a time as the clocks of a zone show it, e.g. 2026-01-02T12:04:05+09:00. Default: UTC. */
export function formatZonedTime(ms: number, zoneName = 'UTC'): string {
  const { year, month, day, hour, minute, second } = (loadTimeZone(zoneName) ?? utc).civil(ms);
  const localMs = utc.instant(year, month, day, hour, minute, second);
  const aheadMs = localMs - Math.floor(ms / 1000) * 1000;
  const offset = aheadMs === 0 ? 'Z' : (aheadMs < 0 ? '-' : '+') + formatTime(Math.abs(aheadMs)).slice(11, 16);
  return formatTime(localMs).replace('Z', offset);
}

/** Coordinated universal time. */
export const utc: TimeZone = zoneOf(() => 0);

function zoneOf(offsetAt: (ms: number) => number): TimeZone {
  return {
    aheadMs: offsetAt,
    civil: (ms) => civilOf(ms + offsetAt(ms)),
    instant(year, month, day, hour, minute, second) {
      const local = daysOfDate(year, month, day) * dayMs + hour * 3_600_000 + minute * 60_000 + second * 1000;
      return local - offsetAt(local - offsetAt(local));
    },
  };
}

function offsetMs(format: Intl.DateTimeFormat, ms: number): number {
  const whole = Math.floor(ms / 1000) * 1000;
  const parts: Record<string, string> = {};
  for (const { type, value } of format.formatToParts(whole)) parts[type] = value;
  const number = (name: string) => Number(parts[name] ?? 0);
  const year = parts['era'] === 'BC' ? 1 - number('year') : number('year');
  const local =
    daysOfDate(year, number('month'), number('day')) * dayMs +
    number('hour') * 3_600_000 +
    number('minute') * 60_000 +
    number('second') * 1000;
  return local - whole;
}

function civilOf(localMs: number): CivilTime {
  const days = Math.floor(localMs / dayMs);
  const seconds = Math.floor((localMs - days * dayMs) / 1000);
  return {
    ...dateOfDays(days),
    hour: Math.floor(seconds / 3600),
    minute: Math.floor(seconds / 60) % 60,
    second: seconds % 60,
    weekday: (((days + 4) % 7) + 7) % 7,
  };
}
