import path from 'node:path';
import { type Disposable, message, sayError } from '../../../../base/index.ts';
import type {
  RunQuestion,
  RunRequest,
  TrialEvent,
  TrialRequest,
  TrialResult,
} from '../../../../formats/messages/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { ownLabTargetsBelow } from '../../editing/targets/remembered-targets.ts';
import { runtime } from '../../runtime/runtime.ts';
import { readNetworkVariables } from '../../settings.ts';
import { t } from '../../ui/l10n.ts';
import { askRunQuestion } from '../run/ask-run-question.ts';
import { printRunEvent } from '../run/run-once.ts';
import type { LabRunTools } from '../run/run-tools.ts';
import { WarmRunner } from '../run/warm-runner.ts';
import { RunTerminal } from '../terminal/run-terminal.ts';

type RunnerTools = Pick<LabRunTools, 'context' | 'cluster'>;

/** Does the trials of one project. It has a thread of its own, so Run on Save goes on meanwhile. */
export class TrialRunner implements Disposable {
  private readonly tools: RunnerTools;
  private readonly request: RunRequest;
  private readonly runner: WarmRunner;
  /** Out of sight. It has the output of the builds. */
  private readonly terminal: RunTerminal;
  /** By the question as JSON. A trial remembers no answer, and a repeat must not ask again. */
  private readonly answers = new Map<string, unknown>();
  private stopping = new AbortController();
  private running: Promise<unknown> = Promise.resolve();
  private isDisposed = false;

  constructor(tools: RunnerTools, request: RunRequest, title: string) {
    this.tools = tools;
    this.request = request;
    this.terminal = new RunTerminal(title, () => this.stop());
    const bundles = path.join(tools.context.extensionPath, 'dist');
    this.runner = new WarmRunner((...args) => runtime().startRunThread(bundles, ...args), realClock);
  }

  /** Never rejects. Wait for its end before you start the next. */
  run(part: Omit<TrialRequest, 'run'>, onEvent: (event: TrialEvent) => void): Promise<TrialResult> {
    const running = this.runInThread(part, onEvent).catch((error: unknown): TrialResult => {
      return { ...nothingTried, verdict: 'untried', problem: { reason: message('{0}', sayError(error, t)) } };
    });
    this.running = running;
    return running;
  }

  stop(): void {
    this.stopping.abort();
  }

  showOutput(): void {
    this.terminal.show();
  }

  /** The thread stays until the trial has stopped its lab. */
  dispose(): void {
    this.isDisposed = true;
    this.stop();
    this.terminal.dispose();
    void this.running.then(() => this.runner.dispose());
  }

  private async runInThread(
    part: Omit<TrialRequest, 'run'>,
    onEvent: (event: TrialEvent) => void,
  ): Promise<TrialResult> {
    const { tools, request, terminal } = this;
    if (this.isDisposed) return nothingTried;
    this.stopping = new AbortController();
    const { signal } = this.stopping;
    terminal.open();
    terminal.printHeading(t('Trial: {0}', path.basename(request.root)));

    const targets = ownLabTargetsBelow(tools.context.workspaceState, request.root);
    const result = await this.runner.runTrial({
      request: { ...part, run: { ...request, targets } },
      session: this,
      // The trial only reads there what Run has remembered.
      variables: { ...readNetworkVariables(), DRYDOCK_LAB: tools.cluster.folderOf(undefined) },
      signal,
      ask: (question) => this.ask(question, signal),
      onEvent(event) {
        if (event.type === 'run') printRunEvent(terminal, event.event);
        onEvent(event);
      },
    });
    // The answers may be the reason.
    if (result?.problem !== undefined && result.tooMany === undefined) this.answers.clear();
    return result ?? nothingTried;
  }

  private async ask(question: RunQuestion, signal: AbortSignal): Promise<unknown> {
    const key = JSON.stringify(question);
    const answer = this.answers.get(key) ?? (await askRunQuestion(question, signal));
    if (answer === undefined) this.answers.clear();
    else this.answers.set(key, answer);
    return answer;
  }
}

const nothingTried: TrialResult = { verdict: 'cancelled', targets: [], scenarios: [], notes: [] };
