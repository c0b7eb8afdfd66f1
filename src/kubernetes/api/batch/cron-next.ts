import type { TimeZone } from './time-zone.ts';

/** One field of a schedule: the values that match. */
export interface CronField {
  readonly values: ReadonlySet<number>;
  /** True if the field is * or ?. If one of the two day fields is such a star, only the other one decides. */
  readonly isStar: boolean;
}

/** The five fields of a schedule and their time zone. */
export interface CronFields {
  readonly minute: CronField;
  readonly hour: CronField;
  readonly dayOfMonth: CronField;
  readonly month: CronField;
  readonly dayOfWeek: CronField;
  readonly zone: TimeZone;
}

const yearsMax = 5;

/**
 * Finds the next time after afterMs at which the fields match. It handles daylight saving time. Returns undefined if no
 * time within five years matches. Go: robfig/cron, SpecSchedule.Next.
 */
export function nextActivation(fields: CronFields, afterMs: number): number | undefined {
  const { zone } = fields;
  let ms = Math.floor(afterMs / 1000) * 1000 + 1000;
  const yearMax = zone.civil(ms).year + yearsMax;
  // When a field moves on, all smaller units start again at their lowest value.
  let moved = false;
  for (;;) {
    let now = zone.civil(ms);
    if (now.year > yearMax) return undefined;
    let wrapped = false;
    while (!wrapped && !fields.month.values.has(now.month)) {
      if (!moved) ms = zone.instant(now.year, now.month, 1, 0, 0, 0);
      moved = true;
      ms = addToDate(zone, ms, 1, 0);
      now = zone.civil(ms);
      wrapped = now.month === 1;
    }
    while (!wrapped && !dayMatches(fields, now)) {
      if (!moved) ms = zone.instant(now.year, now.month, now.day, 0, 0, 0);
      moved = true;
      ms = addToDate(zone, ms, 0, 1);
      now = zone.civil(ms);
      // On some days the clock changes at midnight, so midnight is missing or comes twice.
      if (now.hour !== 0) ms += (now.hour > 12 ? 24 - now.hour : -now.hour) * 3_600_000;
      now = zone.civil(ms);
      wrapped = now.day === 1;
    }
    while (!wrapped && !fields.hour.values.has(now.hour)) {
      if (!moved) ms = zone.instant(now.year, now.month, now.day, now.hour, 0, 0);
      moved = true;
      ms += 3_600_000;
      now = zone.civil(ms);
      wrapped = now.hour === 0;
    }
    while (!wrapped && !fields.minute.values.has(now.minute)) {
      if (!moved) ms = Math.floor(ms / 60_000) * 60_000;
      moved = true;
      ms += 60_000;
      now = zone.civil(ms);
      wrapped = now.minute === 0;
    }
    while (!wrapped && now.second !== 0) {
      moved = true;
      ms += 1000;
      now = zone.civil(ms);
      wrapped = now.second === 0;
    }
    if (!wrapped) return ms;
  }
}

function addToDate(zone: TimeZone, ms: number, months: number, days: number): number {
  const { year, month, day, hour, minute, second } = zone.civil(ms);
  return zone.instant(year, month + months, day + days, hour, minute, second);
}

/** True if the day matches. If both day fields are restricted, one match is enough. */
function dayMatches(fields: CronFields, now: { readonly day: number; readonly weekday: number }): boolean {
  const inMonth = fields.dayOfMonth.values.has(now.day);
  const inWeek = fields.dayOfWeek.values.has(now.weekday);
  return fields.dayOfMonth.isStar || fields.dayOfWeek.isStar ? inMonth && inWeek : inMonth || inWeek;
}
