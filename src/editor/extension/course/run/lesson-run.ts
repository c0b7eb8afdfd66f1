import { DisposableStore, Emitter, type Listen, messageOf, toDisposable } from '../../../../base/index.ts';
import {
  commandsAfterReplay,
  type Lesson,
  type LessonSession,
  type LessonState,
  mayOpen,
  needsEarlierLab,
  type ReplayTarget,
  stateWithoutCluster,
  withoutWork,
  withReplay,
} from '../../../lessons/index.ts';
import type { ReplayView } from '../../../protocol/index.ts';
import { isLessonLab, labIdOf } from '../../cluster/lab/lab-ids.ts';
import { type LastReplay, toReplayView } from './last-replay.ts';
import { otherWindowPeriodMs, untilOtherReplayEnds } from './other-window.ts';
import type { RunEvent, RunPhase } from './run-phase.ts';
import type { Clearing, LiveSession, RunTools } from './run-tools.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { RunProgress } from './run-progress.ts';

/** What a new run waits for. */
export interface RunStart {
  /** The work that an earlier run has left in the same lab. */
  readonly earlierWork?: Promise<void> | undefined;
  /** The lab starts only after this. */
  readonly pageLoaded?: Promise<void> | undefined;
}

type PhaseName = RunPhase<unknown>['name'];

/** In these phases, the run's own work or another window's decides what comes next. */
const busyPhases: readonly PhaseName[] = ['ending', 'replaying', 'replayingElsewhere', 'clearing'];
const phasesWithoutReplay: readonly PhaseName[] = ['replaying', 'replayingElsewhere', 'clearing', 'closed'];
const replayPhaseOf: Partial<Record<PhaseName, ReplayView['phase']>> = {
  replaying: 'running',
  replayingElsewhere: 'elsewhere',
  halfBuilt: 'stopped',
};

/**
 * One opening of a lesson in a window. It chooses and starts the lab, has at most one session, and saves the progress.
 * Only `handle` changes its phase. Long work belongs to a phase, and reports its end as an event.
 */
export class LessonRun<Live extends LiveSession> {
  /** Its id never changes. */
  lesson: Lesson;
  /** Undefined: the user's lab. */
  labId: string | undefined;
  private readonly tools: RunTools<Live>;
  private readonly progress: RunProgress;
  private readonly listeners = new DisposableStore();
  private readonly changed = this.listeners.add(new Emitter<void>());
  readonly onDidChange: Listen<void> = this.changed.event;
  private phase: RunPhase<Live> = { name: 'waitingForLab', own: new DisposableStore() };
  /** The first one is being handled. Handling an event can cause others, which wait for their turn. */
  private readonly events: RunEvent[] = [];
  /** Resolves when the scenes, replays and deletions of all phases so far have ended. */
  private work: Promise<void> | undefined;
  /** True from a request of the learner until the lab is told to start. */
  private owesStart = true;
  private isPageLoaded: boolean;
  private isAskingForReplay = false;
  private lastReplay: LastReplay | undefined;

  constructor(tools: RunTools<Live>, lesson: Lesson, { earlierWork, pageLoaded }: RunStart = {}) {
    this.tools = tools;
    this.lesson = lesson;
    if (earlierWork !== undefined) void this.track(earlierWork);
    this.progress = this.listeners.add(new RunProgress(tools, this, () => this.dispatch({ type: 'progressReplaced' })));
    this.isPageLoaded = pageLoaded === undefined;
    void pageLoaded?.then(() => this.dispatch({ type: 'pageLoaded' }));
    this.listeners.add(
      tools.labs.onDidChange(({ state }) => this.dispatch({ type: 'labChanged', isStopping: state === 'stopping' })),
    );
    this.dispatch({ type: 'opened' });
  }

  get phaseName(): PhaseName {
    return this.phase.name;
  }

  get live(): Live | undefined {
    return this.phase.name === 'live' ? this.phase.live : undefined;
  }

