import { durationProblem, formatDuration, parseDuration } from '../../../formats/index.ts';
import { formatTime, loadTimeZone, utc } from '../../../kubernetes/api/index.ts';
import { createLocalTimes } from '../../kubectl/index.ts';
import { type GoValue, goFunction, goInt, wholeNumberOf } from '../../../formats/template/index.ts';
import type { ChartHost } from '../chart/host.ts';
import { constant, type Functions, Struct } from './go-types.ts';
import type { Spend } from '../chart/work-limit.ts';
import { formatMoment, type Moment, parseMoment, partsOf } from './time-layout.ts';

const type = 'time.Time';
/** The first of January of the year 1, which is Go's time for "none". */
const zeroMs = -62_135_596_800_000;
const roundUnits = Object.entries({ y: 31_536_000, mo: 2_592_000, d: 86_400, h: 3600, m: 60, s: 1 });

/** Gives a time the clocks of one zone. */
type Zone = (ms: number) => Moment;
const fixedZone =
  (aheadMs: number, name: string): Zone =>
  (ms) => ({ ms, aheadMs, zoneName: () => name });
const universal = fixedZone(0, 'UTC');

/** Dates and durations. */
export function dateFunctions(host: ChartHost, spend: Spend): Functions {
  const zoneOf = (given: string): Zone => {
    const name = given === 'Local' ? host.timeZone() : given;
    const zone = loadTimeZone(name) ?? utc;
    spend(zone === utc ? 100 : 3000);
    return zone === utc ? universal : (ms) => ({ ms, aheadMs: zone.aheadMs(ms), zoneName: () => shortName(name, ms) });
  };
  /** A time, or seconds since 1970. For anything else sprig takes the present, also for a float64. */
  const msOf = (date: GoValue) =>
    date instanceof Time ? date.moment.ms : Number(wholeNumberOf(date) ?? host.nowMs() / 1000) * 1000;
  const spanMsOf = (span: GoValue) => {
    if (span instanceof Time) return host.nowMs() - span.moment.ms;
    if (typeof span === 'string') return parseDuration(span);
    return typeof span === 'bigint' ? Number(span) / 1e6 : 0;
  };
  const format = (layout: string, date: GoValue, zone = 'Local') => formatMoment(zoneOf(zone)(msOf(date)), layout);
  const parse = (layout: string, text: string) => {
    const { clockMs, aheadMs, zoneName } = parseMoment(layout, text);
    const local = zoneOf('Local');
    const ms = clockMs - (aheadMs ?? local(clockMs - local(clockMs).aheadMs).aheadMs);
    if (aheadMs === undefined || (zoneName === undefined && local(ms).aheadMs === aheadMs)) return new Time(ms, local);
    return new Time(ms, fixedZone(aheadMs, zoneName ?? formatMoment(fixedZone(aheadMs, '')(ms), '-0700')));
  };
  const modify = (change: string, { moment, zone }: Time) => new Time(moment.ms + (parseDuration(change) || 0), zone);
  return {
    now: goFunction([], () => new Time(host.nowMs(), zoneOf('Local'))),
    date: goFunction(['string', 'any'], format),
    dateInZone: goFunction(['string', 'any', 'string'], format),
    htmlDate: goFunction(['any'], (date) => format('2006-01-02', date)),
    htmlDateInZone: goFunction(['any', 'string'], (date, zone) => format('2006-01-02', date, zone)),
    unixEpoch: goFunction([type], (date) => String(Math.floor(msOf(date) / 1000))),
    ago: goFunction(['any'], (date) => formatDuration(Math.round((host.nowMs() - msOf(date)) / 1000) * 1000)),
    dateModify: goFunction(['string', type], (change, date) => modify(change, date as Time)),
    mustDateModify: goFunction(['string', type], (change, date) => {
      if (Number.isNaN(parseDuration(change))) throw new Error(durationProblem(change));
      return modify(change, date as Time);
    }),
    mustToDate: goFunction(['string', 'string'], parse),
    toDate: goFunction(['string', 'string'], (layout, text) => {
      try {
        return parse(layout, text);
      } catch {
        // Sprig drops the error. `mustToDate` reports it.
        return new Time(zeroMs, universal);
      }
    }),
    // These two take an int64 and a text, but no int and no float64, as in sprig.
    duration: goFunction(['any'], (seconds) => {
      const isWhole = typeof seconds === 'bigint' || (typeof seconds === 'string' && /^[-+]?\d+$/.test(seconds));
      return formatDuration(isWhole ? Number(seconds) * 1000 : 0);
    }),
    durationRound: goFunction(['any'], (span) => {
      const ms = spanMsOf(span);
      const [unit, size] = roundUnits.find(([, seconds]) => Math.abs(ms) > seconds * 1000) ?? [];
      return size === undefined ? '0s' : `${Math.floor(Math.abs(ms) / 1000 / size)}${unit}`;
    }),
  };
}

const shortName = (zone: string, ms: number) =>
  createLocalTimes(zone).withZone(formatTime(ms)).split(' ').at(-1) as string;

/** Go's time.Time. */
class Time extends Struct {
  readonly moment: Moment;
  readonly zone: Zone;

  constructor(ms: number, zone: Zone) {
    const moment = zone(ms);
    const { year, month, day, yearDay, hour, minute, second, nanosecond, weekday } = partsOf(moment);
    const named = (name: string, layout: string, json: number) =>
      goFunction([], () => new Struct(name, json, { String: constant(formatMoment(moment, layout)) }));
    const comparison = (sign: number) =>
      goFunction([type], (other) => Math.sign(ms - (other as Time).moment.ms) === sign);
    const numbers = {
      Year: year,
      Day: day,
      YearDay: yearDay,
      Hour: hour,
      Minute: minute,
      Second: second,
      Nanosecond: nanosecond,
    };
    super(type, formatMoment(moment, '2006-01-02T15:04:05.999999999Z07:00'), {
      ...Object.fromEntries(Object.entries(numbers).map(([name, value]) => [name, constant(goInt(value))])),
      Month: named('time.Month', 'January', month),
      Weekday: named('time.Weekday', 'Monday', weekday),
      String: goFunction([], () => formatMoment(moment, '2006-01-02 15:04:05.999999999 -0700 MST')),
      Format: goFunction(['string'], (layout) => formatMoment(moment, layout)),
      Unix: constant(BigInt(Math.floor(ms / 1000))),
      UnixMilli: constant(BigInt(Math.floor(ms))),
      UnixNano: constant(BigInt(Math.floor(ms / 1000)) * 1_000_000_000n + BigInt(nanosecond)),
      IsZero: constant(ms === zeroMs),
      UTC: goFunction([], () => new Time(ms, universal)),
      AddDate: goFunction(['int', 'int', 'int'], (years, months, days) => {
        const clockMs = utc.instant(
          year + Number(years),
          month + Number(months),
          day + Number(days),
          hour,
          minute,
          second + nanosecond / 1e9,
        );
        return new Time(clockMs - zone(clockMs - zone(clockMs).aheadMs).aheadMs, zone);
      }),
      Before: comparison(-1),
      Equal: comparison(0),
      After: comparison(1),
    });
    this.moment = moment;
    this.zone = zone;
  }
}
