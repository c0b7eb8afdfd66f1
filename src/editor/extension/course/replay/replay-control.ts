import { existsSync } from 'node:fs';
import path from 'node:path';
import * as vscode from 'vscode';
import { type Disposable, messageOf } from '../../../../base/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { commandsAfterReplay, type Lesson, type ReplayTarget } from '../../../lessons/index.ts';
import type { ReplayEntry, ReplayView } from '../../../protocol/index.ts';
import { ownLabIdOf } from '../../cluster/lab/lab-ids.ts';
import { backupFolder } from '../scene/lesson-files.ts';
import { runInTerminal } from '../workplace/lesson-terminal.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';
import { terminalPlaceOf } from '../workplace/lesson-workplace.ts';
import { isReplayRunning, readReplayMarker } from '../workplace/replay-marker.ts';
import { hasRequirements, mayReplay } from './replay-questions.ts';

const otherWindowPeriodMs = 500;

/** What a replay needs of the lesson's panel. */
export interface ReplayHost {
  /** In the current language. */
  lesson(): Lesson;
  endSession(): Promise<void>;
  /** Starts the lesson's lab and session. */
  enterLab(): void;
  show(): void;
}

interface Replay {
  phase: ReplayView['phase'];
  readonly target: ReplayTarget;
  /** The step that the player has reached. */
  stepId?: string;
  entries?: readonly ReplayEntry[];
  error?: string | undefined;
}

/** Starts, cancels and reports the replays of one open lesson. The player is loaded for the first one. */
export class ReplayControl implements Disposable {
  private readonly tools: LessonTools;
  private readonly host: ReplayHost;
  private replay: Replay | undefined;
  private backup: string | undefined;
  private abort = new AbortController();
  private running: Promise<void> | undefined;
  /** True if a command has started since the last replay. It may have put the learner's own data into the lab. */
  private hasCommandRun = false;
  /** The commands that the last replay has started in the learner's terminal. */
  private restartedLines: readonly string[] = [];
  private readonly commandListener: Disposable;
  private isDisposed = false;

  constructor(tools: LessonTools, host: ReplayHost) {
    this.tools = tools;
    this.host = host;
    this.commandListener = tools.terminal.onCommand(({ type, command }) => {
      this.hasCommandRun ||= type === 'started' && !this.restartedLines.includes(command);
    });
  }

  /** True while this window or another one replays. */
  get isBusy(): boolean {
    return this.replay?.phase === 'running' || this.replay?.phase === 'elsewhere';
  }

  /** Reads the marker, and follows another window's replay. True while the lab is being rebuilt, or was left half built. */
  holdsLab(): boolean {
    if (this.isBusy) return true;
    const target = this.readMarker();
    if (target === undefined && this.replay?.phase === 'stopped') this.replay = undefined;
    if (target !== undefined && this.replay?.phase !== 'stopped')
      this.waitForOtherWindow(target).catch((error: unknown) => this.tools.log.error(messageOf(error)));
    return target !== undefined;
  }

  /** A replay that is done is shown only with its step. */
  viewAt(shownStepId: string): ReplayView | undefined {
    if (this.replay === undefined) return undefined;
    const { phase, target, stepId, entries = [], error } = this.replay;
    if (phase === 'done' && target.stepId !== shownStepId) return undefined;
    const stepCount = this.host.lesson().steps.findIndex(({ id }) => id === target.stepId) + (target.isShown ? 1 : 0);
    const reached = this.host.lesson().steps.find(({ id }) => id === stepId);
    const doneCount = reached === undefined ? 0 : this.host.lesson().steps.indexOf(reached);
    return {
      ...{ phase, target, entries, error, doneCount, stepCount, backup: this.backup },
      reached: reached && { id: reached.id, title: reached.title },
    };
  }

  /** Asks, and then replays. Rejects if it fails before it has written its marker; the view shows later failures. */
  async request(target: ReplayTarget, shownStepId: string): Promise<void> {
    const lesson = this.host.lesson();
    const isPossible = this.tools.library.canReplay(lesson) && lesson.steps.some(({ id }) => id === target.stepId);
    if (!isPossible || this.running !== undefined || this.replay?.phase === 'elsewhere') return;
    this.abort = new AbortController();
    this.running = this.askAndRun(lesson, target, target.stepId === shownStepId);
    await this.running.finally(() => (this.running = undefined));
  }

