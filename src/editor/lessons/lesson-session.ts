import { type Disposable, DisposableStore, Emitter, type Listen } from '../../base/index.ts';
import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import type { Client, Informer } from '../../kubernetes/client/index.ts';
import type { Clock } from '../../platform/index.ts';
import { isApiDown } from './api-outage.ts';
import type { ClusterView } from './cluster-view.ts';
import { evaluateStep, isDue, renewBaseline, takeBaseline, withFailedRequests } from './evaluate-step.ts';
import { createExitCodeTracker, type ExitCodeTracker, needsSuccess } from './exit-codes.ts';
import { findObject, type FoundObject, objectKey } from './found-object.ts';
import { withClusterValues, withEmptyBoxes, withTypedValues } from './infer-values.ts';
import { type Answers, createInquiry, type LessonReach, listRequests, needsInquiry } from './poll-checks.ts';
import { withChoice, withCompared, withNextHint, withText } from './learner-input.ts';
import type { Baseline, CheckResult, LessonCheck, LessonKind } from './lesson-check.ts';
import { allChecksOf, isBrokenCluster, type Lesson, type LessonStep } from './lesson.ts';
import { isFinished, isHalfBuilt, newStepsOf, withNewStepsReopened } from './new-steps.ts';
import { followCommands, requestKey, untracedCommandsOf, withCommands } from './own-commands.ts';
import { Poller } from './poller.ts';
import { type LessonProgress, noProgress } from './progress.ts';
import type { Project, ProjectState } from './project.ts';
import { Resumption } from './resumption.ts';
import { isStepDone, keyOf, mayOpen, personalLesson, shownStepOf } from './step-goals.ts';
import { WatchedObjects } from './watched-objects.ts';

/** What a lesson has in the cluster. */
export interface LessonScene {
  /**
   * Makes what the first step needs, unless it is there. Resolves with an id that changes whenever the scene is made
   * anew. Rejects with the reason if it can't.
   */
  set(): Promise<string>;
  /** Deletes everything that the lesson has made, and resolves when it is gone. */
  clear(): Promise<void>;
  /** A running informer. Call it after `set`. Throws if the cluster does not have the kind. */
  informerOf(kind: LessonKind): Informer<KubernetesObject>;
  /** Only for a milestone. */
  readonly project?: Project;
}

export interface LessonSessionOptions {
  readonly lesson: Lesson;
  readonly progress: LessonProgress;
  readonly client: Client;
  readonly scene: LessonScene;
  readonly reach: LessonReach;
  /** Takes the value of an `ask` only from its box, not from commands and objects. */
  readonly keepsValues?: boolean;
  readonly clock: Clock;
}

/** The state of a lesson that the panel shows. */
export interface LessonState {
  /** With the learner's own values in it. */
  readonly lesson: Lesson;
  readonly progress: LessonProgress;
  /** The step that the learner looks at. */
  readonly step: LessonStep;
  /** The results of this step's checks, by check id. Empty for a step that is done. */
  readonly results: ReadonlyMap<string, CheckResult>;
  /**
   * Checks wait until the scene is set, because its objects would count as new. An Error says why it is not.
   * lost: what the learner has made in earlier steps is gone, so the lesson has to start over.
   * restarted: the lab has restarted, and the step waits for its `afterRestart` commands.
   */
  readonly scene: 'setting' | 'set' | 'lost' | 'restarted' | Error;
  /** The first added step that has lost its tick, because its objects are gone. */
  readonly reopenedStep?: string | undefined;
  readonly project?: ProjectState | undefined;
}

