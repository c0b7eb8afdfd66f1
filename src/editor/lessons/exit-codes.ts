import { createTurns, type Disposable } from '../../base/index.ts';
import type { CheckOf, LessonCheck } from './lesson-check.ts';

/** A check waits so long for a command's exit code. After that the command counts, as `kubectl get -w` must. */
const exitCodeWaitMsMax = 5000;
/** The exit code after Ctrl-C, which is the normal end of a watch. */
const interrupted = 130;

/** What a tracker needs of its lesson's session. */
export interface ExitCodeTrackerOptions {
  /** The checks of the open step that a failed command must not pass. */
  checks(): readonly CheckOf<'request'>[];
  /** Lists the keys of all requests that match a check now. */
  listRequests(check: CheckOf<'request'>): Promise<readonly string[]>;
  /** These requests were sent by a command that failed. */
  discount(check: CheckOf<'request'>, requestKeys: readonly string[]): void;
  /** Called when checks no longer wait for a command. */
  onSettled(): void;
  schedule(delayMs: number, run: () => void): Disposable;
}

/** Follows the commands of all terminals, so that the requests of a failed one pass no check. */
export interface ExitCodeTracker extends Disposable {
  start(command: string): void;
  /** Resolves when the command's requests are sorted out. Never rejects. Undefined: the shell told no exit code. */
  end(command: string, exitCode: number | undefined): Promise<void>;
  /** True while a command runs whose exit code decides about this check. */
  isAwaited(check: LessonCheck): boolean;
}

/** True for a check that names a kubectl command, and does not ask for a failure. */
export function needsSuccess(check: LessonCheck): check is CheckOf<'request'> {
  return check.kind === 'request' && Boolean(check.command) && !check.mayFail && (check.code ?? 0) < 400;
}

/** Creates a tracker that knows no command yet. */
export function createExitCodeTracker(options: ExitCodeTrackerOptions): ExitCodeTracker {
  const running = new Map<{ readonly command: string; hasEnded: boolean }, Disposable>();
  /** The requests of commands that succeeded. A later failure does not take them back. */
  const accepted = new Set<string>();
  const inOrder = createTurns();

  const sortOut = async (command: string, exitCode: number) => {
    for (const check of options.checks().filter((one) => decides(command, one))) {
      const keys = await options.listRequests(check).catch(() => []); // without an answer, the requests count
      const undecided = keys.filter((key) => !accepted.has(key));
      if (isFailure(check, exitCode)) options.discount(check, undecided);
      else for (const key of undecided) accepted.add(key);
    }
  };
  return {
    start(command) {
      const run = { command, hasEnded: false };
      const giveUp = () => !run.hasEnded && running.delete(run) && options.onSettled();
      running.set(run, options.schedule(exitCodeWaitMsMax, giveUp));
    },
    async end(command, exitCode) {
      const run = [...running.keys()].find((one) => one.command === command && !one.hasEnded);
      if (run !== undefined) run.hasEnded = true;
      await inOrder(() => sortOut(command, exitCode ?? 0));
      if (run !== undefined) {
        running.get(run)?.dispose();
        running.delete(run);
      }
      options.onSettled();
    },
    isAwaited: (check) =>
      options
        .checks()
        .some((one) => one.id === check.id && [...running.keys()].some((run) => decides(run.command, one))),
    dispose() {
      for (const timer of running.values()) timer.dispose();
    },
  };
}

/**
 * True if the exit code of a command line may be that of the check's kubectl command. It looks for the subcommand,
 * because kubectl may have an alias. In a pipeline or a list, only the last command has its exit code told.
 */
function decides(commandLine: string, { command = '' }: CheckOf<'request'>): boolean {
  const [unquoted = ''] = commandLine.replaceAll(/"[^"]*"|'[^']*'|\\\n/g, ' ').split('<<');
  const last = unquoted.split(/[|;\n]/).findLast((part) => part.trim() !== '') ?? '';
  return last.split(/\s+/).includes(command.split(' ')[1] ?? command);
}

/** `diff` and `can-i` give their answer with the exit code 1. */
function isFailure({ command = '' }: CheckOf<'request'>, exitCode: number): boolean {
  const isAnswer = exitCode === 1 && /^kubectl (diff|auth can-i)\b/.test(command);
  return exitCode !== 0 && exitCode !== interrupted && !isAnswer;
}
