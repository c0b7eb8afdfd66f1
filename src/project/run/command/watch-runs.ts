import {
  createDeferred,
  createMutex,
  type Disposable,
  DisposableStore,
  message,
  messageOf,
} from '../../../base/index.ts';
import type { RunOutcome, RunRequest } from '../../../formats/messages/index.ts';
import { followLogs, type LogFollower, type LogTransport } from '../../logs/index.ts';
import { relativePath } from '../../files/paths.ts';
import { repeatRuns } from '../repeat-runs.ts';
import type { RunOptions } from '../run.ts';
import type { RunHost } from '../run-host.ts';
import { runProject } from '../run-project.ts';
import type { Answerer } from './answer-questions.ts';
import { InputWatcher } from './input-watcher.ts';
import type { RunPrinter } from './print-run.ts';

/** The terminal of `drydock run --watch`. */
export interface WatchConsole {
  readonly printer: RunPrinter;
  readonly answerer: Answerer;
  readonly signal: AbortSignal;
}

/** One save is several events, such as a truncation and a write. */
const saveMs = 3;
/** Between attempts to reach a cluster that is down. */
const reconnectMs = 1000;

/**
 * Runs a project again at each change of its inputs, and prints its logs, until the signal aborts. It ends earlier,
 * with that run's outcome, if no input is known, a question can't be asked, or the user has chosen another cluster.
 */
export async function watchRuns(host: RunHost, request: RunRequest, terminal: WatchConsole): Promise<RunOutcome> {
  const watch = new RunWatch(host, request, terminal);
  try {
    return await watch.ended.promise;
  } finally {
    await watch.stop();
  }
}

class RunWatch {
  readonly ended = createDeferred<RunOutcome>();
  private readonly host: RunHost;
  private readonly terminal: WatchConsole;
  private readonly disposables = new DisposableStore();
  private readonly runs = this.disposables.add(repeatRuns((signals) => this.run(signals)));
  private readonly watcher: InputWatcher;
  private readonly mutex = createMutex();
  private request: RunRequest;
  private inputs: readonly string[] = [];
  private logs: LogFollower | undefined;
  /** The newest change that no run has begun with. An editor's temporary file comes before the saved one. */
  private changed: string | undefined;
  private saveTimer: Disposable | undefined;
  /** Aborts when the next run begins. */
  private superseded = new AbortController();
  /** Logs wait for it, because they would bury the question. */
  private answered: Promise<unknown> = Promise.resolve();

  constructor(host: RunHost, request: RunRequest, terminal: WatchConsole) {
    const { files, watchTree } = host.machine;
    if (watchTree === undefined) throw new Error('--watch needs the files of a computer');
    this.host = host;
    this.request = request;
    this.terminal = terminal;
    const onError = (error: unknown): void =>
      void terminal.printer.tell([message('Some changes will not be noticed: {0}', messageOf(error))]);
    this.watcher = new InputWatcher({ files, watchTree }, { onChange: (path) => this.onChange(path), onError });
    this.disposables.add(this.watcher);
    terminal.signal.addEventListener('abort', () => this.ended.resolve({ type: 'cancelled' }));
    this.runs.trigger().catch(this.ended.reject);
  }

  /** Resolves when the present run has ended. */
  async stop(): Promise<void> {
    this.saveTimer?.dispose();
    this.disposables.dispose();
    await this.runs.trigger();
  }

  private onChange(path: string): void {
    this.changed = path;
    this.saveTimer ??= this.host.machine.clock.schedule(saveMs, () => {
      this.saveTimer = undefined;
      this.runs.trigger().catch(this.ended.reject);
    });
  }

  private async run(signals: Record<'signal' | 'outdated', AbortSignal>): Promise<void> {
    const { clock, files } = this.host.machine;
    const { printer, answerer } = this.terminal;
    const startMs = clock.nowMs();
    this.superseded.abort();
    this.superseded = new AbortController();
    this.saveTimer?.dispose(); // this run reads that change too
    this.saveTimer = undefined;
    if (this.changed !== undefined) {
      const name = relativePath(files, files.resolve('.'), this.changed);
      printer.event({ type: 'step', title: message('{0} has changed.', name) });
    }
    this.changed = undefined;

    let isWriting = false;
    const options: RunOptions = {
      ...signals,
      onEvent: printer.event,
      ask: async (question) => {
        const answer = await (this.answered = answerer.ask(question));
        if (question.type === 'sources' && answer !== undefined) this.request = { ...this.request, isRepeat: true };
        return answer;
      },
      onWriting: ({ workloads, inputs }) => {
        isWriting = true;
        this.watchInputs(inputs, startMs).catch(this.ended.reject);
        this.logs ??= this.disposables.add(this.startLogs(workloads));
        this.logs.follow(workloads);
      },
    };
    const { outcome, inputs } = await runProject(this.host, this.request, options);
    this.request = { ...this.request, choosesAgain: false, isAfterSave: true };
    // A run that ends early has not read all inputs.
    if (!isWriting) await this.watchInputs([...this.inputs, ...inputs], startMs);
    if (signals.signal.aborted || (outcome.type === 'cancelled' && signals.outdated.aborted)) return;

    if (outcome.type === 'failed' && outcome.isUntried && !(await this.isClusterUp()))
      this.runWhenClusterIsBack(AbortSignal.any([signals.signal, this.superseded.signal])).catch(this.ended.reject);
    await printer.outcome(outcome);
    const isOver = outcome.type === 'outgrown' || (outcome.type === 'cancelled' && !answerer.canAsk);
    if (this.inputs.length === 0 || isOver) this.ended.resolve(outcome);
    else if (!signals.outdated.aborted)
      printer.event({ type: 'note', text: message('Watching for changes. Press Ctrl-C to stop.') });
  }

  private async runWhenClusterIsBack(signal: AbortSignal): Promise<void> {
    do await this.host.machine.clock.sleep(reconnectMs, signal);
    while (!signal.aborted && !(await this.isClusterUp()));
    if (!signal.aborted) await this.runs.trigger();
  }

  private isClusterUp(): Promise<boolean> {
    return this.host.cluster
      .connect()
      .then((connection) => connection.kubectl('', () => undefined).api.text('GET', '/readyz'))
      .then(
        () => true,
        () => false,
      );
  }

  private watchInputs(inputs: readonly string[], readMs: number): Promise<void> {
    this.inputs = [...new Set(inputs)];
    return this.mutex(() => this.watcher.watch(this.request.root, inputs, readMs));
  }

  private startLogs(workloads: Parameters<LogFollower['follow']>[0]): LogFollower {
    return followLogs(followingCluster(this.host), workloads, {
      clock: this.host.machine.clock,
      onEntries: (entries) => this.answered.then(() => this.terminal.printer.logs(entries)).catch(this.ended.reject),
    });
  }
}

/** A transport that finds the cluster again at each request, because it may come back with another port. */
function followingCluster(host: RunHost): LogTransport {
  // A watch and a stream always follow a list.
  let current: LogTransport;
  return {
    async request(request) {
      current = (await host.cluster.connect()).transport;
      return current.request(request);
    },
    watch: (request, sink) => current.watch(request, sink),
    stream: (path, sink) => current.stream(path, sink),
  };
}