/** A running lesson. It watches the cluster. A step that is done stays done, and stays in sight until `next`. */
export interface LessonSession extends Disposable {
  readonly state: LessonState;
  readonly onChange: Listen<LessonState>;
  choose(questionId: string, optionId: string): void;
  /** Keeps what the learner writes: a value (LessonAsk), an answer (a check's id), or a sentence (''). */
  write(part: string, text: string): void;
  /** Shows the other answer beside the learner's sentence. */
  compare(): void;
  revealHint(): void;
  writeNote(text: string): void;
  /** Call these for each command of a terminal, if its shell tells them. See ExitCodeTracker. */
  commandStarted(command: string): void;
  commandEnded(command: string, exitCode: number | undefined): Promise<void>;
  /** Call this when the step's `afterRestart` commands have been started. */
  resume(): void;
  /**
   * Resolves after one whole evaluation of the shown step, with objects and answers that were read after this call, or
   * when the step is done. It waits for as long as the checks do, such as for the scene.
   */
  evaluated(): Promise<void>;
  /** Goes to the next step. Does nothing if this one is not done. */
  next(): void;
  /** Opens a step if it is done, or all steps before it are. */
  open(stepId: string): void;
  /** Deletes the lesson's objects in the cluster. The progress stays. Rejects with StatusError. */
  cleanUp(): Promise<void>;
  /** Deletes the progress and the lesson's objects in the cluster, and sets the scene again. The note stays. */
  reset(): Promise<void>;
}

/** The state of a lesson whose cluster does not run. */
export function stateWithoutCluster(lesson: Lesson, progress: LessonProgress): LessonState {
  const filled = personalLesson(lesson, progress);
  return { lesson: filled, progress, step: shownStepOf(filled, progress), results: new Map(), scene: 'set' };
}

