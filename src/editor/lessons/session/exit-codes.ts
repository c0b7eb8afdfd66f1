import { createMutex } from '../../../base/index.ts';
import type { RequestTrace } from '../../../kubernetes/api/index.ts';
import type { CheckOf, LessonCheck } from '../check-table.ts';
import { asksForSuccess } from '../checks/request.ts';
import { endsWithCommand } from '../command-line.ts';
import type { BaseCheck } from '../lesson-check.ts';
import { requestKey } from '../own-commands.ts';

/** The exit code after Ctrl-C, which is the normal end of a watch. */
const interrupted = 130;
/**
 * A system shell's reports pass through the window, so a request can be seen before its command's start. A request
 * without a command waits for so many polls. Then it is taken for one that no shell reports, such as a node's.
 */
const unreportedPollsMax = 3;

/** What a tracker needs of its lesson's session. */
export interface ExitCodeTrackerOptions {
  /** The checks of the open step that a failed command must not pass. */
  checks(): readonly CheckOf<'request'>[];
  /** Lists the keys of all requests that match a check now. */
  listRequests(check: CheckOf<'request'>): Promise<readonly string[]>;
  /** These requests were sent by a command that failed. */
  discount(check: CheckOf<'request'>, requestKeys: readonly string[]): void;
}

/** Follows the commands of all terminals, so that the requests of a failed one pass no check. */
export interface ExitCodeTracker {
  /** isEndless: it runs until the learner ends it, so no check can wait for its exit code. */
  start(command: string, isEndless: boolean): void;
  /** Resolves when the command's requests are sorted out. Never rejects. Undefined: the shell told no exit code. */
  end(command: string, exitCode: number | undefined): Promise<void>;
  /**
   * Call this before each poll, with the requests that the last poll has found. An endless command counts if the API
   * server has accepted its latest request, and it still runs. Never rejects.
   */
  review(requestsOf: (checkId: string) => readonly RequestTrace[]): Promise<void>;
  /** The running command on which it depends whether any of these requests counts for a check. */
  awaitedCommand(check: BaseCheck, requestKeys: readonly string[]): string | undefined;
}

interface Run {
  readonly command: string;
  readonly isEndless: boolean;
  exitCode?: number;
}

/** True for a check that a failed command must not pass. */
export function needsSuccess(check: LessonCheck): check is CheckOf<'request'> {
  return check.kind === 'request' && asksForSuccess(check);
}

/** Creates a tracker that knows no command yet. */
export function createExitCodeTracker(options: ExitCodeTrackerOptions): ExitCodeTracker {
  const runs = new Set<Run>();
  /** The requests of commands that succeeded. A later failure does not take them back. */
  const accepted = new Set<string>();
  /** How many polls have found each request. */
  let pollCounts = new Map<string, number>();
  let hasReports = false;
  const mutex = createMutex();
  const runsOf = ({ command = '' }: CheckOf<'request'>): readonly Run[] =>
    [...runs].filter((run) => endsWithCommand(run.command, command));

  async function sortOut(run: Run, exitCode: number): Promise<void> {
    for (const check of options.checks().filter((one) => runsOf(one).includes(run))) {
      const undecided = (await options.listRequests(check)).filter((key) => !accepted.has(key));
      if (isFailure(check, exitCode)) options.discount(check, undecided);
      else for (const key of undecided) accepted.add(key);
    }
    runs.delete(run);
  }
  const sortOutEnded = (): Promise<void> =>
    mutex(async () => {
      for (const run of runs) if (run.exitCode !== undefined) await sortOut(run, run.exitCode);
    }).catch(() => undefined); // the next review tries again

  return {
    start(command, isEndless) {
      hasReports = true;
      runs.add({ command, isEndless });
    },
    end(command, exitCode = 0) {
      const started = [...runs].find((run) => run.command === command && run.exitCode === undefined);
      runs.add(Object.assign(started ?? { command, isEndless: false }, { exitCode }));
      return sortOutEnded();
    },
    review(requestsOf) {
      const keys = options.checks().flatMap(({ id }) => requestsOf(id).map(requestKey));
      pollCounts = new Map(keys.map((key) => [key, (pollCounts.get(key) ?? 0) + 1]));
      for (const check of options.checks()) {
        const [open, requests] = [runsOf(check), requestsOf(check.id)];
        const areEndless = open.length > 0 && open.every((run) => run.isEndless && run.exitCode === undefined);
        const isRefused = (requests.at(-1)?.status.code ?? 0) >= 400;
        if (areEndless && !isRefused) for (const request of requests) accepted.add(requestKey(request));
      }
      return sortOutEnded();
    },
    awaitedCommand({ id }, requestKeys) {
      const check = options.checks().find((one) => one.id === id);
      if (check === undefined || requestKeys.some((key) => accepted.has(key))) return undefined;
      const mayBeReported = hasReports && requestKeys.every((key) => (pollCounts.get(key) ?? 0) < unreportedPollsMax);
      return runsOf(check).at(-1)?.command ?? (mayBeReported ? check.command : undefined);
    },
  };
}

/** `diff` and `can-i` give their answer with the exit code 1. */
function isFailure({ command = '' }: CheckOf<'request'>, exitCode: number): boolean {
  const isAnswer = exitCode === 1 && /^kubectl (diff|auth can-i)\b/.test(command);
  return exitCode !== 0 && exitCode !== interrupted && !isAnswer;
}
