import path from 'node:path';
import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { isRunSuccess, type RunRequest } from '../../../../formats/messages/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { repeatRuns } from '../../../../project/run/index.ts';
import { runtime } from '../../runtime/runtime.ts';
import { t } from '../../ui/l10n.ts';
import { hideErrorToasts } from '../../ui/notifications.ts';
import { RunTerminal } from '../terminal/run-terminal.ts';
import { requestFor } from './run-request.ts';
import { RunOnSave } from './run-on-save.ts';
import { runOnce } from './run-once.ts';
import type { LabRunTools } from './run-tools.ts';
import { showOutcome } from './show-outcome.ts';
import { WarmRunner } from './warm-runner.ts';

interface WantedRun {
  readonly request: RunRequest;
  /** False for a run after a save. */
  readonly isManual: boolean;
}

const isSameRun = (one: RunRequest | undefined, { root, start, context }: RunRequest): boolean =>
  one?.root === root && one.start === start && one.context === context;

/** The runs of a window, one at a time. They share a terminal and a thread. */
export class LabRuns implements Disposable {
  private readonly tools: LabRunTools;
  private readonly disposables = new DisposableStore();
  private readonly terminal: RunTerminal;
  private readonly runner: WarmRunner;
  /** By the project's folder. */
  private readonly problems = new Map<string, vscode.DiagnosticCollection>();
  /** By the project's folder. */
  private readonly wanted = new Map<string, WantedRun>();
  private readonly repeated = this.disposables.add(repeatRuns(() => this.runAllWanted()));
  private current: AbortController | undefined;
  /** Only another run of its own folder ends the present run's wait. */
  private waiting: { readonly root: string; readonly outdated: AbortController } | undefined;
  /** The folders whose manual run has given way to another, so the user still waits for an outcome. */
  private readonly awaited = new Set<string>();
  private onSave: RunOnSave | undefined;
  /** The window's last run, if it has succeeded. */
  private ready: RunRequest | undefined;

  constructor(tools: LabRunTools) {
    this.tools = tools;
    this.terminal = this.disposables.add(new RunTerminal(t('Run'), () => this.current?.abort()));
    const bundles = path.join(tools.context.extensionPath, 'dist');
    this.runner = this.disposables.add(
      new WarmRunner((...args) => runtime().startRunThread(bundles, ...args), realClock),
    );
  }

  /** Runs the project of a file or folder, or else that of the window. Resolves when the outcome is shown. */
  async run(given: unknown, more: Pick<RunRequest, 'choosesAgain' | 'context' | 'targets'> = {}): Promise<void> {
    const request = await requestFor(this.tools, given, more.context);
    await this.want({ request: { ...request, ...more }, isManual: true });
  }

  /** Turns Run on Save on, with a first run. If it is on already, offers to stop it. */
  async runOnSave(given: unknown, context?: string): Promise<void> {
    const isOn = given instanceof vscode.Uri ? this.onSave?.follows(given) : this.onSave !== undefined;
    if (isOn) return this.showOnSaveMenu();

    const request = await requestFor(this.tools, given, context);
    this.stopOnSave();
    this.onSave = new RunOnSave(this.tools, request, (again) => void this.want({ request: again, isManual: false }));
    // The user has just seen this project's run, and needs no second notification.
    const isShown = isSameRun(this.ready, request) && !this.onSave.isPaused;
    await this.want({ request, isManual: !isShown });
  }

  dispose(): void {
    this.stopOnSave();
    this.wanted.clear();
    this.current?.abort();
    this.disposables.dispose();
  }

  private async showOnSaveMenu(): Promise<void> {
    const items = [
      { label: `$(terminal) ${t('Show Output')}`, act: () => this.terminal.show() },
      { label: `$(debug-stop) ${t('Stop Run on Save')}`, act: () => this.stopOnSave() },
      ...(this.current ? [{ label: `$(close) ${t('Cancel This Run')}`, act: () => this.current?.abort() }] : []),
    ];
    (await vscode.window.showQuickPick(items, { title: t('Run on Save') }))?.act();
  }

  private stopOnSave(): void {
    this.onSave?.dispose();
    this.onSave = undefined;
  }

  private want(run: WantedRun): Promise<void> {
    const { root } = run.request;
    if (run.isManual || !this.wanted.has(root)) this.wanted.set(root, run);
    if (run.isManual) this.terminal.show(true);
    if (this.waiting?.root === root) this.waiting.outdated.abort();
    return this.repeated.trigger();
  }

  private async runAllWanted(): Promise<void> {
    for (const root of [...this.wanted.keys()]) {
      const run = this.wanted.get(root);
      this.wanted.delete(root);
      const outdated = new AbortController();
      this.waiting = { root, outdated };
      if (run !== undefined) await this.runAndShow(run, outdated.signal).catch(this.tools.complain);
    }
  }

  private async runAndShow({ request: wanted, isManual }: WantedRun, outdated: AbortSignal): Promise<void> {
    const { tools, terminal, runner } = this;
    const { root } = wanted;
    const onSave = this.onSave?.root === root ? this.onSave : undefined;
    // The run before it may have moved the saves to another cluster.
    const request = isManual || onSave === undefined ? wanted : onSave.request;
    const isAwaited = this.awaited.delete(root) || isManual;
    const isInLesson = tools.lessonMode.isOn && request.context === undefined;
    if (isInLesson || (!isManual && (onSave === undefined || onSave.isPaused))) return;
    const notifiesOfFailure = isAwaited || onSave?.hasFailed !== true;

    const stopping = new AbortController();
    this.current = stopping;
    const problems =
      this.problems.get(root) ?? this.disposables.add(vscode.languages.createDiagnosticCollection('drydock-run'));
    this.problems.set(root, problems);
    problems.clear();
    if (notifiesOfFailure) hideErrorToasts();
    onSave?.beginRun();
    const onWriting = (): void => onSave?.moveTo(request.context);
    const result = await runOnce({ tools, terminal, runner, request, isManual, stopping, outdated, onWriting });
    onSave?.endRun(request, result);
    this.current = undefined;
    this.ready = isRunSuccess(result.outcome) ? request : undefined;
    if (result.outcome.type === 'cancelled' || result.outcome.type === 'outgrown') {
      if (outdated.aborted && !stopping.signal.aborted) {
        if (isAwaited) this.awaited.add(root);
        return; // the next run follows
      }
      if (onSave === this.onSave && onSave?.hasRun === false) this.stopOnSave();
    }

    // A failure after a save must not open its file while the user types.
    const isLoud = isManual || (isAwaited && isRunSuccess(result.outcome));
    const offersRunOnSave = this.onSave?.root !== root;
    await showOutcome(result, {
      tools,
      request,
      terminal,
      problems,
      isManual: isLoud,
      notifiesOfFailure,
      offersRunOnSave,
    });
  }
}