  /** Without a session, it comes from the stored progress. */
  get state(): LessonState {
    if (this.live !== undefined) return this.live.session.state;
    const state = stateWithoutCluster(this.lesson, this.progress.stored);
    const isComing = this.tools.labs.state !== 'stopped' && (this.labId !== undefined || this.phase.name === 'ending');
    return isComing && !state.progress.doneSteps.includes(state.step.id) ? { ...state, scene: 'setting' } : state;
  }

  get replayView(): ReplayView | undefined {
    const phase = replayPhaseOf[this.phase.name] ?? 'done';
    return this.lastReplay && toReplayView(this.lastReplay, phase, this.lesson, this.state.step.id);
  }

  /**
   * Does what the learner has asked for on a step's page. While the lab starts, it waits. Resolves with false, and does
   * nothing, if another step is shown by then or there is no session.
   */
  async actOnStep(stepId: string, act: (session: LessonSession) => void): Promise<boolean> {
    if (this.isSessionComing) await this.untilSession();
    const session = this.live?.session;
    if (session?.state.step.id !== stepId) return false;
    act(session);
    return true;
  }

  /** *Next* and *Skip*. See `actOnStep`. */
  leaveStep(stepId: string, how: 'next' | 'skip'): Promise<boolean> {
    return this.actOnStep(stepId, (session) => {
      this.lastReplay = undefined;
      session[how]();
    });
  }

  /** Opens a step whose prerequisites are done. */
  async openStep(stepId: string): Promise<void> {
    if (this.isSessionComing) await this.untilSession();
    this.live?.session.open(stepId);
  }

  /** Opens a step if the lab is ready for it, and otherwise offers to rebuild the lab up to it. */
  async startAt(stepId: string): Promise<void> {
    if (this.isSessionComing) await this.untilSession();
    const { lesson, progress } = this.state;
    const isNext = mayOpen(lesson, stepId, progress) && !progress.doneSteps.includes(stepId);
    const isPast = lesson.steps.some((step) => step.id === stepId && needsEarlierLab(lesson, progress, step));
    const needsReplay = !isNext || (isPast && this.tools.library.canReplay(lesson));
    if (needsReplay || this.live === undefined) await this.replay({ stepId, isShown: false });
    else this.live.session.open(stepId);
  }

  /** Asks, and then begins a replay. It does not wait for its end. */
  async replay(wanted: ReplayTarget): Promise<void> {
    const { lesson, tools, lastReplay: last, phase } = this;
    const stopped = phase.name === 'halfBuilt' ? last?.target : undefined;
    const isResumedAgain = stopped?.isResumed === true && stopped.stepId === wanted.stepId && !wanted.isShown;
    const target = isResumedAgain ? stopped : wanted;
    const isPossible = tools.library.canReplay(lesson) && lesson.steps.some(({ id }) => id === target.stepId);
    if (!isPossible || this.isAskingForReplay || phasesWithoutReplay.includes(phase.name)) return;
    const followsReplay =
      phase.name === 'halfBuilt'
        ? tools.replays.readMarker(lesson) !== undefined && !stopped?.isResumed // that one leaves the learner's files
        : last?.target.isShown === true && last.target.stepId === target.stepId;
    const reason = {
      isRetry: target.stepId === this.state.step.id,
      hasOnlyPlayersWork: isResumedAgain || (followsReplay && last?.hasCommandRun === false),
    };

    this.isAskingForReplay = true;
    const isAgreed = await tools.replays.confirm(lesson, target, reason).catch(tools.notify);
    this.isAskingForReplay = false;
    if (isAgreed) this.dispatch({ type: 'replayAgreed', target, followsReplay });
  }

  cancelReplay(): void {
    this.dispatch({ type: 'replayCancelled' });
  }

  /** Only for a lesson that begins in a lab of its own. Resolves when the lab is deleted, or has failed to be. */
  async clear(clearing: Clearing): Promise<void> {
    this.dispatch({ type: 'clearAsked', clearing });
    await this.work;
  }

