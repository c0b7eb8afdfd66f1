import type { Pod, RequestTrace } from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';
import type { PollContext } from '../checks/shared/check-kind.ts';
import { checkKindOf, type LessonCheck } from '../check-table.ts';
import type { ClusterView, LessonReach } from '../checks/shared/cluster-view.ts';

/** The answers that have been collected so far. */
type Answers = Required<Pick<ClusterView, 'logLines' | 'isLogUnreadable' | 'requests' | 'answer'>>;

/** Collects what the checks of one step need beyond objects. */
export interface Inquiry extends Answers {
  /** Asks for everything once. Never rejects: what fails has no answer, and is asked again the next time. */
  ask(checks: readonly LessonCheck[], view: ClusterView): Promise<void>;
  /** True if the log of each pod that runs has been read. Until then, old lines would count as new. */
  hasLogs(checks: readonly LessonCheck[], view: ClusterView): boolean;
}

/** What was read of a log. A log may be long, so only new lines are read again, and only those that count are kept. */
interface LogSoFar {
  readonly lines: readonly string[];
  /** The last line if it has no end yet. It is read again, because it may grow. */
  readonly unfinished: readonly string[];
  /** The time of the newest finished line, and how many lines have this time. */
  readonly lastTime: string | undefined;
  readonly lastCount: number;
}

const emptyLog: LogSoFar = { lines: [], unfinished: [], lastTime: undefined, lastCount: 0 };

/** True if a step needs an inquiry. */
export function needsInquiry(checks: readonly LessonCheck[]): boolean {
  return checks.some((check) => checkKindOf(check).needsPolling?.(check) ?? checkKindOf(check).poll !== undefined);
}

/** Creates an inquiry without answers. */
export function createInquiry(client: Client, reach: LessonReach): Inquiry {
  const logs = new Map<string, LogSoFar>();
  const failedReads = new Set<string>();
  let answers = new Map<string, string>();
  const requests = new Map<string, readonly RequestTrace[]>();

  const readLogs = async (checks: readonly LessonCheck[], view: ClusterView) => {
    const wanted = checks.flatMap((check) => checkKindOf(check).logSearch?.(check, view).text ?? []);
    for (const { metadata, spec, status } of logPods(checks, view)) {
      const log = logs.get(metadata.uid) ?? emptyLog;
      const text = await reach
        .readLog(metadata.namespace ?? '', metadata.name, log.lastTime, spec.containers[0]?.name ?? '')
        .catch(() => undefined);
      if (text !== undefined) logs.set(metadata.uid, withNewLines(log, text, wanted));
      else if (status?.phase !== 'Pending') failedReads.add(metadata.uid);
    }
  };
  const poll = async (checks: readonly LessonCheck[], view: ClusterView) => {
    const context: PollContext = { client, reach, view, requests, answers: new Map(), lastAnswers: answers };
    for (const check of checks)
      await checkKindOf(check)
        .poll?.(check, context)
        .catch(() => undefined);
    return context.answers;
  };
  return {
    async ask(checks, view) {
      await readLogs(checks, view);
      // In order, and published together: a step must not see a new right beside an old "may not".
      const found = await poll(checks, view);
      for (const check of checks.filter((one) => checkKindOf(one).isPolledTwice))
        if (found.get(check.id) !== (await poll([check], view)).get(check.id)) return;
      answers = found;
    },
    hasLogs: (checks, view) =>
      logPods(checks, view).every((pod) => logs.has(pod.metadata.uid) || pod.status?.phase !== 'Running'),
    logLines(uid) {
      const { lines, unfinished } = logs.get(uid) ?? emptyLog;
      return [...lines, ...unfinished];
    },
    isLogUnreadable: (uid) => failedReads.has(uid) && !logs.has(uid),
    requests: (checkId) => requests.get(checkId) ?? [],
    answer: (checkId) => answers.get(checkId),
  };
}

/** Adds the lines that contain a wanted text. The text starts with the lines of log.lastTime, which are known. */
function withNewLines(log: LogSoFar, text: string, wanted: readonly string[]): LogSoFar {
  let { lastTime, lastCount } = log;
  let known = lastCount;
  const added: string[] = [];
  const lines = text.split('\n');
  const last = lines.pop() ?? '';
  for (const line of lines) {
    const time = line.slice(0, line.indexOf(' '));
    if (time === log.lastTime && known-- > 0) continue;
    lastCount = time === lastTime ? lastCount + 1 : 1;
    lastTime = time;
    if (wanted.some((part) => line.includes(part, time.length + 1))) added.push(line.slice(time.length + 1));
  }
  return {
    lines: added.length === 0 ? log.lines : [...log.lines, ...added],
    unfinished: last === '' ? [] : [last.slice(last.indexOf(' ') + 1)],
    lastTime,
    lastCount,
  };
}

function logPods(checks: readonly LessonCheck[], view: ClusterView): readonly Pod[] {
  const pods = checks.flatMap((check) => checkKindOf(check).logSearch?.(check, view).pods ?? []);
  return [...new Set(pods)];
}