  /** Resolves when the player has stopped. */
  async cancel(): Promise<void> {
    this.abort.abort();
    await Promise.allSettled([this.running]);
  }

  /** Call it when the learner goes on, or starts over. */
  dismiss(): void {
    if (this.replay?.phase === 'done') this.replay = undefined;
  }

  dispose(): void {
    this.isDisposed = true;
    this.commandListener.dispose();
    this.abort.abort();
  }

  private async askAndRun(lesson: Lesson, target: ReplayTarget, isRetry: boolean): Promise<void> {
    const { tools, host, replay: last } = this;
    const followsReplay =
      (last?.phase === 'stopped' && this.readMarker() !== undefined) ||
      (last?.phase === 'done' && last.target.isShown && last.target.stepId === target.stepId);
    if (!(await hasRequirements(lesson))) return;
    const hasOnlyPlayersWork = followsReplay && !this.hasCommandRun;
    if (!hasOnlyPlayersWork && !(await mayReplay(tools, lesson, target, isRetry))) return;
    if (this.abort.signal.aborted) return;
    if (!followsReplay) this.backup = undefined;

    const replay: Replay = { phase: 'running', target };
    this.replay = replay;
    try {
      await this.run(lesson, replay, followsReplay);
      replay.phase = 'done';
    } catch (error) {
      replay.phase = 'stopped';
      replay.error = this.abort.signal.aborted ? undefined : messageOf(error);
      if (replay.error !== undefined && this.readMarker() === undefined) throw error;
    } finally {
      this.hasCommandRun = false;
      if (!this.isDisposed) host.enterLab();
    }
    if (replay.phase !== 'done' || this.isDisposed) return;
    const commands = commandsAfterReplay(lesson, tools.library.progressOf(lesson.id), target);
    this.restartedLines = commands.map(({ run }) => run.trimEnd());
    for (const command of commands) await runInTerminal(tools, lesson, command);
    if (commands.length > 0) await tools.terminal.open(await terminalPlaceOf(tools, lesson)); // the one with a prompt
  }

  private async run(lesson: Lesson, replay: Replay, followsReplay: boolean): Promise<void> {
    const { tools, host } = this;
    host.show();
    await host.endSession();
    const { rebuildLab } = await import('./rebuild-lab.ts');
    await rebuildLab(tools, {
      lesson,
      labId: ownLabIdOf(lesson) ?? '',
      target: replay.target,
      signal: this.abort.signal,
      onBackup: (folder) => {
        if (!followsReplay) this.backup = path.relative(tools.library.folderPathOf(lesson), folder);
      },
      onReport(stepId, entries) {
        Object.assign(replay, { stepId, entries });
        host.show();
      },
    });
  }

  /** If no window is at work, the replay was interrupted. */
  private async waitForOtherWindow(target: ReplayTarget): Promise<void> {
    const replay: Replay = { phase: 'elsewhere', target };
    this.replay = replay;
    if (existsSync(path.join(this.tools.library.folderPathOf(this.host.lesson()), backupFolder)))
      this.backup = backupFolder;
    // That window's progress arrives a moment after its replay, so only a window in use goes on.
    const mustWait = async (): Promise<boolean> =>
      (await isReplayRunning(this.dataDir)) || (!vscode.window.state.focused && this.readMarker() === undefined);
    try {
      while (!this.isDisposed && (await mustWait())) await realClock.sleep(otherWindowPeriodMs);
    } finally {
      replay.phase = 'stopped';
      if (!this.isDisposed) this.host.enterLab();
    }
  }

  private readMarker(): ReplayTarget | undefined {
    const lesson = this.host.lesson();
    const target = this.tools.library.canReplay(lesson) ? readReplayMarker(this.dataDir) : undefined;
    return lesson.steps.some(({ id }) => id === target?.stepId) ? target : undefined;
  }

  private get dataDir(): string {
    return this.tools.cluster.folderOf(ownLabIdOf(this.host.lesson()));
  }
}
