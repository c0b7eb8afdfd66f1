import { loadTimeZone } from '../../api/index.ts';
import { daysOfDate } from '../../../base/index.ts';
import { civilTime, type CivilTime } from '../values/time.ts';
import { CelDuration, CelError, CelTimestamp, type CelFunction } from '../values/value.ts';

const second = 1_000_000_000n;

/** Functions that read parts of times and durations. Kubernetes: cel-go common/types/timestamp.go and duration.go. */
export const timeFunctions: Readonly<Record<string, CelFunction>> = {
  getFullYear: part((time) => time.year),
  getMonth: part((time) => time.month - 1),
  getDayOfYear: part((time) => time.epochDay - daysOfDate(time.year, 1, 1)),
  getDayOfMonth: part((time) => time.day - 1),
  getDate: part((time) => time.day),
  getDayOfWeek: part((time) => (((time.epochDay + 4) % 7) + 7) % 7),
  getHours: part((time) => time.hour, 3600n * second),
  getMinutes: part((time) => time.minute, 60n * second),
  getSeconds: part((time) => time.second, second),
  getMilliseconds: part((time) => Math.floor(time.nanosecond / 1e6), 1_000_000n),
};

function part(of: (time: CivilTime) => number, durationUnit?: bigint): CelFunction {
  return ([value, zone]) => {
    if (value instanceof CelDuration && durationUnit !== undefined && zone === undefined)
      return value.nanoseconds / durationUnit;
    if (!(value instanceof CelTimestamp)) return undefined;
    if (zone === undefined) return BigInt(of(civilTime(value.nanoseconds)));
    if (typeof zone !== 'string') return undefined;
    const offset = zoneOffsetSeconds(zone, value);
    return offset instanceof CelError ? offset : BigInt(of(civilTime(value.nanoseconds + BigInt(offset) * second)));
  };
}

/** The offset from UTC in seconds, positive in the east. The zone is +hh:mm or a name. */
function zoneOffsetSeconds(zone: string, at: CelTimestamp): number | CelError {
  const fixed = /^([+-]?)(\d{1,2}):(\d{1,2})$/.exec(zone);
  if (fixed !== null) return (Number(fixed[2]) * 60 + Number(fixed[3])) * 60 * (fixed[1] === '-' ? -1 : 1);
  if (zone.includes(':')) return new CelError(`strconv.Atoi: parsing "${zone.split(':')[0]}": invalid syntax`);
  const timeZone = loadTimeZone(zone);
  if (timeZone === undefined) return new CelError(`unknown time zone ${zone}`);
  return timeZone.aheadMs(Number(at.nanoseconds / second) * 1000) / 1000;
}
