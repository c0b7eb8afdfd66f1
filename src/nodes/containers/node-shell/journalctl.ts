import { createDeferred } from '../../../base/index.ts';
import type { JournalEntry } from '../logs/system-journal.ts';
import type { Process, Program } from '../../../linux/kernel/index.ts';
import {
  defineCommand,
  durationMs,
  flag,
  formatCalendar,
  parseDate,
  printLines,
  unsupported,
  UsageError,
} from '../../../linux/lib/index.ts';
import type { NodeAccess } from './node-access.ts';

/** Prints the log of the node's services. */
export const journalctl = (node: NodeAccess): Program =>
  defineCommand({
    summary: "Show the log of the node's services",
    helpFlags: '-h',
    rewrite: withDefaultCount,
    flags: {
      units: flag.texts('-u --unit UNIT', 'Only this service, such as kubelet'),
      lineCount: flag.text('-n --lines N', 'Only the last N entries (10 if N is left out)'),
      follows: flag.boolean('-f --follow', 'Keep showing new entries'),
      showsEnd: flag.boolean('-e --pager-end', 'Only the last 1000 entries'),
      isReversed: flag.boolean('-r --reverse', 'Show the newest first'),
      isQuiet: flag.boolean('-q --quiet', 'Print nothing if there are no entries'),
      since: flag.text('-S --since TIME', "Begin at this time, such as '5 min ago' or today"),
      until: flag.text('-U --until TIME', 'End at this time'),
      output: flag.text('-o --output FORMAT', 'short (the default), or cat for only the messages'),
      catalog: flag.noEffect('-x --catalog', 'the node has no message catalog'),
      pager: flag.noEffect('-l --full, -a --all, --no-pager', 'there is no pager, and lines are never cut'),
      boot: flag.noEffect('-b --boot', 'the journal begins at boot'),
      utc: flag.noEffect('--utc', "the node's time zone is UTC"),
    },
    async run(
      process,
      { units, lineCount, follows, showsEnd, isReversed, isQuiet, since, until, output = 'short' },
      operands,
    ) {
      if (operands.length > 0) throw unsupported(`the match '${operands[0]}'`);
      if (follows && isReversed) throw new UsageError('--reverse and --follow exclude each other');
      if (output !== 'short' && output !== 'cat') throw unsupported(`the output format '${output}'`);
      const format = (entry: JournalEntry) => (output === 'cat' ? messageText(entry) : journalLine(node, entry));
      const isSelected = entryFilter(units, since, until, process.system.nowMs());
      const count = lineCount ?? (showsEnd ? '1000' : follows && since === undefined ? '10' : 'all');
      const { journal } = node;
      let position = journal.end;
      const lines = lastEntries(journal.read().filter(isSelected), count).map(format);
      if (lines.length === 0 && !follows && !isQuiet && output !== 'cat') lines.push('-- No entries --');
      await printLines(process, isReversed ? lines.reverse() : lines);
      while (follows) {
        if (position === journal.end) await nextEntry(node, process);
        const entries = journal.read(position);
        position = journal.end;
        await printLines(process, entries.filter(isSelected).map(format));
      }
      return 0;
    },
  });

/** An entry in journalctl's default format. */
export function journalLine({ nodeName }: NodeAccess, entry: JournalEntry): string {
  const { timeMs, pid, unit, hostname = nodeName } = entry;
  return `${formatCalendar('%b %d %T', timeMs)} ${hostname} ${pid === 1 ? 'systemd' : unit}[${pid}]: ${messageText(entry)}`;
}

/** The entries that the value of --lines selects. Throws UsageError. */
export function lastEntries(entries: readonly JournalEntry[], count: string): readonly JournalEntry[] {
  if (count === 'all') return entries;
  if (!/^\d+$/.test(count)) throw new UsageError(`Failed to parse lines '${count}'`);
  return entries.slice(Math.max(0, entries.length - Number(count)));
}

function messageText({ timeMs, pid, unit, severity, message }: JournalEntry): string {
  // A probe's output is a part of some messages, and must not forge lines or control the terminal.
  const line = message.trimEnd().replace(/\p{Cc}/gu, ' ');
  if (severity === undefined) return line;
  const micros = `${Math.floor(timeMs % 1000) * 1000}`.padStart(6, '0');
  return `${severity}${formatCalendar('%m%d %T', timeMs)}.${micros} ${`${pid}`.padStart(7)} ${unit}] ${line}`;
}

/** The value of -n is optional, also as a separate word. */
function withDefaultCount(args: readonly string[]): readonly string[] {
  const lacksValue = (index: number) => (args[index + 1] ?? '-').startsWith('-');
  return args.flatMap((arg, index) => (/^(?:-n|--lines)$/.test(arg) && lacksValue(index) ? [arg, '10'] : arg));
}

function entryFilter(
  names: readonly string[],
  since: string | undefined,
  until: string | undefined,
  nowMs: number,
): (entry: JournalEntry) => boolean {
  const units = names.map((unit) => unit.replace(/\.service$/, ''));
  if (units.some((unit) => /[*?[]/.test(unit))) throw unsupported('a pattern for --unit');
  const sinceMs = parseTime(since, nowMs) ?? 0;
  const untilMs = parseTime(until, nowMs) ?? Number.POSITIVE_INFINITY;
  return ({ unit, timeMs }) => timeMs >= sinceMs && timeMs <= untilMs && (units.length === 0 || units.includes(unit));
}

function parseTime(text: string | undefined, nowMs: number): number | undefined {
  if (text === undefined) return undefined;
  const dayMs = durationMs('1', 'd');
  // Unlike for date(1), these mean midnight.
  if (text === 'today' || text === 'yesterday') return nowMs - (nowMs % dayMs) - (text === 'today' ? 0 : dayMs);
  const span = /^-(.*)/.exec(text) ?? /^(.*) ago$/.exec(text);
  const [, amount, unit] = /^(\d+) ?(s|sec|seconds?|m|min|minutes?|h|hours?|d|days?)$/.exec(span?.[1] ?? '') ?? [];
  const timeMs = amount === undefined ? parseDate(text, nowMs) : nowMs - durationMs(amount, unit?.[0]);
  if (timeMs === undefined) throw new UsageError(`Failed to parse timestamp: ${text}`);
  return timeMs;
}

function nextEntry({ journal }: NodeAccess, process: Process): Promise<void> {
  const { promise, resolve } = createDeferred<void>();
  const listener = journal.appended.event(resolve);
  return process.block(promise).finally(() => listener.dispose());
}