  /** Starts a lesson in the user's lab over. Resolves with false if it has no session, or its objects stay. */
  async resetSession(): Promise<boolean> {
    if (this.isSessionComing) await this.untilSession();
    const session = this.live?.session;
    if (session === undefined) return false;
    await session.reset();
    const { progress } = session.state;
    const isReset = progress.doneSteps.length === 0;
    // As in `beginClearing`, the progress follows the deletion, also if the session has ended meanwhile.
    if (isReset && session !== this.live?.session) this.tools.library.saveProgress(this.lesson.id, progress);
    return isReset;
  }

  /** Begins a new session, which sets the scene again. */
  setSceneAgain(): void {
    this.dispatch({ type: 'sceneAsked' });
  }

  /** Takes the same lesson in another language, or as its author has saved it. */
  setLesson(lesson: Lesson): void {
    this.dispatch({ type: 'lessonChanged', lesson });
  }

  writeNote(note: string): void {
    this.dispatch({ type: 'noteWritten', note });
  }

  commandStarted(command: string): void {
    const { lastReplay } = this;
    if (lastReplay !== undefined && !lastReplay.restartedLines?.includes(command)) lastReplay.hasCommandRun = true;
    this.live?.session.commandStarted(command);
  }

  windowFocused(): void {
    this.dispatch({ type: 'windowFocused' });
  }

  /** Ends the session and cancels a replay, at once. Returns the end of that work, and of a deletion, which goes on. */
  close(): Promise<void> | undefined {
    this.dispatch({ type: 'closed' });
    return this.work;
  }

  private dispatch(event: RunEvent): void {
    if (this.events.push(event) > 1) return;
    try {
      for (const next of this.events) if (this.phase.name !== 'closed') this.handle(next);
    } finally {
      this.events.length = 0;
    }
    this.changed.fire();
    if (this.phase.name === 'closed') this.listeners.dispose();
  }

  private handle(event: RunEvent): void {
    const { phase } = this;
    switch (event.type) {
      case 'opened':
        this.chooseLab();
        return this.proceed();
      case 'noteWritten':
        if (phase.name === 'live') return phase.live.session.writeNote(event.note);
        return this.progress.update((stored) => ({ ...stored, note: event.note }));
      case 'sceneAsked':
        return this.renewSession();
      case 'replayAgreed':
        if (!phasesWithoutReplay.includes(phase.name)) this.beginReplay(event.target, event.followsReplay);
        return;
      case 'replayCancelled':
        if (phase.name === 'replaying') phase.abort.abort();
        return;
      case 'clearAsked':
        if (phase.name !== 'clearing') this.beginClearing(event.clearing);
        return;
      case 'closed':
        this.enter({ name: 'closed', own: new DisposableStore() });
        return;
      case 'pageLoaded':
        this.isPageLoaded = true;
        if (!busyPhases.includes(phase.name)) this.startLabIfOwed();
        return;
      case 'labChanged':
        // In `ending`, it may be an earlier run that stops the lab.
        if (event.isStopping && phase.name !== 'ending') this.owesStart = false;
        if (phase.name !== 'live' || phase.lab !== this.runningLab) this.renewSession();
        return;
      case 'lessonChanged':
        return this.changeLesson(event.lesson);
      case 'progressReplaced':
        this.chooseLab();
        return this.renewSession();
      case 'windowFocused':
        if (phase.name === 'live' && !this.progress.isBehind) return;
        this.chooseLab();
        return this.renewSession();
      case 'sessionChanged':
        if (phase.name === 'live') this.progress.saveSession(phase.live.session.state.progress);
        return;
      case 'replayReported':
        return;
      case 'earlierWorkEnded':
        return this.proceed();
      case 'replayEnded':
        if (phase.name === 'replaying') this.endReplay(phase, event.failure);
        return;
      case 'otherReplayEnded':
        this.chooseLab();
        return this.stayHalfBuiltOrProceed();
      case 'cleared':
        this.chooseLab();
        this.owesStart = true;
        return this.proceed();
    }
  }

