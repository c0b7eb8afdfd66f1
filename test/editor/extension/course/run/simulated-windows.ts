/**
 * Two windows that share labs and progress, on a simulated clock. The runs and the sessions are the product's. Labs,
 * scenes, replays and pages are models, which take time and record each rule that is broken.
 */
import { Emitter } from '../../../../../src/base/index.ts';
import { LessonRuns } from '../../../../../src/editor/extension/course/run/lesson-runs.ts';
import { type Lesson, noProgress, startLessonSession } from '../../../../../src/editor/lessons/index.ts';
import { readLessonAt } from '../../../../../scripts/lesson/course.ts';
import type { ClusterChange } from '../../../../../src/editor/extension/cluster/lab/cluster-lifecycle.ts';
import type { LessonRun } from '../../../../../src/editor/extension/course/run/lesson-run.ts';
import type { LiveSession, ReplayRequest, RunTools } from '../../../../../src/editor/extension/course/run/run-tools.ts';
import type { LessonProgress, ReplayTarget } from '../../../../../src/editor/lessons/index.ts';
import { createSimulatedClock } from '../../../../../src/platform/simulated/clock.ts';

export const durations = { page: 150, dialog: 200, start: 400, stop: 100, scene: 300, play: 1500, progress: 2000 };
export const stepIds = ['one', 'two', 'three', 'four', 'five'];

const model = await readLessonAt('first-app', 'en');
const reading = model.steps.find(({ type }) => type === 'read');

/** The step `two` makes something in the lab, `five` is never done, and the others are readings. */
export function lessonOf(id: string, language = 'en', revision = 0): Lesson {
  const check = { id: 'file', kind: 'file', path: 'made', contains: '', text: '' };
  const steps = stepIds.map((stepId) => ({
    ...reading,
    id: stepId,
    added: 0,
    title: `${stepId} in ${language}`,
    ...(stepId === 'two' && { type: 'do', checks: [check] }),
    ...(stepId === 'five' && { type: 'do', checks: [{ ...check, path: 'missing' }] }),
  }));
  return { ...model, id, ownLab: true, minutes: revision, steps } as never;
}

interface Lab {
  /** Changes with each start. Undefined: it does not run. */
  connection: object | undefined;
  sceneId: string | undefined;
  marker: ReplayTarget | undefined;
  lockedBy: SimulatedWindow | undefined;
}

export class SimulatedComputer {
  readonly clock = createSimulatedClock(0, () => new Promise((resolve) => process.nextTick(resolve)));
  readonly violations: string[] = [];
  /** `lesson/step`, for each step that a page has drawn or a replay has played. */
  readonly seen = new Set<string>();
  readonly windows = [new SimulatedWindow(this), new SimulatedWindow(this)] as const;
  focused: SimulatedWindow = this.windows[0];
  sceneCount = 0;
  private readonly labs = new Map<string | undefined, Lab>();

  lab(id: string | undefined): Lab {
    const lab = this.labs.get(id) ?? {
      connection: undefined,
      sceneId: undefined,
      marker: undefined,
      lockedBy: undefined,
    };
    this.labs.set(id, lab);
    return lab;
  }

  require(holds: boolean, rule: string): void {
    if (!holds) this.violations.push(rule);
  }

  /** Each window that shows the lab hears of it. */
  announce(id: string | undefined, state: ClusterChange['state']): void {
    if (state !== 'running') this.lab(id).connection = undefined;
    else this.lab(id).connection ??= {};
    for (const window of this.windows) if (window.labId === id) window.setLabState(state);
  }
}

export class SimulatedWindow {
  run: LessonRun<LiveSession> | undefined;
  /** What the learner sees, and clicks on. */
  page: { lessonId: string; stepId: string } | undefined;
  labId: string | undefined;
  labState: ClusterChange['state'] = 'stopped';
  language = 'en';
  revision = 0;
  /** What the learner answers in a dialog. */
  agrees = true;
  failsToPlay = false;
  failsToSetScene = false;
  readonly counts = { sessions: 0, starts: 0, dialogs: 0, replays: 0 };
  readonly errors: unknown[] = [];
  /** Each scene that a page has shown. */
  readonly scenes = new Set<unknown>();
  readonly progress = new Map<string, LessonProgress>();
  private readonly computer: SimulatedComputer;
  private readonly labChanged = new Emitter<ClusterChange>();
  private readonly progressChanged = new Emitter<string>();
  private readonly runs: LessonRuns<LiveSession>;
  /** What uses a lesson's lab now, by the lesson's id. */
  private readonly users = new Map<string, string>();
  /** The lessons whose deletion the learner has asked for. */
  private readonly clearing: string[] = [];
  private liveCount = 0;
  private askingRun: unknown;
  private mayStart = false;
  private startCount = 0;

