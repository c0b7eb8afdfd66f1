import { daysOfDate, ownValue } from '../../../../base/index.ts';
import { formatCalendar } from '../../strftime.ts';
import type { Program } from '../../process/process.ts';
import { may } from '../../process/user.ts';
import { cannot, hasBusybox } from '../error-messages.ts';
import { printText } from '../output.ts';
import { parseOptions } from '../parse-options.ts';

/** The formats of `date -I`, by its precision. */
const isoFormats: ReadonlyMap<string, string> = new Map([
  ['hours', '%FT%H+00:00'],
  ['minutes', '%FT%H:%M+00:00'],
  ['seconds', '%FT%T+00:00'],
  ['ns', '%FT%T,%N+00:00'],
]);

export const date: Program = async (process) => {
  let precision = 'date';
  const args = process.args.slice(1).map((arg) => {
    const given = /^(?:-I|--iso-8601=)(date|hours|minutes|seconds|ns)$/.exec(arg)?.[1];
    precision = given ?? precision;
    return given === undefined ? arg : '-I';
  });
  const options = parseOptions(args, 'ud:r:s:RI', {
    set: 's',
    utc: 'u',
    date: 'd',
    'iso-8601': 'I',
    'rfc-email': 'R',
    'rfc-3339': ':',
  });
  const { host, spec } = process.system;
  let timeMs = process.system.nowMs() + host.dateOffsetMs;
  let status = 0;
  const given = options.value('s') ?? options.value('d');
  if (given !== undefined) {
    const parsed = parseDate(given, timeMs) ?? (hasBusybox(process) ? undefined : parseRelative(given, timeMs));
    if (parsed === undefined) return process.complain(`date: invalid date '${given}'`);
    timeMs = parsed;
  }
  if (options.has('s')) {
    if (may(spec.user, 'SYS_TIME')) host.dateOffsetMs = timeMs - process.system.nowMs();
    else status = await process.complain(`date: ${cannot(process)} set date: Operation not permitted`);
  }
  const [own] = options.operands;
  if (own?.startsWith('+') === false) return process.complain(`date: invalid date '${own}'`);
  let format = '%a %b %e %T UTC %Y';
  if (options.has('I')) format = isoFormats.get(precision) ?? '%F';
  else if (options.has('rfc-3339'))
    format =
      isoFormats
        .get(options.value('rfc-3339') ?? '')
        ?.replace('T', ' ')
        .replace(',', '.') ?? '%F';
  else if (options.has('R')) format = '%a, %d %b %Y %T %z';
  await printText(process, `${formatCalendar(own?.slice(1) ?? format, timeMs)}\n`);
  return status;
};

const unitSeconds: Readonly<Record<string, number>> = {
  sec: 1,
  second: 1,
  min: 60,
  minute: 60,
  hour: 3600,
  day: 86_400,
  week: 604_800,
};

/** GNU's `7 days ago`, `+1 hour` and `yesterday`. busybox does not have them. */
function parseRelative(text: string, nowMs: number): number | undefined {
  const days = ['yesterday', 'today', 'tomorrow'].indexOf(text);
  if (days >= 0) return nowMs + (days - 1) * 86_400_000;
  const [, count, unit = '', ago] = /^(?:now )?([+-]?\d{1,5}) ?([a-z]{3,6}?)s?( ago)?$/.exec(text) ?? [];
  const seconds = ownValue(unitSeconds, unit);
  return seconds === undefined ? undefined : nowMs + Number(count) * seconds * (ago === undefined ? 1000 : -1000);
}

function parseDate(text: string, nowMs: number): number | undefined {
  if (/^@-?\d+$/.test(text)) return Number(text.slice(1)) * 1000;
  if (text === 'now') return nowMs;
  if (/^\d\d:\d\d(?::\d\d)?$/.test(text)) return parseDate(`${formatCalendar('%F', nowMs)} ${text}`, nowMs);
  const match =
    /^(\d{4})-(\d\d)-(\d\d)(?:[T ](\d\d):(\d\d)(?::(\d\d)(?:\.\d+)?)?(?:Z| UTC| ?([+-]\d\d):?(\d\d))?)?$/.exec(text);
  if (match === null) return undefined;
  const [, year, month, day, hour = '0', minute = '0', second = '0', zoneHours = '+0', zoneMinutes = '0'] = match;
  const zoneSeconds = Number(zoneHours) * 3600 + Number(zoneHours[0] + zoneMinutes) * 60;
  return (
    daysOfDate(Number(year), Number(month), Number(day)) * 86_400_000 +
    (Number(hour) * 3600 + Number(minute) * 60 + Number(second) - zoneSeconds) * 1000
  );
}
