import type { Disposable } from '../../../base/index.ts';
import { checkKindOf, type LessonCheck } from '../check-table.ts';
import { listRequests } from '../checks/request.ts';
import type { ClusterView } from '../checks/shared/cluster-view.ts';
import { evaluateStep, isDue, renewBaseline, takeBaseline } from '../evaluate-step.ts';
import { createExitCodeTracker, type ExitCodeTracker, needsSuccess } from './exit-codes.ts';
import { findObject, followsLatest, type FoundObject, objectKey } from '../found-object.ts';
import { currentPortOf, mappingsOfObjects } from '../host-ports.ts';
import { withClusterValues, withEmptyBoxes } from './infer-values.ts';
import type { Baseline } from '../lesson-check.ts';
import { allChecksOf, hostPortsOf, isBrokenCluster, type LessonObject, type LessonStep } from '../lesson.ts';
import { followCommands, requestKey, withCommands } from '../own-commands.ts';
import { createInquiry, needsInquiry } from './poll-checks.ts';
import { Poller } from './poller.ts';
import { withObservations } from '../progress/observations.ts';
import type { LessonProgress } from '../progress/progress.ts';
import type { LessonSessionOptions } from './session-options.ts';
import { baselineOf, isResuming, isShownStepDone, type SessionState, type SessionStore } from './session-state.ts';
import { isStepDone, keyOf } from '../progress/step-goals.ts';
import { WatchedObjects } from './watched-objects.ts';
import { DamageWatcher } from './damage-watcher.ts';

type Waiter = () => void;

/** Watches and polls the cluster for the shown step of a session, and dispatches the results of its checks. */
export class StepEvaluator implements Disposable {
  readonly view: ClusterView;
  readonly poller: Poller;
  readonly exitCodes: ExitCodeTracker;
  private readonly options: LessonSessionOptions;
  private readonly store: SessionStore;
  private readonly followPorts: () => void;
  private readonly watched = new WatchedObjects();
  private readonly damage: DamageWatcher;
  private readonly waiters = new Set<Waiter>();
  /** Only in a broken cluster: reads the learner's new commands from the traces. */
  private readCommands: (() => Promise<readonly string[]>) | undefined;
  private scheduled: Disposable | undefined;
  private isDisposed = false;

  constructor(options: LessonSessionOptions, store: SessionStore, followPorts: () => void) {
    const { client, reach, clock, lesson } = options;
    this.options = options;
    this.store = store;
    this.followPorts = followPorts;
    this.damage = new DamageWatcher(options, store);
    this.exitCodes = createExitCodeTracker({
      checks: () => (lesson.needsSuccess ? openChecks(store.state()).filter(needsSuccess) : []),
      listRequests: async (check) => (await listRequests(client, check)).map(requestKey),
      discount: (check, requestKeys) => store.dispatch({ type: 'commandFailed', check, requestKeys }),
    });
    this.poller = new Poller({
      create: () => createInquiry(client, reach),
      ask: (inquiry) =>
        Promise.all([
          this.exitCodes.review(inquiry.requests),
          inquiry.ask(checksToAsk(store.state()), this.view),
          this.noteCommands(),
        ]),
      onDue: () => this.evaluateSoon(),
      schedule: clock.schedule,
    });
    this.view = this.createView();
  }

  /** Starts to watch a scene that is set. */
  async follow(isApiDown: boolean): Promise<void> {
    const { scene, client } = this.options;
    const { lesson } = this.store.state();
    this.damage.follow(() => this.evaluateSoon());
    await this.watched.follow(
      lesson,
      (kind) => scene.informerOf(kind),
      () => this.evaluateSoon(),
      isApiDown,
    );
    this.readCommands = isBrokenCluster(lesson) ? followCommands(client) : undefined;
  }

  evaluateSoon(): void {
    this.scheduled ??= this.options.clock.schedule(0, () => {
      this.scheduled = undefined;
      this.evaluate();
    });
  }

  /** See LessonSession. */
  async evaluated(): Promise<void> {
    await this.nextEvaluation(); // it tells which pages and commands are due
    await this.poller.refresh();
    await this.nextEvaluation();
  }

