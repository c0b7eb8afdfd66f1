import { type Disposable, type Message, message } from '../../../base/index.ts';
import { withPlainToolName } from '../../../formats/index.ts';
import { controlPlaneName, resourceRefs } from '../../../kubernetes/api/index.ts';
import { pollUntil } from '../../../platform/index.ts';
import { checkKindOf, type LessonCheck } from '../check-table.ts';
import type { ClusterView } from '../checks/shared/cluster-view.ts';
import { evaluateStep, takeBaseline } from '../evaluate-step.ts';
import { findObject } from '../found-object.ts';
import type { Baseline } from '../lesson-check.ts';
import { allChecksOf, type Lesson, type LessonStep } from '../lesson.ts';
import type { LessonProgress } from '../progress/progress.ts';
import { commandsAfterRestart } from './restart-commands.ts';
import { findPodComingBack } from './returning-pods.ts';
import type { LessonSessionOptions } from './session-options.ts';
import {
  baselineOf,
  hasRestarted,
  isResuming,
  type SessionState,
  type SessionStore,
  shownSceneOf,
} from './session-state.ts';
import type { StepEvaluator } from './step-evaluator.ts';

const pollMs = 300;
/** After this time the learner may skip a wait, because they may have broken something on purpose. */
const skipAfterMs = 15_000;

/**
 * Takes a lesson over a restart of the lab. It waits for the pods, for the step's `afterRestart` commands and their
 * effect, and until the checks have their earlier results. Then it renews the baseline. No wait has a deadline, so it
 * waits only for what the restart has changed, and never for what the learner may have.
 */
export class Resumption implements Disposable {
  private readonly options: LessonSessionOptions;
  private readonly store: SessionStore;
  private readonly evaluator: StepEvaluator;
  private readonly endedCommands = new Set<string>();
  private resuming = new AbortController();
  private isWaitSkipped = false;
  /** The shown step's latest baseline from before the learner has typed. What they do during a wait is new. */
  private beforeTyping: Baseline | undefined;
  private hasTyped = false;

  constructor(options: LessonSessionOptions, store: SessionStore, evaluator: StepEvaluator) {
    this.options = options;
    this.store = store;
    this.evaluator = evaluator;
  }

  /** Resolves with the time of the lab's start. After a restart, it first waits for the pods. */
  async waitForLab(isApiDown: boolean, signal: AbortSignal): Promise<string | undefined> {
    const { client } = this.options;
    const { metadata, status } = await client.resource(resourceRefs.ControlPlane).get({ name: controlPlaneName });
    const startTime = metadata.creationTimestamp;
    if (!hasRestarted(this.store.state().progress, startTime) || !status.hasQuorum || isApiDown) return startTime;
    await this.waitFor(signal, async () => {
      await this.lookAtStep();
      const pod = await findPodComingBack(client, this.options.lesson.namespace, startTime ?? '');
      return pod && message('Waiting until the pod {0} is ready …', pod.metadata.name);
    });
    return startTime;
  }

  /** Begins anew with the shown step, if it needs that and does not wait for the learner. */
  followStep(): void {
    this.resuming.abort();
    const state = this.store.state();
    if (!isResuming(state)) this.endedCommands.clear();
    if (!isResuming(state) || shownSceneOf(state) === 'restarted') return;
    this.resuming = new AbortController();
    const { signal } = this.resuming;
    this.resumeStep(signal).catch(
      (error: Error) => signal.aborted || this.store.dispatch({ type: 'sceneFailed', error }),
    );
  }

  /** Call it when another step opens, or the scene is set anew. */
  forgetTyping(): void {
    this.beforeTyping = undefined;
    this.hasTyped = false;
  }

  commandStarted(command: string): void {
    const state = this.store.state();
    if (!isForRestart(state.step, command)) this.hasTyped ||= this.beforeTyping !== undefined;
    else if (shownSceneOf(state) === 'restarted') this.store.dispatch({ type: 'commandsAccepted' });
  }

  commandEnded(command: string): void {
    if (isResuming(this.store.state())) this.endedCommands.add(plainLine(command));
  }

  skipWait(): void {
    this.isWaitSkipped = this.store.state().wait?.canSkip === true;
  }

  dispose(): void {
    this.resuming.abort();
  }

  private async resumeStep(signal: AbortSignal): Promise<void> {
    const { view } = this.evaluator;
    const { lesson, step, labStartTime } = this.store.state();
    const rebased = (): Baseline => rebase(step, view, baselineOf(this.store.state()), this.beforeTyping);
    let passedByRestart: readonly LessonCheck[] = [];
    if (step.afterRestart.length > 0) {
      await this.evaluator.poller.refresh();
      passedByRestart = findNewlyPassed(step.checks, evaluateStep(step, view, rebased()), rebased());
      await this.waitForCommands(signal);
      await this.waitForScrapes(step, signal);
    }
    await this.waitFor(signal, async () => {
      await this.lookAtStep();
      const state = this.store.state();
      const baseline = rebased();
      const results = evaluateStep(step, view, baseline);
      // The commands take back what the restart has passed, whatever else the learner has typed.
      const toTakeBack = commandsAfterRestart(state).length > 0 ? [...passedByRestart, ...step.mistakes] : [];
      const isSettled = hasWorkedOnStep(state)
        ? findNewlyPassed(toTakeBack, results, baseline).length === 0
        : isAsBefore(step, results, baseline);
      return isSettled ? undefined : message('Waiting until this step’s checks give the same results as before …');
    });
    const { progress } = this.store.state();
    const renewed = {
      labStartTime,
      found: refreshFound(lesson, view, progress),
      baseline: { stepId: step.id, value: rebased() },
    };
    this.store.dispatch({ type: 'progressChanged', progress: { ...progress, ...renewed } });
    this.store.dispatch({ type: 'waitChanged', wait: undefined });
  }

