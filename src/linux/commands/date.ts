import { formatCalendar } from '../lib/strftime.ts';
import type { Program } from '../kernel/process/process.ts';
import { may } from '../kernel/process/user.ts';
import { cannot, complainAbout, hasBusybox } from '../lib/error-messages.ts';
import { modifiedAt } from '../lib/file-operands.ts';
import { printText } from '../lib/output.ts';
import { parseDate, parseRelative } from '../lib/parse-date.ts';
import { UsageError } from '../lib/command/index.ts';
import { optionsOf } from '../lib/parse-options.ts';
import { type LocalZone, localZoneOf, utcZone } from '../lib/local-zone.ts';

/** The formats of `date -I`, by its precision. */
const isoFormats: ReadonlyMap<string, string> = new Map([
  ['hours', '%FT%H%:z'],
  ['minutes', '%FT%H:%M%:z'],
  ['seconds', '%FT%T%:z'],
  ['ns', '%FT%T,%N%:z'],
]);

export const date: Program = async (process) => {
  const long = { set: 's', utc: 'u', date: 'd', reference: 'r', 'iso-8601': 'I', 'rfc-email': 'R', 'rfc-3339': ':' };
  const options = optionsOf(process, 'ud:r:s:RI::', long);
  const zone = options.has('u') ? utcZone : localZoneOf(process);
  const wanted = options.value('I') ?? options.value('rfc-3339') ?? '';
  const precision = ['date', ...isoFormats.keys()].find((name) => name.startsWith(wanted));
  if (precision === undefined) throw new UsageError(`invalid argument '${wanted}'`);
  const { host, spec } = process.system;
  let timeMs = process.system.nowMs() + (host.dateOffsetMs ?? 0);
  let status = 0;
  const reference = options.value('r');
  try {
    if (reference !== undefined) timeMs = modifiedAt(process.system.files.get(process.path(reference)).node);
  } catch (error) {
    return complainAbout(process, reference ?? '', error);
  }
  const given = options.value('s') ?? options.value('d');
  if (given !== undefined) {
    const parsed =
      parseLocalDate(given, timeMs, zone) ?? (hasBusybox(process) ? undefined : parseRelative(given, timeMs));
    if (parsed === undefined) return process.complain(`date: invalid date '${given}'`);
    timeMs = parsed;
  }
  if (options.has('s')) {
    if (may(spec.user, 'SYS_TIME')) host.dateOffsetMs = timeMs - process.system.nowMs();
    else status = await process.complain(`date: ${cannot(process)} set date: Operation not permitted`);
  }
  const [own] = options.operands;
  if (own?.startsWith('+') === false) return process.complain(`date: invalid date '${own}'`);
  let format = '%a %b %e %T %Z %Y';
  if (options.has('I')) format = isoFormats.get(precision) ?? '%F';
  else if (options.has('rfc-3339')) format = isoFormats.get(precision)?.replace('T', ' ').replace(',', '.') ?? '%F';
  else if (options.has('R')) format = '%a, %d %b %Y %T %z';
  await printText(process, `${formatLocalTime(own?.slice(1) ?? format, timeMs, zone)}\n`);
  return status;
};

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