  /** Adds the learner's values that the cluster's objects show. */
  withInferredValues(progress: LessonProgress): LessonProgress {
    const { lesson, keepsValues } = this.options;
    return this.store.state().scene === 'set' && !keepsValues
      ? withClusterValues(lesson, progress, this.view)
      : progress;
  }

  /** Saves the learner's commands in a broken cluster. typed: those that leave no trace. */
  async noteCommands(typed: readonly string[] = []): Promise<void> {
    const added = this.readCommands === undefined ? [] : [...(await this.readCommands()), ...typed];
    const { scene, progress } = this.store.state();
    if (added.length === 0 || scene !== 'set') return;
    const commands = withCommands(progress.commands, added);
    this.store.dispatch({ type: 'progressChanged', progress: { ...progress, commands } });
  }

  dispose(): void {
    this.isDisposed = true;
    this.poller.dispose();
    this.watched.dispose();
    this.damage.dispose();
    this.release(this.waiters);
  }

  /** reread: the objects of this step have just been listed at the API server, after these waiters came. */
  private evaluate(reread?: { readonly stepId: string; readonly waiters: readonly Waiter[] }): void {
    if (!this.isDisposed) {
      this.followPorts();
      this.damage.review();
    }
    const state = this.store.state();
    const { step, progress } = state;
    if (!this.isDisposed && isShownStepDone(state)) this.followPackets(state);
    if (this.isDisposed || isShownStepDone(state)) return this.release(this.waiters);
    if (!this.pollInputs(state)) return;

    const inferred = this.withInferredValues(progress); // first, so that the step does not end with an earlier try's value
    if (inferred !== progress) return this.store.dispatch({ type: 'progressChanged', progress: inferred });

    const outcome = advance(step, this.view, progress, baselineOf(state));
    const isDone = outcome.progress.doneSteps.includes(step.id);
    // Each kind has its own watch, so the effect of a forbidden change can arrive before the change.
    const keepsNewTicks = outcome.progress.baseline?.value.observed !== baselineOf(state)?.observed;
    const needsLatest = ((isDone || keepsNewTicks) && step.invariants.length > 0) || this.waiters.size > 0;
    if (needsLatest && reread?.stepId !== step.id) return this.evaluateLatest(state);

    if (isDone) void this.noteCommands(); // the one that has solved it
    const results = withEmptyBoxes(this.options.lesson, progress, outcome.results);
    this.store.dispatch({ type: 'evaluated', results, progress: this.withInferredValues(outcome.progress) });
    this.release(reread?.waiters ?? []);
  }

  /** The first request may finish a step that asks for several. */
  private followPackets({ step, scene, progress }: SessionState): void {
    if (scene !== 'set') return;
    const followed = withFound(progress, step.objects.filter(followsLatest), this.view, {});
    if (followed !== progress) this.store.dispatch({ type: 'progressChanged', progress: followed });
  }

  /** Begins a poll if one is due. True if the step's checks have all that they need. */
  private pollInputs(state: SessionState): boolean {
    const checks = allChecksOf(state.step);
    const lacksScene = state.scene !== 'set' && checks.length + state.step.objects.length > 0;
    if (lacksScene || isResuming(state)) return false;
    if ((needsInquiry(checks) || this.readCommands !== undefined) && !this.poller.poll()) return false;
    return baselineOf(state) !== undefined || this.poller.inquiry.hasLogs(checks, this.view);
  }

  private evaluateLatest({ lesson, step }: SessionState): void {
    const reread = { stepId: step.id, waiters: [...this.waiters] };
    // Such a lesson may have no quorum, and a list would then hang.
    if (lesson.controlPlanes !== undefined) return this.evaluate(reread);
    const checks = this.waiters.size > 0 ? allChecksOf(step) : step.invariants;
    void this.watched.withLatest(checks, this.options.client, () => this.evaluate(reread));
  }

  private nextEvaluation(): Promise<void> {
    this.evaluateSoon();
    return new Promise((resolve) => this.waiters.add(resolve));
  }

  private release(waiters: Iterable<Waiter>): void {
    for (const resolve of waiters) if (this.waiters.delete(resolve)) resolve();
  }