/** Starts a session. Checks are evaluated when the cluster changes, and when the learner does something. */
export function startLessonSession(options: LessonSessionOptions): LessonSession {
  const store = new DisposableStore();
  const changed = store.add(new Emitter<LessonState>());
  const watched = store.add(new WatchedObjects());
  const resumption = store.add(new Resumption(options.client, options.clock.schedule, evaluateSoon));
  const poller: Poller = new Poller({
    create: () => createInquiry(options.client, options.reach),
    ask: (inquiry) => Promise.all([inquiry.ask(checksToAsk(state()), view), noteCommands()]),
    onDue: evaluateSoon,
    schedule: options.clock.schedule,
  });
  let newCommands: (() => Promise<readonly string[]>) | undefined;
  let progress = options.progress;
  let lesson = personalLesson(options.lesson, progress);
  let results: ReadonlyMap<string, CheckResult> = new Map();
  let scene: LessonState['scene'] = 'set';
  let reopenedStep: string | undefined;
  /** Counts the calls of setScene. Only the latest one decides. */
  let sceneTurn = 0;
  let scheduled: Disposable | undefined;
  const waiters = new Set<() => void>();

  const { project } = options.scene;
  if (project !== undefined) store.add(project.onChange(() => keep(progress)));
  const view: ClusterView = {
    ...viewOfSources(options, watched, poller),
    awaitsExitCode: (check) => exitCodes.isAwaited(check),
    written: (checkId) => progress.texts[keyOf(shownStepOf(lesson, progress), checkId)],
  };
  const state = () =>
    withResumption({ lesson, progress, results, scene, reopenedStep, project: project?.state }, resumption);
  const change = (next: LessonProgress): void => (next === progress ? undefined : keep(next));
  const infer = (next: LessonProgress) =>
    scene === 'set' && !options.keepsValues ? withClusterValues(options.lesson, next, view) : next;
  const exitCodes = store.add(trackExitCodes(options, state, (next) => store.isDisposed || change(next), evaluateSoon));

  function evaluateSoon(): void {
    scheduled ??= options.clock.schedule(0, () => {
      scheduled = undefined;
      evaluate();
    });
  }

  /** rereadStep: the id of the step whose keeps have just been read from the API server. */
  function evaluate(rereadStep?: string, served: readonly (() => void)[] = []): void {
    const { step, scene: shown } = state();
    if (store.isDisposed || progress.doneSteps.includes(step.id)) return release(waiters, [...waiters]);
    if (shown === 'restarted') return;
    const checks = allChecksOf(step);
    if (scene !== 'set' && checks.length + step.objects.length > 0) return;
    if ((needsInquiry(checks) || newCommands !== undefined) && !poller.poll()) return;
    if (scene === 'set' && shown === 'setting') return change(resumption.tryFinish(lesson, step, view, progress));
    const known = progress.baseline?.stepId === step.id ? progress.baseline.value : undefined;
    if (known === undefined && !poller.inquiry.hasLogs(checks, view)) return;
    const inferred = infer(progress); // first, so that the step does not end with an earlier try's value
    if (inferred !== progress) return keep(inferred);
    const outcome = advance(step, view, progress, known);
    const isDone = outcome.progress.doneSteps.includes(step.id);
    const waiting = [...waiters];
    const stale = lesson.controlPlanes !== undefined ? [] : waiting.length > 0 ? checks : step.keeps;
    if (rereadStep !== step.id && (waiting.length > 0 || (isDone && rereadsKeeps(lesson, step))))
      return void watched.withLatest(stale, options.client, () => evaluate(step.id, waiting));
    release(waiters, served);
    results = withEmptyBoxes(options.lesson, progress, outcome.results);
    if (isDone) void noteCommands(); // the one that has solved it
    const next = infer(outcome.progress);
    if (next === progress) changed.fire(state());
    else keep(next);
  }

  async function noteCommands(typed: readonly string[] = []): Promise<void> {
    const added = newCommands === undefined ? [] : [...(await newCommands()), ...typed];
    if (added.length > 0 && scene === 'set') keep({ ...progress, commands: withCommands(progress.commands, added) });
  }

  /** Keeps new progress, and looks at the step again. */
  function keep(next: LessonProgress): void {
    if (next.values !== progress.values) poller.reset(); // logs were searched for the old value
    progress = next;
    lesson = personalLesson(options.lesson, progress);
    changed.fire(state());
    evaluateSoon();
  }

  /** Forgets what was asked for the step before. */
  function beginStep(next: LessonProgress): void {
    poller.reset();
    results = new Map();
    keep(next);
  }

  /** Never rejects: an error becomes the state of the scene. */
  async function setScene(before?: () => Promise<void>): Promise<void> {
    const turn = ++sceneTurn;
    scene = 'setting';
    changed.fire(state());
    try {
      await before?.();
      const sceneId = await options.scene.set();
      const isDown = lesson.nodes !== undefined && (await isApiDown(options.client));
      if (store.isDisposed) return;
      await watched.follow(lesson, (kind) => options.scene.informerOf(kind), evaluateSoon, isDown);
      const labStartTime = await resumption.begin(lesson, progress, isDown);
      if (turn !== sceneTurn) return;
      newCommands = isBrokenCluster(lesson) ? followCommands(options.client) : undefined;
      ({ scene, progress, reopenedStep } = enterScene(lesson, progress, sceneId, labStartTime));
    } catch (error) {
      if (turn !== sceneTurn) return;
      scene = error instanceof Error ? error : new Error(String(error));
    }
    beginStep(progress);
  }

  if (needsScene(lesson, progress)) void setScene();
  return {
    get state() {
      return state();
    },
    onChange: changed.event,
    ...inputMethods(state, (next) => change(infer(next))),
    commandStarted(command) {
      exitCodes.start(command);
      if (!isFinished(lesson, progress)) void noteCommands(untracedCommandsOf(command));
      if (!options.keepsValues) change(withTypedValues(options.lesson, progress, results, command));
    },
    commandEnded: exitCodes.end,
    async evaluated() {
      // The first evaluation tells which pages and commands are due.
      const evaluation = () => new Promise<void>((resolve) => waiters.add(resolve) && evaluateSoon());
      await evaluation();
      await poller.refresh();
      await evaluation();
    },
    resume() {
      resumption.isAccepted = true;
      keep(progress);
    },
    next() {
      const following = followingStepId(state());
      if (following !== undefined) this.open(following);
    },
    open(stepId) {
      if (mayOpen(lesson, stepId, progress)) beginStep({ ...progress, shownStep: stepId });
      if ((sceneTurn === 0 || progress.isCleanedUp) && needsScene(lesson, progress)) void setScene();
    },
    async cleanUp() {
      await options.scene.clear();
      keep({ ...progress, isCleanedUp: true });
    },
    reset: () =>
      setScene(async () => {
        await options.scene.clear();
        beginStep({ ...noProgress, note: progress.note });
      }),
    dispose() {
      scheduled?.dispose();
      poller.dispose();
      store.dispose();
    },
  };
}

