import { createDeferred, type Disposable, type Message, message, withOnlyColours } from '../../base/index.ts';
import type { LogEntry, LogMark, LogSource } from '../../formats/messages/index.ts';
import type { ContainerStateTerminated, ContainerStatus, Pod } from '../../kubernetes/api/index.ts';
import type { Clock } from '../../platform/index.ts';
import { logFacts } from '../../why/index.ts';
import { FloodLimit, linesAfterGap } from './flood-limit.ts';
import { type LogTransport, type StampedLine, type StreamEnd, streamLog } from './log-stream.ts';
import { SeenLines } from './seen-lines.ts';

/** An entry, with the timestamp by which it is sorted among old ones. */
export interface TimedEntry {
  readonly time: string;
  readonly entry: LogEntry;
}

/** What the containers of one follower share. */
export interface ContainerHost {
  readonly clock: Clock;
  /** The stream waits for the result. */
  emit(entries: readonly TimedEntry[]): unknown;
  /** Returns undefined while there is no connection or no free stream. It then calls `wake` when that may have changed. */
  takeStream(pod: Pod, wake: () => void): (Disposable & { readonly transport: LogTransport }) | undefined;
}

/** One run of a container, from its start to its exit. */
interface Run {
  readonly id: string;
  /** True if a newer run has begun. */
  readonly isPrevious: boolean;
  readonly exit: ContainerStateTerminated | undefined;
}

/** After a stream that has ended without a change of the pod. It doubles up to the maximum. */
const retryMsMin = 1000;
const retryMsMax = 16_000;
/** How long a flood is skipped before its newest lines are shown. */
const gapMs = 1000;
/** An error is searched in so many last lines, and is repeated at the exit unless it is among the nearest. */
const lastLineCount = { searched: 60, near: 5 };
/** A container waits for these reasons on its usual way, or has just told its exit. */
const usualReasons: ReadonlySet<string> = new Set(['ContainerCreating', 'PodInitializing', 'CrashLoopBackOff']);

/** Reads the runs of one container in order, each line once, and tells how each run has ended. */
export class ContainerFollower implements Disposable {
  /** Resolves when the lines from before the start are read. */
  readonly pastRead = createDeferred<void>();
  /** Resolves when all is read after `finish`, or at `dispose`. */
  readonly done: Promise<void>;
  private readonly host: ContainerHost;
  private readonly name: string;
  private readonly source: LogSource;
  private readonly seen = new SeenLines();
  private readonly flood: FloodLimit;
  private readonly toldProblems = new Set<string>();
  private pod: Pod;
  /** Set until the past is read: how many of its lines are wanted. */
  private pastLines: number | undefined;
  private endedIds: readonly string[] = [];
  /** The run whose stream has just ended in order. Its exit is expected. */
  private drainedId: string | undefined;
  /** The same run, until its end has been read again as the previous one. The first answer may be of the next run. */
  private unsureId: string | undefined;
  private reading: { readonly run: Run; readonly stop: AbortController } | undefined;
  private waiting = new AbortController();
  private readonly wake = (): void => this.waiting.abort();
  private gapTimer: Disposable | undefined;
  private isBehind = false;
  private retryMs = retryMsMin;
  private lastTime = '';
  private lastLines: readonly StampedLine[] = [];
  private state: 'following' | 'finishing' | 'disposed' = 'following';

  /** Without `pastLines`, it begins at the first line. */
  constructor(host: ContainerHost, pod: Pod, name: string, source: LogSource, pastLines: number | undefined) {
    this.host = host;
    this.pod = pod;
    this.name = name;
    this.source = source;
    this.pastLines = pastLines;
    this.flood = new FloodLimit(host.clock);
    this.done = this.follow();
  }

  update(pod: Pod): void {
    this.pod = pod;
    const newest = runsOf(this.status).at(-1);
    // The stream may be that of the newer run already, and would then hold back the end of this one.
    if (newest !== undefined && this.reading?.run.isPrevious === false && this.reading.run.id !== newest.id)
      this.interrupt();
    this.wake();
  }

  /** Ends the open stream. The next one continues after its last line. */
  interrupt(): void {
    this.reading?.stop.abort();
  }

  /** Call this when the pod is deleted. */
  finish(): void {
    if (this.state === 'following') this.state = 'finishing';
    this.wake();
  }

