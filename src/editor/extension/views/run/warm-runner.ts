import {
  createDeferred,
  type Deferred,
  type Disposable,
  DisposableStore,
  toDisposable,
} from '../../../../base/index.ts';
import type {
  RunEvent,
  RunOutcome,
  RunQuestion,
  RunRequest,
  RunResult,
  TrialEvent,
  TrialRequest,
  TrialResult,
} from '../../../../formats/messages/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import type { FromRunThread, RunThread, RunThreadListener, ToRunThread, Variables } from '../../runtime/run-thread.ts';

interface Job<Request, Event> {
  readonly request: Request;
  /** Identifies the connection to the lab. A restarted lab may have other ports and certificates. */
  readonly session: object;
  readonly variables: Variables;
  readonly signal: AbortSignal;
  /** Aborts when another run is wanted. */
  readonly outdated?: AbortSignal;
  onEvent(event: Event): void;
  /** Resolves with undefined to cancel the run. */
  ask(question: RunQuestion): Promise<unknown>;
}

/** One run, and who follows it. */
export interface RunJob extends Job<RunRequest, RunEvent> {
  /** Called before the first write. */
  readonly onWriting?: (() => void) | undefined;
}

type StartThread = (variables: Variables, listener: RunThreadListener) => RunThread;

interface WarmThread {
  readonly thread: RunThread;
  readonly session: object;
  readonly variables: string;
}

/** An idle thread ends after this time, and gives its memory back. */
const idleMsMax = 600_000;
/** A cancelled run that has not ended after this time is stuck, as in a template that loops. */
const cancelMsMax = 10_000;

/** The result of a run that has found out nothing about its project. */
export const resultOf = (outcome: RunOutcome): RunResult => ({ outcome, workloads: [], inputs: [] });

/** Does one run or trial at a time in a thread, and keeps that thread with its connections and caches for the next run. */
export class WarmRunner implements Disposable {
  private readonly start: StartThread;
  private readonly clock: Pick<Clock, 'schedule'>;
  private warm: WarmThread | undefined;
  private listener: RunThreadListener | undefined;
  private idleTimer: Disposable | undefined;

  constructor(start: StartThread, clock: Pick<Clock, 'schedule'>) {
    this.start = start;
    this.clock = clock;
  }

  /** Rejects if the thread crashes. */
  async run(job: RunJob): Promise<RunResult> {
    const ended = createDeferred<RunResult | undefined>();
    const result = await this.serve(job, { type: 'run', request: job.request }, ended, (message) => {
      if (message.type === 'event') job.onEvent(message.event);
      else if (message.type === 'writing') job.onWriting?.();
      else if (message.type === 'done') ended.resolve(message.result);
    });
    return result ?? resultOf({ type: 'cancelled' });
  }

  /** Resolves with undefined if it was cancelled without a result. Rejects if the thread crashes. */
  runTrial(job: Job<TrialRequest, TrialEvent>): Promise<TrialResult | undefined> {
    const ended = createDeferred<TrialResult | undefined>();
    return this.serve(job, { type: 'trial', request: job.request }, ended, (message) => {
      if (message.type === 'trial-event') job.onEvent(message.event);
      else if (message.type === 'trial-done') ended.resolve(message.result);
    });
  }

  dispose(): void {
    this.idleTimer?.dispose();
    this.endThread();
  }

  private async serve<Result>(
    job: Job<unknown, never>,
    first: ToRunThread,
    ended: Deferred<Result | undefined>,
    take: (message: FromRunThread) => void,
  ): Promise<Result | undefined> {
    const { signal, outdated } = job;
    if (signal.aborted) return undefined;
    this.idleTimer?.dispose();
    const thread = this.threadFor(job);
    const own = new DisposableStore();

    const answer = (value: unknown): void => thread.send({ type: 'answer', value });
    this.listener = {
      onCrash: ended.reject,
      onMessage(message) {
        if (message.type !== 'question') take(message);
        // A dialog stays open after a cancel, and its answer must not reach the next run.
        else job.ask(message.question).then((value) => signal.aborted || answer(value), giveUp);
      },
    };
    const giveUp = (error?: unknown): void => {
      this.endThread();
      if (error === undefined) ended.resolve(undefined);
      else ended.reject(error);
    };
    const cancel = (): void => {
      thread.send({ type: 'cancel' });
      own.add(this.clock.schedule(cancelMsMax, () => giveUp()));
    };

    thread.send(first);
    own.add(whenAborted(signal, cancel));
    if (outdated !== undefined) own.add(whenAborted(outdated, () => thread.send({ type: 'outdate' })));
    try {
      return await ended.promise;
    } finally {
      own.dispose();
      this.listener = undefined;
      this.idleTimer = this.clock.schedule(idleMsMax, () => this.endThread());
    }
  }

  private threadFor(job: Job<unknown, never>): RunThread {
    const variables = JSON.stringify(job.variables);
    if (this.warm?.session === job.session && this.warm.variables === variables) return this.warm.thread;
    this.endThread();
    const isCurrent = (): boolean => this.warm?.thread === thread;
    const thread = this.start(job.variables, {
      onMessage: (message) => isCurrent() && this.listener?.onMessage(message),
      onCrash: (error) => {
        if (!isCurrent()) return;
        this.endThread();
        this.listener?.onCrash(error);
      },
    });
    this.warm = { thread, session: job.session, variables };
    return thread;
  }

  private endThread(): void {
    this.warm?.thread.terminate();
    this.warm = undefined;
  }
}

function whenAborted(signal: AbortSignal, listener: () => void): Disposable {
  if (signal.aborted) listener();
  signal.addEventListener('abort', listener);
  return toDisposable(() => signal.removeEventListener('abort', listener));
}