  private async lookAtStep(): Promise<void> {
    const { view, poller } = this.evaluator;
    await poller.refresh();
    if (!this.hasTyped) this.beforeTyping = takeBaseline(this.store.state().step, view);
  }

  private waitForCommands(signal: AbortSignal): Promise<void> {
    return this.waitFor(signal, async () => {
      const open = commandsAfterRestart(this.store.state()).find(
        ({ run, keepsRunning }) => !keepsRunning && !this.endedCommands.has(plainLine(run)),
      );
      return open && message('Waiting for the result of: {0}', open.run);
    });
  }

  /** Until each target is scraped again, a query may mix samples from before and after the commands. */
  private async waitForScrapes(step: LessonStep, signal: AbortSignal): Promise<void> {
    const { clock, reach } = this.options;
    const startMs = clock.elapsedMs();
    for (const namespace of new Set(
      allChecksOf(step).flatMap((check) => (check.kind === 'promql' ? check.namespace : [])),
    ))
      await this.waitFor(signal, async () => {
        const query = `time() - min(timestamp(up)) < ${Math.floor(clock.elapsedMs() - startMs) / 1000}`;
        const count = await reach.countSeries(namespace, query).catch(() => 0);
        return count > 0 ? undefined : message('Waiting for the next scrape of Prometheus …');
      });
  }

  /** Polls, and shows what is missing, until nothing is or the learner skips it. Rejects once the signal has aborted. */
  private async waitFor(signal: AbortSignal, findMissing: () => Promise<Message | undefined>): Promise<void> {
    const { clock } = this.options;
    const startMs = clock.elapsedMs();
    this.isWaitSkipped = false;
    const isComplete = async (): Promise<boolean> => {
      const what = this.isWaitSkipped ? undefined : await findMissing();
      signal.throwIfAborted();
      if (what === undefined) return true;
      this.store.dispatch({ type: 'waitChanged', wait: { what, canSkip: clock.elapsedMs() - startMs >= skipAfterMs } });
      return false;
    };
    await pollUntil(clock, isComplete, { periodMs: pollMs, signal });
  }
}

const plainLine = (line: string): string => withPlainToolName(line.trim());

const isForRestart = ({ afterRestart }: LessonStep, line: string): boolean =>
  afterRestart.some(({ run }) => plainLine(run) === plainLine(line));

/** The learner's work goes on taking effect after a restart, so the checks may rightly have other results than before. */
function hasWorkedOnStep({ step, progress: { terminalLines = [] } }: SessionState): boolean {
  return terminalLines.some(({ line }) => !isForRestart(step, line));
}

/** Volatile checks count from now on, or from `early` if no restart can pass them. Those that had passed stay passed. */
function rebase(step: LessonStep, view: ClusterView, old: Baseline | undefined, early: Baseline | undefined): Baseline {
  const fresh = takeBaseline(step, view);
  const ofLearner = step.checks.flatMap((check) => (checkKindOf(check).onRestart === 'reset' ? check.id : []));
  const seenEarly = Object.entries(early?.seen ?? {}).filter(([id]) => ofLearner.includes(id));
  const volatile = allChecksOf(step).flatMap((check) => (checkKindOf(check).onRestart ? check.id : []));
  // In a step that has not begun, an invariant with `after` is not due yet.
  const passed = old?.passed ?? step.invariants.flatMap(({ id, after }) => (after === undefined ? id : []));
  const awaited = step.checks.flatMap((check) => (isAwaited(check, passed) ? check.id : []));
  const lasting = Object.entries(old?.seen ?? {}).filter(([id]) => !volatile.includes(id) || awaited.includes(id));
  return {
    seen: { ...fresh.seen, ...Object.fromEntries([...seenEarly, ...lasting]) },
    logLines: fresh.logLines,
    passed,
    observed: old?.observed,
    carriedOver: step.checks.flatMap(({ id }) => (volatile.includes(id) && passed.includes(id) ? id : [])),
  };
}

/** The learner has done what comes before this check, so the restart may pass it. A step may ask for that restart. */
const isAwaited = (check: LessonCheck, passed: readonly string[] = []): boolean =>
  checkKindOf(check).onRestart === 'resetUnlessAwaited' && check.after !== undefined && passed.includes(check.after);

/** False while the restart itself passes a check, makes a mistake or breaks an invariant. */
function isAsBefore(step: LessonStep, results: SessionState['results'], baseline: Baseline): boolean {
  const held = step.invariants.filter(({ id }) => baseline.passed?.includes(id));
  return (
    findNewlyPassed([...step.checks, ...step.mistakes], results, baseline).length === 0 &&
    held.every(({ id }) => results.get(id)?.passed)
  );
}

/** The checks that pass now, did not before the restart, and don't ask for it. */
function findNewlyPassed(
  checks: readonly LessonCheck[],
  results: SessionState['results'],
  { passed }: Baseline,
): readonly LessonCheck[] {
  return checks.filter(
    (check) => results.get(check.id)?.passed && !passed?.includes(check.id) && !isAwaited(check, passed),
  );
}

/** Reads the values of the objects that texts and commands name again. A pod may have another address now. */
function refreshFound({ steps }: Lesson, view: ClusterView, { found }: LessonProgress): LessonProgress['found'] {
  const fresh = { ...found };
  for (const wanted of steps.flatMap(({ objects }) => objects).filter(({ isSnapshot }) => !isSnapshot)) {
    const known = found[wanted.id];
    const now = findObject(wanted, view, [], known);
    if (known !== undefined && now?.uid === known.uid)
      fresh[wanted.id] = { ...known, values: { ...known.values, ...now.values } };
  }
  return fresh;
}