  dispose(): void {
    this.state = 'disposed';
    this.gapTimer?.dispose();
    this.interrupt();
    this.wake();
  }

  private get status(): ContainerStatus | undefined {
    return statusesOf(this.pod).find(({ name }) => name === this.name);
  }

  private async follow(): Promise<void> {
    while (this.state !== 'disposed') {
      this.waiting = new AbortController();
      const runs = runsOf(this.status);
      const unsure = runs.find(({ id, isPrevious }) => isPrevious && id === this.unsureId);
      const run = runs.find(({ id }) => !this.endedIds.includes(id));
      const isRead = run?.id === this.drainedId || this.state === 'finishing';
      if (unsure !== undefined && this.state === 'following') await this.read(unsure);
      else if (run?.exit !== undefined && isRead) this.tellExit(run.id, run.exit);
      else if (this.state === 'finishing') break;
      else if (run === undefined) await this.waitForRun();
      else if (isRead) await this.waitForExit();
      else await this.read(run);
    }
    this.pastRead.resolve();
  }

  private async waitForRun(): Promise<void> {
    const { reason, message: why } = this.status?.state?.waiting ?? {};
    if (reason !== undefined && !usualReasons.has(reason))
      this.tellProblem(reason, message('Waiting to start: {0}', why ? `${reason}: ${why}` : reason));
    this.endPast();
    await this.untilWoken();
  }

  /** A stream also ends if the API server stops or the kubelet closes it. Then no exit follows. */
  private async waitForExit(): Promise<void> {
    if (await this.waitToRetry()) this.drainedId = this.unsureId = undefined;
  }

  private async read(run: Run): Promise<void> {
    const stream = this.host.takeStream(this.pod, this.wake);
    if (stream === undefined) return this.untilWoken();
    const follow = run.exit === undefined && this.pastLines === undefined;
    const end = await this.request(stream.transport, run, follow);
    stream.dispose();

    if (this.state === 'disposed') return;
    if (this.flood.isOverrun) return this.skipToEnd();
    this.showGap();
    if (end === 'aborted') return;
    // The kubelet keeps the log of only one ended run.
    const isLost = end !== 'complete' && run.exit !== undefined && [400, 404].includes(end.code);
    if (end !== 'complete' && !isLost) {
      // A single failure is usual while a pod or the API server goes.
      if (this.retryMs > retryMsMin || end.code === 403) this.tellProblem(end.message, cannotRead(end.message));
      this.endPast();
      await this.waitToRetry();
    } else if (follow || run.exit !== undefined) {
      this.drainedId = run.id;
      this.unsureId = run.isPrevious ? undefined : run.id;
    } else this.endPast();
  }

  private async request(transport: LogTransport, run: Run, follow: boolean): Promise<StreamEnd> {
    const tailLines = this.isBehind || run.id === this.unsureId ? linesAfterGap : this.pastLines;
    const sinceTime = this.seen.sinceTime(run.id);
    const isNew = this.seen.beginAnswer(run.id, tailLines);
    const stop = new AbortController();
    const onLines = (lines: readonly StampedLine[]): unknown => {
      this.isBehind = false;
      // A restart of its node takes a run's log away, which is no loss once it has been followed.
      const problem = sinceTime === undefined ? lines.find(({ time }) => time === '')?.text : undefined;
      if (problem !== undefined) this.tellProblem(problem, cannotRead(problem));
      const shown = this.show(this.flood.pass(lines.filter((line) => line.time !== '' && isNew(line))));
      if (this.flood.isOverrun) stop.abort();
      else if (this.flood.isHolding) this.gapTimer ??= this.host.clock.schedule(gapMs, () => this.showGap());
      return shown;
    };

    this.reading = { run, stop };
    const query = { container: this.name, follow, previous: run.isPrevious, tailLines, sinceTime };
    const end = await streamLog(transport, this.pod, query, onLines, stop.signal);
    this.reading = undefined;
    return end;
  }

  /** Stops reading for a while, so that a flood costs neither side much. */
  private async skipToEnd(): Promise<void> {
    this.gapTimer?.dispose();
    this.gapTimer = undefined;
    this.tell(
      'skipped',
      message('More than {0} lines skipped: the log is too fast.', this.flood.takeGap().skippedCount),
    );
    this.seen.forget();
    this.isBehind = true;
    await this.host.clock.sleep(gapMs, this.waiting.signal);
  }