function release(waiters: Set<() => void>, served: readonly (() => void)[]): void {
  for (const resolve of served) if (waiters.delete(resolve)) resolve();
}

/**
 * Each kind has its own watch, so the effect of a forbidden change can arrive before the change. A lesson that sets the
 * number of control planes may have no quorum, and a list would then hang.
 */
const rereadsKeeps = ({ controlPlanes }: Lesson, { keeps }: LessonStep): boolean =>
  keeps.length > 0 && controlPlanes === undefined;

/** The part of a session's view that does not depend on its progress. */
const viewOfSources = (
  { scene, reach }: LessonSessionOptions,
  watched: WatchedObjects,
  poller: Poller,
): Omit<ClusterView, 'awaitsExitCode' | 'written'> => ({
  project: scene.project,
  fileText: (path) => reach.readFile?.(path),
  list: (kind, namespace) => watched.list(kind, namespace),
  lacksObjects: (check) => watched.lacks(check),
  ...latestAnswers(poller),
});

/** A poller replaces its inquiry at each step. */
const latestAnswers = (poller: Poller): Answers => ({
  logLines: (uid) => poller.inquiry.logLines(uid),
  isLogUnreadable: (uid) => poller.inquiry.isLogUnreadable(uid),
  requests: (checkId) => poller.inquiry.requests(checkId),
  answer: (checkId) => poller.inquiry.answer(checkId),
});

/** The methods of a session that only note what the learner chooses and writes. */
function inputMethods(
  state: () => LessonState,
  change: (progress: LessonProgress) => void,
): Pick<LessonSession, 'choose' | 'write' | 'compare' | 'revealHint' | 'writeNote'> {
  return {
    choose: (questionId, optionId) => change(withChoice(state().progress, state().step, questionId, optionId)),
    write: (part, text) => change(withText(state().progress, state().step, part, text)),
    compare: () => change(withCompared(state().progress, state().step)),
    revealHint: () => change(withNextHint(state().progress, state().step)),
    writeNote: (note) => change({ ...state().progress, note }),
  };
}

function withResumption(parts: Omit<LessonState, 'step'>, resumption: Resumption): LessonState {
  const step = shownStepOf(parts.lesson, parts.progress);
  return { ...parts, step, scene: parts.scene === 'set' ? resumption.sceneOf(step, parts.progress) : parts.scene };
}

/** Evaluates a step. Returns the same progress if nothing is new. known: the step's baseline, if it has one yet. */
function advance(
  step: LessonStep,
  view: ClusterView,
  before: LessonProgress,
  known: Baseline | undefined,
): Pick<LessonState, 'progress' | 'results'> {
  const baseline = known ?? takeBaseline(step, view);
  const results = evaluateStep(step, view, baseline);
  const renewed = renewBaseline(step, view, baseline, results);
  const passed = [...results].flatMap(([id, result]) => (result.passed ? id : []));
  const value = passed.join() === renewed.passed?.join() ? renewed : { ...renewed, passed };
  let progress = withFound(before, step, view, baseline);
  if (value !== known) progress = { ...progress, baseline: { stepId: step.id, value } };
  if (!isStepDone(step, progress, results)) return { progress, results };
  const doneSteps = [...progress.doneSteps, step.id];
  return { progress: { ...progress, shownStep: step.id, doneSteps, baseline: undefined }, results: new Map() };
}