  constructor(computer: SimulatedComputer) {
    this.computer = computer;
    this.runs = new LessonRuns(this.createTools());
  }

  open(id: string): void {
    if (this.run?.lesson.id === id) return;
    const { clock } = this.computer;
    this.mayStart = true;
    const run = this.runs.open(
      lessonOf(id, this.language, this.revision),
      this.page ? undefined : clock.sleep(durations.page),
    );
    this.run = run;
    const draw = () =>
      clock.schedule(durations.page, () => {
        if (run !== this.run) return;
        this.page = { lessonId: id, stepId: run.state.step.id };
        this.scenes.add(run.state.scene);
        this.computer.seen.add(`${id}/${run.state.step.id}`);
      });
    run.onDidChange(draw);
    draw();
  }

  close(): void {
    this.run = undefined;
    this.page = undefined;
    this.runs.close();
  }

  next(): void {
    if (this.page !== undefined && this.page.lessonId === this.run?.lesson.id)
      void this.run.leaveStep(this.page.stepId, 'next');
  }

  replay(stepId: string, isShown = false): void {
    void this.run?.replay({ stepId, isShown });
  }

  clear(clearing: 'startOver' | 'cleanUp'): void {
    const { run } = this;
    if (run === undefined) return;
    this.clearing.push(run.lesson.id);
    void run.clear(clearing).then(() => this.clearing.splice(this.clearing.indexOf(run.lesson.id), 1));
  }

  changeTexts(language: string, revision: number): void {
    Object.assign(this, { language, revision });
    this.run?.setLesson(lessonOf(this.run.lesson.id, language, revision));
  }

  focus(): void {
    if (this.computer.focused === this) return;
    this.computer.focused = this;
    this.run?.windowFocused();
  }

  startLab(): void {
    void this.start().catch(() => undefined);
  }

  stopLab(): void {
    // While a run waits for a deletion, it can't tell who has stopped the lab.
    if (this.run?.phaseName !== 'ending') this.mayStart = false;
    void this.stop(this.labId);
  }

  crashLab(): void {
    const { labId, computer } = this;
    if (this.labState !== 'running') return;
    computer.announce(labId, 'lost');
    computer.clock.schedule(durations.start, () => {
      if (computer.windows.some((one) => one.labId === labId && one.labState === 'lost'))
        computer.announce(labId, 'running');
    });
  }

  progressOf = (id: string): LessonProgress => this.progress.get(id) ?? noProgress;

  /** The other window gets it late, and without an event. */
  saveProgress = (id: string, progress: LessonProgress): void => {
    this.progress.set(id, progress);
    for (const other of this.computer.windows)
      if (other !== this) this.computer.clock.schedule(durations.progress, () => other.progress.set(id, progress));
    this.progressChanged.fire(id);
  };

  setLabState(state: ClusterChange['state']): void {
    this.labState = state;
    this.labChanged.fire({ state });
  }

  private use(id: string | undefined): void {
    this.labId = id;
    this.startCount++;
    this.setLabState(id === undefined ? 'stopped' : 'starting');
  }

  private async start(): Promise<void> {
    const { labId, computer } = this;
    if (this.labState === 'running') return;
    const turn = this.startCount;
    this.setLabState('starting');
    await computer.clock.sleep(durations.start);
    if (turn !== this.startCount) throw new Error('Canceled');
    computer.announce(labId, 'running');
  }

  private async stop(id: string | undefined): Promise<void> {
    const { computer } = this;
    if (id === this.labId) this.startCount++;
    computer.lab(id).connection = undefined;
    if (id === this.labId) this.setLabState('stopping');
    await computer.clock.sleep(durations.stop);
    computer.announce(id, 'stopped');
  }

  private beginUse(lessonId: string, user: string): void {
    const other = this.users.get(lessonId);
    this.computer.require(other === undefined, `${user} has begun before ${other} has ended`);
    this.users.set(lessonId, user);
  }

  /** Takes the lock of the lesson's lab for a replay or a deletion. */
  private async withLock(
    lesson: Lesson,
    user: string,
    work: (lab: Lab, labId: string) => Promise<void>,
  ): Promise<void> {
    const labId = `lesson-labs/${lesson.id}`;
    const lab = this.computer.lab(labId);
    this.beginUse(lesson.id, user);
    try {
      if (lab.lockedBy !== undefined) throw new Error('Another window uses this lab');
      lab.lockedBy = this;
      await work(lab, labId).finally(() => (lab.lockedBy = undefined));
    } finally {
      this.users.delete(lesson.id);
      this.mayStart = true;
    }
  }

