import { dateOfDays, daysOfDate, isDate } from '../../../base/index.ts';
import { CelDuration, CelError, CelTimestamp, fitsInt } from './value.ts';

const nanosPerSecond = 1_000_000_000n;
/** The first and the last nanosecond of the years 1 to 9999. */
const timestampMin = -62_135_596_800n * nanosPerSecond;
const timestampMax = 253_402_300_799n * nanosPerSecond + 999_999_999n;
const daySeconds = 86_400n;

/** Creates a duration. Returns an overflow error if it does not fit into 64 bits. */
export function newDuration(nanoseconds: bigint): CelDuration | CelError {
  return fitsInt(nanoseconds) ? new CelDuration(nanoseconds) : new CelError('integer overflow');
}

/** Creates a timestamp. Returns an overflow error outside the years 1 to 9999. */
export function newTimestamp(nanoseconds: bigint): CelTimestamp | CelError {
  return nanoseconds > timestampMax || nanoseconds < timestampMin
    ? new CelError('timestamp overflow')
    : new CelTimestamp(nanoseconds);
}

/** Formats a duration in seconds, like CEL. */
export function formatDurationSeconds({ nanoseconds }: CelDuration): string {
  const seconds = Number(nanoseconds / nanosPerSecond) + Number(nanoseconds % nanosPerSecond) / 1e9;
  // JavaScript would write less than a microsecond with an exponent.
  return `${seconds !== 0 && Math.abs(seconds) < 1e-6 ? seconds.toFixed(9).replace(/0+$/, '') : seconds}s`;
}

/** A calendar date and time of day. */
export interface CivilTime {
  readonly year: number;
  /** From 1. */
  readonly month: number;
  /** From 1. */
  readonly day: number;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  readonly nanosecond: number;
  /** Days since 1970. */
  readonly epochDay: number;
}

/** The date and time in UTC for a number of nanoseconds since 1970. */
export function civilTime(nanoseconds: bigint): CivilTime {
  const seconds = floorDivide(nanoseconds, nanosPerSecond);
  const epochDay = Number(floorDivide(seconds, daySeconds));
  const inDay = Number(seconds - BigInt(epochDay) * daySeconds);
  return {
    ...dateOfDays(epochDay),
    hour: Math.floor(inDay / 3600),
    minute: Math.floor(inDay / 60) % 60,
    second: inDay % 60,
    nanosecond: Number(nanoseconds - seconds * nanosPerSecond),
    epochDay,
  };
}

const rfc3339 = /^(\d{4})-(\d{2})-(\d{2})[Tt](\d{2}):(\d{2}):(\d{2})(?:[.,](\d+))?(?:([Zz])|([+-])(\d{2}):(\d{2}))$/;

/** Parses an RFC 3339 time into nanoseconds since 1970. */
export function parseTimestamp(text: string): bigint | undefined {
  const match = rfc3339.exec(text);
  if (match === null) return undefined;
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = match.slice(1, 7).map(Number);
  if (!isDate(year, month, day) || hour > 23 || minute > 59 || second > 59) return undefined;
  const offsetHours = Number(match[10] ?? 0);
  const offsetMinutes = Number(match[11] ?? 0);
  if (offsetHours > 24 || offsetMinutes > 59) return undefined;
  const offset = (offsetHours * 60 + offsetMinutes) * 60 * (match[9] === '-' ? -1 : 1);
  const seconds =
    BigInt(daysOfDate(year, month, day)) * daySeconds + BigInt(hour * 3600 + minute * 60 + second - offset);
  return seconds * nanosPerSecond + BigInt((match[7] ?? '').slice(0, 9).padEnd(9, '0'));
}

/** Parses a date such as 2026-01-02 into nanoseconds since 1970. */
export function parseDate(text: string): bigint | undefined {
  return parseTimestamp(`${text}T00:00:00Z`);
}

/** Formats a timestamp in RFC 3339 and UTC, with as many decimals as needed. */
export function formatTimestamp(timestamp: CelTimestamp): string {
  const { year, month, day, hour, minute, second, nanosecond } = civilTime(timestamp.nanoseconds);
  const pad = (value: number, width = 2) => String(value).padStart(width, '0');
  const fraction = nanosecond === 0 ? '' : `.${pad(nanosecond, 9).replace(/0+$/, '')}`;
  return `${pad(year, 4)}-${pad(month)}-${pad(day)}T${pad(hour)}:${pad(minute)}:${pad(second)}${fraction}Z`;
}

function floorDivide(dividend: bigint, divisor: bigint): bigint {
  const quotient = dividend / divisor;
  return dividend % divisor < 0n ? quotient - 1n : quotient;
}
