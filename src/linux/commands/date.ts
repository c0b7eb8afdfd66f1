import { formatCalendar } from '../lib/strftime.ts';
import { may } from '../kernel/process/user.ts';
import { cannot, complainAbout, hasBusybox } from '../lib/error-messages.ts';
import { modifiedAt } from '../lib/file-operands.ts';
import { printText } from '../lib/output.ts';
import { parseDate, parseRelative } from '../lib/parse-date.ts';
import { defineCommand, flag, UsageError } from '../lib/command/index.ts';
import { type LocalZone, localZoneOf, utcZone } from '../lib/local-zone.ts';

/** The formats of `date -I`, by its precision. */
const isoFormats: ReadonlyMap<string, string> = new Map([
  ['hours', '%FT%H%:z'],
  ['minutes', '%FT%H:%M%:z'],
  ['seconds', '%FT%T%:z'],
  ['ns', '%FT%T,%N%:z'],
]);

export const date = defineCommand({
  summary: 'Print or set the date and time',
  usage: '[+FORMAT]',
  details: `FORMAT has fields such as %Y %m %d %H %M %S, %F (date), %T (time) and
%s (seconds since 1970).`,
  flags: {
    isUtc: flag.boolean('-u --utc', 'Use UTC, not the local time zone'),
    shownDate: flag.text('-d --date DATE', 'Print DATE, not the present time'),
    reference: flag.text('-r --reference FILE', 'Print when FILE was last modified'),
    newDate: flag.text('-s --set DATE', 'Set the clock (needs the capability SYS_TIME)'),
    isoPrecision: flag.text('-I --iso-8601 [UNIT]', 'Print ISO 8601, down to date, hours, minutes, seconds or ns'),
    rfcPrecision: flag.text('--rfc-3339 UNIT', 'Like -I, with a space before the time'),
    isForEmail: flag.boolean('-R --rfc-email', 'Print as in the header of an email'),
  },
  async run(process, { isUtc, shownDate, reference, newDate, isoPrecision, rfcPrecision, isForEmail }, operands) {
    const zone = isUtc ? utcZone : localZoneOf(process);
    const wanted = isoPrecision ?? rfcPrecision ?? '';
    const precision = ['date', ...isoFormats.keys()].find((name) => name.startsWith(wanted));
    if (precision === undefined) throw new UsageError(`invalid argument '${wanted}'`);
    const { host, spec } = process.system;
    let timeMs = process.system.nowMs() + (host.dateOffsetMs ?? 0);
    let status = 0;
    try {
      if (reference !== undefined) timeMs = modifiedAt(process.system.files.get(process.path(reference)).node);
    } catch (error) {
      return complainAbout(process, reference ?? '', error);
    }
    const given = newDate ?? shownDate;
    if (given !== undefined) {
      const parsed =
        parseLocalDate(given, timeMs, zone) ?? (hasBusybox(process) ? undefined : parseRelative(given, timeMs));
      if (parsed === undefined) return process.complain(`date: invalid date '${given}'`);
      timeMs = parsed;
    }
    if (newDate !== undefined) {
      if (may(spec.user, 'SYS_TIME')) host.dateOffsetMs = timeMs - process.system.nowMs();
      else status = await process.complain(`date: ${cannot(process)} set date: Operation not permitted`);
    }
    const [own] = operands;
    if (own?.startsWith('+') === false) return process.complain(`date: invalid date '${own}'`);
    let format = '%a %b %e %T %Z %Y';
    if (isoPrecision !== undefined) format = isoFormats.get(precision) ?? '%F';
    else if (rfcPrecision !== undefined)
      format = isoFormats.get(precision)?.replace('T', ' ').replace(',', '.') ?? '%F';
    else if (isForEmail) format = '%a, %d %b %Y %T %z';
    await printText(process, `${formatLocalTime(own?.slice(1) ?? format, timeMs, zone)}\n`);
    return status;
  },
});

function parseLocalDate(text: string, nowMs: number, { at }: LocalZone): number | undefined {
  if (/^@|^now$|(?:Z|UTC|[+-]\d\d:?\d\d)$/.test(text)) return parseDate(text, nowMs);
  const localMs = parseDate(text, nowMs + at(nowMs).aheadMs);
  return localMs === undefined ? undefined : localMs - at(localMs - at(localMs).aheadMs).aheadMs;
}

function formatLocalTime(format: string, timeMs: number, zone: LocalZone): string {
  const { aheadMs, offset, abbreviation } = zone.at(timeMs);
  const own: Readonly<Record<string, string>> = {
    '%Z': abbreviation,
    '%z': offset,
    '%:z': offset.replace(/..$/, ':$&'),
    '%s': `${Math.floor(timeMs / 1000)}`,
  };
  return formatCalendar(
    format.replace(/%(?::z|.)/g, (field) => own[field] ?? field),
    timeMs + aheadMs,
  );
}