  /** Ends the session, if there is one, and looks at the lab again. */
  private renewSession(): void {
    const { name } = this.phase;
    if (busyPhases.includes(name)) return;
    if (name === 'live') this.enter({ name: 'waitingForLab', own: new DisposableStore() });
    if (name !== 'halfBuilt') this.proceed();
    else if (this.tools.replays.readMarker(this.lesson) === undefined) this.awaitOtherWindow();
    else this.startLabIfOwed();
  }

  /** Enters the phase that fits the lab, once all earlier work has ended. */
  private proceed(): void {
    const own = new DisposableStore();
    if (this.work !== undefined) {
      this.enter({ name: 'ending', own });
      void this.work.then(() => own.isDisposed || this.dispatch({ type: 'earlierWorkEnded' }));
      return;
    }

    const target = this.tools.replays.readMarker(this.lesson);
    if (target !== undefined) {
      this.lastReplay = { target, backup: this.tools.replays.findBackups(this.lesson), hasCommandRun: false };
      return this.awaitOtherWindow();
    }

    this.enter({ name: 'waitingForLab', own });
    this.startLabIfOwed();
    const lab = this.runningLab;
    if (lab !== undefined) this.beginSession(lab);
  }

  private enter(next: RunPhase<Live>): void {
    this.phase.own.dispose();
    this.phase = next;
  }

  /** Adds to what later phases wait for. The work must not reject. */
  private track(work: Promise<void>): Promise<void> {
    const all: Promise<void> = Promise.all([this.work, work]).then(() => {
      if (this.work === all) this.work = undefined;
    });
    this.work = all;
    return all;
  }

  private chooseLab(): void {
    const { lesson, tools } = this;
    this.labId = labIdOf(lesson, tools.library.progressOf);
    if (this.labId === tools.labs.exerciseId) return;
    this.owesStart = true;
    tools.labs.use(this.labId, tools.isHalfSetUp(lesson, this.labId), lesson.title);
  }

  private startLabIfOwed(): void {
    if (!this.owesStart || !this.isPageLoaded) return;
    this.owesStart = false;
    this.tools.labs.start().catch(() => undefined); // the lab's next change has the error
  }

  private get runningLab(): LabSession | undefined {
    const { labs } = this.tools;
    return labs.exerciseId === this.labId ? labs.session : undefined;
  }

  private get isSessionComing(): boolean {
    const { name } = this.phase;
    return name === 'ending' || (name === 'waitingForLab' && (this.owesStart || this.tools.labs.state !== 'stopped'));
  }

  private untilSession(): Promise<void> {
    return new Promise((resolve) => {
      const listener = this.onDidChange(() => {
        if (this.isSessionComing) return;
        listener.dispose();
        resolve();
      });
    });
  }

  private beginSession(lab: LabSession): void {
    const { tools } = this;
    const own = new DisposableStore();
    const live = tools.startSession(lab, this.lesson, this.progress.beginSession(isLessonLab(this.labId)));
    this.enter({ name: 'live', own, live, lab });
    own.add(toDisposable(() => void this.track(live.end().catch(tools.notify))));
    own.add(live.onChange(() => this.dispatch({ type: 'sessionChanged' })));

    // If another window has replaced the lab, its progress is on the way.
    const follow = (): void => {
      if (live.session.state.scene === 'lost' && this.progress.isBehind) this.dispatch({ type: 'progressReplaced' });
      else timer = tools.clock.schedule(otherWindowPeriodMs, follow);
    };
    let timer = tools.clock.schedule(otherWindowPeriodMs, follow);
    own.add(toDisposable(() => timer.dispose()));
  }

  private changeLesson(lesson: Lesson): void {
    const hasOnlyNewTexts = this.tools.library.hasSameStructure(this.lesson, lesson);
    this.lesson = lesson;
    // The author may have repaired a manifest of the scene.
    const hasFailed = this.live?.session.state.scene instanceof Error;
    if (hasOnlyNewTexts && !hasFailed) return this.live?.session.setTexts(lesson);
    this.chooseLab();
    this.renewSession();
  }