  /** See ClusterView. */
  private isOwnPort(port: number): boolean | undefined {
    const { lesson, progress } = this.store.state();
    const { owner } = hostPortsOf(lesson).find((one) => currentPortOf(one, progress.values) === port) ?? {};
    const mappings = owner && mappingsOfObjects(owner, this.view.list(owner, lesson.namespace));
    return mappings?.some(({ hostPort, isWaiting }) => hostPort === port && !isWaiting);
  }

  private createView(): ClusterView {
    const { options, store, watched, poller } = this;
    return {
      project: options.scene.project,
      fileText: (path) => options.reach.readFile?.(path),
      list: (kind, namespace) => watched.list(kind, namespace),
      refOf: (kind) => watched.refOf(kind),
      lacksObjects: (kind) => watched.lacks(kind),
      isOwnPort: (port) => this.isOwnPort(port),
      needsSuccess: options.lesson.needsSuccess,
      awaitedCommand: this.exitCodes.awaitedCommand,
      written: (checkId) => store.state().progress.texts[keyOf(store.state().step, checkId)],
      // The poller replaces its inquiry at each step.
      logLines: (uid) => poller.inquiry.logLines(uid),
      isLogUnreadable: (uid) => poller.inquiry.isLogUnreadable(uid),
      requests: (checkId) => poller.inquiry.requests(checkId),
      answer: (checkId) => poller.inquiry.answer(checkId),
    };
  }
}

/** Evaluates a step. Returns the same progress if nothing is new. known: the step's baseline, if it has one yet. */
function advance(
  step: LessonStep,
  view: ClusterView,
  before: LessonProgress,
  known: Baseline | undefined,
): Pick<SessionState, 'progress' | 'results'> {
  const baseline = known ?? takeBaseline(step, view);
  const isSolved = before.solvedStep === step.id;
  const results = isSolved ? resultsOfSolved(step) : evaluateStep(step, view, baseline);
  const renewed = withObservations(renewBaseline(step, view, baseline, results), step, before, results);
  const passed = [...results].flatMap(([id, result]) => (result.passed ? id : []));
  const value = passed.join() === renewed.passed?.join() ? renewed : { ...renewed, passed };
  let progress = withFound(before, step.objects, view, baseline.seen);
  if (value !== known) progress = { ...progress, baseline: { stepId: step.id, value } };
  if (!isStepDone(step, progress, results)) return { progress, results };
  const doneSteps = [...progress.doneSteps, step.id];
  // A learner may look at a new reading while the step after it is half done.
  const kept = step.type === 'read' ? before.baseline : undefined;
  const playedSteps = progress.playedSteps.filter((id) => isSolved || id !== step.id);
  return { progress: { ...progress, shownStep: step.id, doneSteps, playedSteps, baseline: kept }, results: new Map() };
}

/** The player's session has seen these checks pass. Their evidence, such as a port-forward, may have ended with it. */
const resultsOfSolved = ({ checks, invariants }: LessonStep): SessionState['results'] =>
  new Map([...checks, ...invariants].map(({ id }) => [id, { passed: true }]));

/** Only a page or a command costs the learner's app something. All else is always asked, because baselines need it. */
function checksToAsk({ step, results }: SessionState): readonly LessonCheck[] {
  return allChecksOf(step).filter((check) => !checkKindOf(check).reachesApp || isDue(check, results));
}

/** The checks of the shown step that have not passed. */
function openChecks({ step, progress, results }: SessionState): readonly LessonCheck[] {
  return progress.doneSteps.includes(step.id) ? [] : step.checks.filter(({ id }) => results.get(id)?.passed !== true);
}

/** Saves the live objects that the texts name from this step on. */
function withFound(
  progress: LessonProgress,
  objects: readonly LessonObject[],
  view: ClusterView,
  seen: Baseline['seen'],
): LessonProgress {
  if (objects.length === 0) return progress;
  const found: Record<string, FoundObject> = { ...progress.found };
  for (const wanted of objects) {
    const object = findObject(wanted, view, seen[objectKey(wanted)] ?? [], found[wanted.id]);
    if (object !== undefined) found[wanted.id] = object;
  }
  return JSON.stringify(found) === JSON.stringify(progress.found) ? progress : { ...progress, found };
}