  private showGap(): void {
    this.gapTimer?.dispose();
    this.gapTimer = undefined;
    const { skippedCount, newest } = this.flood.takeGap();
    if (skippedCount > 0) this.tell('skipped', message('{0} lines skipped: the log is too fast.', skippedCount));
    this.show(newest);
  }

  private show(lines: readonly StampedLine[]): unknown {
    const last = lines.at(-1);
    if (last === undefined) return undefined;
    this.lastTime = last.time;
    this.lastLines = [...this.lastLines, ...lines].slice(-lastLineCount.searched);
    this.retryMs = retryMsMin;
    const { source } = this;
    return this.host.emit(
      lines.map(({ time, text }) => ({ time, entry: { type: 'line', source, text: withOnlyColours(text) } })),
    );
  }

  private tellExit(id: string, { exitCode, reason, finishedAt = '' }: ContainerStateTerminated): void {
    this.endedIds = [...this.endedIds.slice(-1), id];
    this.retryMs = retryMsMin;
    this.toldProblems.clear();
    if (Date.parse(finishedAt) > Date.parse(this.lastTime) || this.lastTime === '') this.lastTime = finishedAt;
    const hasFailed = exitCode !== 0 && this.pod.metadata.deletionTimestamp === undefined;
    const code = reason === undefined ? exitCode : `${exitCode} (${reason})`;
    const ended = message('The container has ended with exit code {0}.', code);
    const error = hasFailed ? buriedErrorOf(this.lastLines) : undefined;
    this.lastLines = [];
    this.tell(hasFailed ? 'failed' : 'ended', error === undefined ? ended : message('{0} {1}', ended, error));
  }

  private tellProblem(key: string, text: Message): void {
    if (!this.toldProblems.has(key)) this.tell('note', text);
    this.toldProblems.add(key);
  }

  private tell(type: LogMark, text: Message): void {
    this.host.emit([{ time: this.lastTime, entry: { type, source: this.source, text } }]);
  }

  private endPast(): void {
    this.pastLines = undefined;
    this.pastRead.resolve();
  }

  /** Resolves to false if a change has ended the wait early. */
  private async waitToRetry(): Promise<boolean> {
    const { signal } = this.waiting;
    await this.host.clock.sleep(this.retryMs, signal);
    if (!signal.aborted) this.retryMs = Math.min(retryMsMax, this.retryMs * 2);
    return !signal.aborted;
  }

  private untilWoken(): Promise<void> {
    const { signal } = this.waiting;
    return new Promise((resolve) => (signal.aborted ? resolve() : signal.addEventListener('abort', () => resolve())));
  }
}

/** A program's last words, if a stack trace has pushed them out of sight. */
function buriedErrorOf(lines: readonly StampedLine[]): string | undefined {
  const lastWordsOf = (some: readonly StampedLine[]) =>
    logFacts(some.map(({ text }) => `${withOnlyColours(text)}\n`).join('')).lastWords;
  const words = lastWordsOf(lines);
  return words === lastWordsOf(lines.slice(-lastLineCount.near)) ? undefined : words;
}

const cannotRead = (why: string): Message => message('The log can’t be read: {0}', why);

const statusesOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
  ...(status?.ephemeralContainerStatuses ?? []),
];

/** The runs that a status tells of, oldest first. Kubernetes: kubelet_pods.go, validateContainerLogStatus. */
function runsOf(status: ContainerStatus | undefined): readonly Run[] {
  if (status === undefined) return [];
  const { running, terminated } = status.state ?? {};
  const last = status.lastState?.terminated;
  const idOf = (exit: ContainerStateTerminated) => exit.containerID ?? `${exit.startedAt} ${exit.finishedAt}`;

  const runs: Run[] = last === undefined ? [] : [{ id: idOf(last), isPrevious: true, exit: last }];
  if (terminated !== undefined) runs.push({ id: idOf(terminated), isPrevious: false, exit: terminated });
  else if (running !== undefined) runs.push({ id: status.containerID ?? '', isPrevious: false, exit: undefined });
  return runs;
}
