import type { Disposable } from '../../base/index.ts';
import { controlPlaneName, type Pod, resourceRefs } from '../../kubernetes/api/index.ts';
import type { Client } from '../../kubernetes/client/index.ts';
import type { ClusterView } from './cluster-view.ts';
import { evaluateStep, takeBaseline } from './evaluate-step.ts';
import { findObject } from './found-object.ts';
import type { Baseline, LessonCheck } from './lesson-check.ts';
import { allChecksOf, type Lesson, type LessonStep } from './lesson.ts';
import type { LessonProgress } from './progress.ts';

const pollMs = 200;
/** Each wait ends after so many polls, because the lesson or the learner may have broken something on purpose. */
const pollsMax = 75;
/** The effect of `afterRestart` shows only at the next probe or scrape. So the results must hold for so many polls. */
const steadyPollsMin = 35;
/** A restart erases the evidence for these checks, or makes evidence that is not the learner's. */
const volatileKinds: readonly LessonCheck['kind'][] = [
  'logs',
  'request',
  'packet',
  'restarts',
  'event',
  'order',
  'answer',
];

type Schedule = (delayMs: number, run: () => void) => Disposable;

/**
 * Takes a lesson over a restart of the lab. It waits for the pods, offers the step's `afterRestart` commands, waits
 * until the checks have their earlier results, and renews the baseline.
 */
export class Resumption implements Disposable {
  /** True once the learner has started the step's `afterRestart` commands. */
  isAccepted = false;
  private readonly client: Client;
  private readonly schedule: Schedule;
  private readonly onPoll: () => void;
  private labStartTime: string | undefined;
  private polls = 0;
  private steadySincePoll = 0;
  private timer: Disposable | undefined;
  private isDisposed = false;

  /** onPoll: time to call `tryFinish` again. */
  constructor(client: Client, schedule: Schedule, onPoll: () => void) {
    this.client = client;
    this.schedule = schedule;
    this.onPoll = onPoll;
  }

  /** Resolves with the time of the lab's start. After a restart, it first waits for the pods. */
  async begin({ namespace }: Lesson, progress: LessonProgress, isApiDown: boolean): Promise<string | undefined> {
    const { metadata, status } = await this.client.resource(resourceRefs.ControlPlane).get({ name: controlPlaneName });
    this.labStartTime = metadata.creationTimestamp;
    if (!this.isPending(progress) || !status.hasQuorum || isApiDown) return this.labStartTime;
    for (let polls = 0; polls < pollsMax && !this.isDisposed; polls++) {
      const { items } = await this.client.resource(resourceRefs.Pod).list({ namespace });
      if (!items.some((pod) => isComingBack(pod, this.labStartTime ?? ''))) break;
      await new Promise<void>((resolve) => this.schedule(pollMs, resolve));
    }
    return this.labStartTime;
  }

  /** `restarted`: the step waits for the learner. `setting`: it waits for the cluster. */
  sceneOf(step: LessonStep, progress: LessonProgress): 'restarted' | 'setting' | 'set' {
    if (!this.isPending(progress) || progress.doneSteps.includes(step.id)) return 'set';
    return step.afterRestart.length > 0 && !this.isAccepted ? 'restarted' : 'setting';
  }

  /** The progress with which the step goes on. The same progress while the cluster is not yet as it was. */
  tryFinish(lesson: Lesson, step: LessonStep, view: ClusterView, progress: LessonProgress): LessonProgress {
    const value = rebase(step, view, progress.baseline?.stepId === step.id ? progress.baseline.value : undefined);
    if (!isAsBefore(step, view, value)) this.steadySincePoll = Math.min(this.polls + 1, pollsMax);
    if (this.polls >= this.steadySincePoll + (step.afterRestart.length > 0 ? steadyPollsMin : 0)) {
      const found = refreshFound(lesson, view, progress);
      return { ...progress, found, labStartTime: this.labStartTime, baseline: { stepId: step.id, value } };
    }
    this.timer ??= this.schedule(pollMs, () => {
      this.timer = undefined;
      this.polls++;
      this.onPoll();
    });
    return progress;
  }

  dispose(): void {
    this.isDisposed = true;
    this.timer?.dispose();
  }

  private isPending({ labStartTime }: LessonProgress): boolean {
    return labStartTime !== undefined && this.labStartTime !== undefined && labStartTime !== this.labStartTime;
  }
}

/** True if a pod's status is from before the lab's start, or a container of it is starting. */
function isComingBack({ metadata, status }: Pod, labStartTime: string): boolean {
  if (metadata.deletionTimestamp !== undefined || status?.phase !== 'Running') return false;
  return (status.containerStatuses ?? []).some(({ state, ready }) =>
    state?.running === undefined
      ? !/BackOff|Err/.test(state?.waiting?.reason ?? '')
      : !ready || (state.running.startedAt ?? '') < labStartTime,
  );
}

/** Volatile checks count from now on. Those that had passed stay passed. */
function rebase(step: LessonStep, view: ClusterView, old: Baseline | undefined): Baseline {
  const fresh = takeBaseline(step, view);
  const volatile = allChecksOf(step).flatMap(({ id, kind }) => (volatileKinds.includes(kind) ? id : []));
  const passed = old?.passed ?? step.keeps.map(({ id }) => id);
  const awaited = step.checks.flatMap((check) => (isAwaited(check, passed) ? check.id : []));
  const lasting = Object.entries(old?.seen ?? {}).filter(([id]) => !volatile.includes(id) || awaited.includes(id));
  return {
    seen: { ...fresh.seen, ...Object.fromEntries(lasting) },
    logLines: fresh.logLines,
    passed,
    carriedOver: step.checks.flatMap(({ id }) => (volatile.includes(id) && passed.includes(id) ? id : [])),
  };
}

/** The learner has done what comes before this check, so the restart may pass it. A step may ask for that restart. */
const isAwaited = ({ kind, after }: LessonCheck, passed: readonly string[] = []): boolean =>
  ['restarts', 'event', 'order'].includes(kind) && after !== undefined && passed.includes(after);

/** False while the restart itself passes a check, makes a mistake or breaks a keep. */
function isAsBefore(step: LessonStep, view: ClusterView, baseline: Baseline): boolean {
  const results = evaluateStep(step, view, baseline);
  const passes = ({ id }: LessonCheck) => results.get(id)?.passed === true;
  const hadPassed = ({ id }: LessonCheck) => baseline.passed?.includes(id) === true;
  return (
    [...step.checks, ...step.mistakes]
      .filter((check) => passes(check) && !isAwaited(check, baseline.passed))
      .every(hadPassed) && step.keeps.filter(hadPassed).every(passes)
  );
}

/** Reads the values of the objects that texts and commands name again. A pod may have another address now. */
function refreshFound({ steps }: Lesson, view: ClusterView, { found }: LessonProgress): LessonProgress['found'] {
  const fresh = { ...found };
  for (const wanted of steps.flatMap(({ objects }) => objects)) {
    const known = found[wanted.id];
    const now = findObject(wanted, view, [], known);
    if (known !== undefined && now?.uid === known.uid)
      fresh[wanted.id] = { ...known, values: { ...known.values, ...now.values } };
  }
  return fresh;
}