/** Connects a tracker of exit codes to a session. */
function trackExitCodes(
  { client, clock: { schedule } }: LessonSessionOptions,
  state: () => LessonState,
  change: (progress: LessonProgress) => void,
  onSettled: () => void,
): ExitCodeTracker {
  return createExitCodeTracker({
    checks: () => (state().lesson.needsSuccess ? openChecks(state()).filter(needsSuccess) : []),
    listRequests: async (check) => (await listRequests(client, check)).map(requestKey),
    discount: (check, keys) => change(withoutRequests(state(), check, keys)),
    onSettled,
    schedule,
  });
}

/** Only a page or a command costs the learner's app something. All else is always asked, because baselines need it. */
function checksToAsk({ step, results }: LessonState): readonly LessonCheck[] {
  return allChecksOf(step).filter((check) => (check.kind !== 'http' && check.kind !== 'exec') || isDue(check, results));
}

/** The checks of the shown step that have not passed. */
function openChecks({ step, progress, results }: LessonState): readonly LessonCheck[] {
  return progress.doneSteps.includes(step.id) ? [] : step.checks.filter(({ id }) => results.get(id)?.passed !== true);
}

/** The progress in which a check does not count some requests. The same progress if its step is no longer open. */
function withoutRequests({ step, progress }: LessonState, check: LessonCheck, keys: readonly string[]): LessonProgress {
  const { baseline } = progress;
  if (baseline?.stepId !== step.id || !step.checks.some(({ id }) => id === check.id)) return progress;
  return { ...progress, baseline: { ...baseline, value: withFailedRequests(baseline.value, check.id, keys) } };
}

/** Looking back at a finished lesson creates nothing in the cluster. */
function needsScene(lesson: Lesson, progress: LessonProgress): boolean {
  return !isFinished(lesson, progress) || !progress.doneSteps.includes(shownStepOf(lesson, progress).id);
}

/** What becomes of the progress when the scene with this id is set. */
function enterScene(
  lesson: Lesson,
  progress: LessonProgress,
  sceneId: string,
  labStartTime: string | undefined,
): Pick<LessonState, 'scene' | 'progress' | 'reopenedStep'> {
  const isOther = (progress.sceneId ?? sceneId) !== sceneId;
  if (isOther && isHalfBuilt(lesson, progress, 0)) return { scene: 'lost', progress };
  if (isOther || (progress.isCleanedUp && isFinished(lesson, progress))) {
    const reopened = withNewStepsReopened(lesson, progress);
    return {
      scene: 'set',
      progress: { ...reopened, isCleanedUp: false, sceneId, labStartTime, baseline: undefined },
      reopenedStep: reopened === progress ? undefined : reopened.shownStep,
    };
  }
  if (progress.sceneId === sceneId && progress.labStartTime !== undefined) return { scene: 'set', progress };
  return { scene: 'set', progress: { ...progress, sceneId, labStartTime } };
}

/** Keeps the live objects that the texts name from this step on. */
function withFound(progress: LessonProgress, step: LessonStep, view: ClusterView, { seen }: Baseline): LessonProgress {
  if (step.objects.length === 0) return progress;
  const found: Record<string, FoundObject> = { ...progress.found };
  for (const wanted of step.objects) {
    const object = findObject(wanted, view, seen[objectKey(wanted)] ?? [], found[wanted.id]);
    if (object !== undefined) found[wanted.id] = object;
  }
  return JSON.stringify(found) === JSON.stringify(progress.found) ? progress : { ...progress, found };
}

/** The step to which *Next* leads. Undefined while the shown one is not done, and after the last one. */
function followingStepId({ lesson, progress, step }: LessonState): string | undefined {
  if (!progress.doneSteps.includes(step.id)) return undefined;
  const [newStep] = newStepsOf(lesson, progress);
  if (step.added > 0 && newStep !== undefined) return newStep.id;
  // An earlier step is open if the lesson has got another order since the progress was kept.
  const at = lesson.steps.indexOf(step);
  return lesson.steps.find(({ id }, index) => index > at || !progress.doneSteps.includes(id))?.id;
}