  private rebuild({ lesson, target, signal, onReport, onPlayed }: ReplayRequest): Promise<void> {
    const { computer } = this;
    this.counts.replays++;
    return this.withLock(lesson, 'a replay', async (lab, labId) => {
      await this.stop(labId);
      signal.throwIfAborted();
      Object.assign(lab, { marker: target, sceneId: `scene ${++computer.sceneCount}` });
      await this.start();
      onReport('one', []);
      await computer.clock.sleep(durations.play - durations.stop, signal);
      signal.throwIfAborted();
      await computer.clock.sleep(durations.stop); // the player ends, whatever the signal says
      if (this.failsToPlay || lab.connection === undefined) throw new Error('the solution has failed');
      for (const id of stepIds.slice(0, stepIds.indexOf(target.stepId) + 1)) computer.seen.add(`${lesson.id}/${id}`);
      onPlayed({ ...noProgress, sceneId: lab.sceneId });
      lab.marker = undefined;
    });
  }

  private startSession(lesson: Lesson, progress: LessonProgress): LiveSession {
    const { computer } = this;
    const { clock } = computer;
    const lab = computer.lab(this.labId);
    this.counts.sessions++;
    this.beginUse(lesson.id, 'a session');
    computer.require(++this.liveCount === 1, 'two sessions live in one window');
    computer.require(this.labId === `lesson-labs/${lesson.id}`, 'a session runs in the lab of another lesson');
    computer.require(lab.marker === undefined, 'a session runs in a half-built lab');
    const client = { resource: () => ({ get: async () => ({ metadata: {}, status: {} }) }) };
    const scene = {
      set: async () => {
        await clock.sleep(durations.scene);
        if (this.failsToSetScene) throw new Error('a manifest is refused');
        return (lab.sceneId ??= `scene ${++computer.sceneCount}`);
      },
    };
    const reach = { readFile: (path: string) => (path === 'made' ? '' : undefined) };
    const session = startLessonSession({ lesson, progress, clock, client, scene, reach } as never);
    return {
      session,
      onChange: (listener) => session.onChange(() => listener()),
      end: async () => {
        session.dispose();
        this.liveCount--;
        await clock.sleep(durations.scene);
        this.users.delete(lesson.id);
      },
    };
  }

  private saveFromRun(id: string, progress: LessonProgress): void {
    const { computer } = this;
    const mayWrite = this.run?.lesson.id === id;
    computer.require(mayWrite || this.clearing.includes(id), 'a closed run has written its progress');
    const passed = stepIds.slice(0, Math.max(0, stepIds.indexOf(progress.shownStep ?? '')));
    for (const stepId of passed.filter((one) => progress.doneSteps.includes(one)))
      computer.require(computer.seen.has(`${id}/${stepId}`), 'a step is done without having been shown');
    this.saveProgress(id, progress);
  }

  private createTools(): RunTools<LiveSession> {
    const window = this;
    const { computer } = this;
    const labOf = ({ id }: Lesson) => computer.lab(`lesson-labs/${id}`);
    return {
      clock: computer.clock,
      labs: {
        get exerciseId() {
          return window.labId;
        },
        get state() {
          return window.labState;
        },
        get session() {
          return (window.labState === 'running' ? computer.lab(window.labId).connection : undefined) as never;
        },
        use: (id) => this.use(id),
        linger: () => this.use(undefined),
        start: () => {
          this.counts.starts++;
          computer.require(this.mayStart || this.labState === 'running', 'a stopped lab has started without a request');
          this.mayStart = false;
          return this.start() as never;
        },
        onDidChange: this.labChanged.event,
      },
      library: {
        progressOf: (id) => this.progressOf(id),
        saveProgress: (id, progress) => this.saveFromRun(id, progress),
        onDidChangeProgress: this.progressChanged.event,
        canReplay: () => true,
        hasSameStructure: (a, b) => a.minutes === b.minutes,
      },
      terminals: { endPrograms() {}, async restartCommands() {} },
      replays: {
        readMarker: (lesson) => labOf(lesson).marker,
        isRunning: async (lesson) => labOf(lesson).lockedBy !== undefined,
        findBackups: () => undefined,
        confirm: async (_lesson, _target, { hasOnlyPlayersWork }) => {
          if (hasOnlyPlayersWork) return true;
          const { run } = this;
          computer.require(this.askingRun !== run, 'two dialogs ask for a replay');
          this.askingRun = run;
          this.counts.dialogs++;
          await computer.clock.sleep(durations.dialog);
          if (this.askingRun === run) this.askingRun = undefined;
          return this.agrees;
        },
        rebuild: (request) => this.rebuild(request),
      },
      isFocused: () => computer.focused === this,
      isHalfSetUp: () => false,
      startSession: (_lab, lesson, progress) => this.startSession(lesson, progress),
      clear: (lesson) =>
        this.withLock(lesson, 'a deletion', async (lab, labId) => {
          await this.stop(labId);
          Object.assign(lab, { marker: undefined, sceneId: undefined });
        }),
      notify: (error) => this.errors.push(error),
    };
  }
}