  private beginReplay(target: ReplayTarget, followsReplay: boolean): void {
    const { lesson, tools } = this;
    const own = new DisposableStore();
    const abort = new AbortController();
    const { signal } = abort;
    own.add(toDisposable(() => abort.abort()));
    const phase: RunPhase<Live> = { name: 'replaying', own, abort, hadLab: false };
    this.enter(phase);
    // The backup of a replay that follows another one has only the player's files.
    const replay: LastReplay = {
      target,
      backup: followsReplay ? this.lastReplay?.backup : undefined,
      hasCommandRun: false,
    };
    this.lastReplay = replay;

    const rebuild = async (): Promise<void> => {
      await this.work;
      signal.throwIfAborted();
      phase.hadLab = tools.labs.state !== 'stopped';
      await tools.replays.rebuild({
        ...{ lesson, target, signal },
        onBackup: (folder) => {
          if (!followsReplay) replay.backup = folder;
        },
        onReport: (stepId, entries) => {
          Object.assign(replay, { stepId, entries });
          this.dispatch({ type: 'replayReported' });
        },
        onPlayed: (played) => {
          signal.throwIfAborted();
          this.progress.update((stored) => withReplay(lesson, stored, played, target));
        },
      });
    };
    let failure: { readonly error: unknown } | undefined;
    const rebuilt = rebuild().catch((error: unknown) => {
      failure = { error };
    });
    void this.track(rebuilt).then(() => own.isDisposed || this.dispatch({ type: 'replayEnded', failure }));
  }

  private endReplay(
    { abort, hadLab }: RunPhase<Live> & { readonly name: 'replaying' },
    failure: { readonly error: unknown } | undefined,
  ): void {
    const { lesson, tools, lastReplay: replay } = this;
    if (replay === undefined) return;
    replay.hasCommandRun = false;
    if (failure === undefined) {
      this.proceed();
      const commands = commandsAfterReplay(lesson, this.progress.stored, replay.target);
      replay.restartedLines = commands.map(({ run }) => run.trimEnd());
      if (commands.length > 0 && this.live) tools.terminals.restartCommands(lesson, commands).catch(tools.notify);
      return;
    }

    const isCancelled = abort.signal.aborted;
    replay.error = isCancelled ? undefined : messageOf(failure.error);
    if (tools.replays.readMarker(lesson) === undefined) {
      // It has changed nothing, but may have stopped the lab.
      this.owesStart ||= hadLab;
      if (!isCancelled) tools.notify(failure.error);
    }
    this.stayHalfBuiltOrProceed();
  }

  private awaitOtherWindow(): void {
    const own = new DisposableStore();
    const abort = new AbortController();
    own.add(toDisposable(() => abort.abort()));
    this.enter({ name: 'replayingElsewhere', own });
    void untilOtherReplayEnds(this.tools, this.lesson, this.progress, abort.signal)
      .catch((error: unknown) => own.isDisposed || this.tools.notify(error))
      .then(() => own.isDisposed || this.dispatch({ type: 'otherReplayEnded' }));
  }

  private stayHalfBuiltOrProceed(): void {
    if (this.tools.replays.readMarker(this.lesson) === undefined) {
      this.lastReplay = undefined;
      return this.proceed();
    }
    this.enter({ name: 'halfBuilt', own: new DisposableStore() });
    this.startLabIfOwed();
  }

  /** The learner has agreed to lose the work. So the deletion and its progress are completed even if the run is closed. */
  private beginClearing(clearing: Clearing): void {
    const { lesson, tools } = this;
    const own = new DisposableStore();
    this.enter({ name: 'clearing', own });
    this.lastReplay = undefined;
    tools.terminals.endPrograms(lesson.id);

    const clear = async (): Promise<void> => {
      await this.work;
      await tools.clear(lesson, clearing);
      this.progress.update(clearing === 'startOver' ? withoutWork : (stored) => ({ ...stored, isCleanedUp: true }));
    };
    void this.track(clear().catch(tools.notify)).then(() => own.isDisposed || this.dispatch({ type: 'cleared' }));
  }
}
