import { formatTime, loadTimeZone, parseCronSchedule, type TimeZone } from '../../../kubernetes/api/index.ts';
import { scalarAt } from '../links/follow-path.ts';
import { inlineCode, type Paragraphs, type Subject } from './subject.ts';

const runsShown = 3;

/** The next runs of a CronJob in its time zone, and in the learner's if the clocks differ. */
export function explainSchedule({ manifest: { facts }, host, translate }: Subject): Paragraphs {
  const written = scalarAt(facts.root, 'spec', 'timeZone');
  const zoneName = written ?? 'UTC';
  const zone = loadTimeZone(zoneName);
  const parsed = parseCronSchedule(`TZ=${zoneName} ${scalarAt(facts.root, 'spec', 'schedule') ?? ''}`);
  if (zone === undefined || 'error' in parsed) return [];
  const { schedule } = parsed;
  if (scalarAt(facts.root, 'spec', 'suspend') === 'true')
    return [translate('Nothing runs while {0} is set.', '`suspend: true`')];
  if (schedule.everyMs !== undefined)
    return [translate('Runs every {0} s, counted from the last run.', schedule.everyMs / 1000)];
  const runsMs: number[] = [];
  while (runsMs.length < runsShown) {
    const nextMs = schedule.next(runsMs.at(-1) ?? host.nowMs);
    if (nextMs === undefined) break;
    runsMs.push(nextMs);
  }
  if (runsMs.length === 0) return [translate('This schedule has no run in the next five years.')];
  const learnerZoneName = host.timeZone();
  const own = formatRuns(runsMs, zone);
  const local = formatRuns(runsMs, loadTimeZone(learnerZoneName) ?? zone);
  const next = translate('Next runs ({0}): {1}', inlineCode(zoneName), own);
  if (own === local) return [next];
  return [
    next,
    translate('In your time zone ({0}): {1}', inlineCode(learnerZoneName), local),
    ...(written === undefined
      ? [translate('Without {0}, the cluster’s time zone counts. It is usually {1}.', '`timeZone`', zoneName)]
      : []),
  ];
}

/** `2026-03-07 23:00, 23:30, 2026-03-08 00:00`: a date is not repeated. */
function formatRuns(runsMs: readonly number[], zone: TimeZone): string {
  const runs = runsMs.map((ms) =>
    formatTime(ms + zone.aheadMs(ms))
      .slice(0, 16)
      .split('T'),
  );
  return runs.map(([date, time], index) => (date === runs[index - 1]?.[0] ? time : `${date} ${time}`)).join(', ');
}
