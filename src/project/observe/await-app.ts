import { message } from '../../base/index.ts';
import {
  controllerRevisions,
  type KubernetesObject,
  type ObjectRef,
  type Pod,
  resourceRefs,
} from '../../kubernetes/api/index.ts';
import { unlessGone } from '../../kubernetes/client/index.ts';
import { startDeadline } from '../../platform/index.ts';
import { titleOfRef } from '../apply/index.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import type { Part } from '../render/part.ts';
import type { RunItem } from '../plan/run-items.ts';
import { cancelRun, joinLines, type Run } from '../run/run.ts';
import { waitCommand } from '../run/commands.ts';
import { AppWatch } from './app-watch.ts';
import { Diagnosis } from './diagnosis.ts';
import { describeHold, holdFields, notesAboutPods } from './old-pods.ts';
import { describePlaceholders } from './placeholders.ts';
import { awaitedKinds, stateOfWorkload, type WorkloadState } from './workload-state.ts';

/** What a run has written. */
export interface WrittenRun {
  readonly hasChanged: boolean;
  /** The cluster's time at the first write. */
  readonly startMs: number;
  /** The written objects, as they were just afterwards. */
  readonly objects: Map<RunItem, KubernetesObject>;
  /** The workloads, as the wait has last seen them. */
  readonly lastSeen: Map<RunItem, KubernetesObject>;
}

/** A workload that a run waits for. */
interface Target {
  readonly item: RunItem;
  readonly ref: ObjectRef;
  /** A watch that shows an older state is behind. Undefined: a release is about to write it. */
  least: KubernetesObject | undefined;
  /** True until it is ready, if the run has written it or has seen it waiting. */
  isComing: boolean;
}

/** As `helm upgrade --wait` has it. */
export const usualTimeoutMs: number = 300_000;
/**
 * Kubernetes calls a container without a probe ready as soon as it starts, also if it crashes a moment later. As with
 * `minReadySeconds`, it has to keep running for so long.
 */
const steadyMs = 2000;
/** Without any change, the wait looks again after this time, because some causes need time to be certain. */
const tickMs = 1000;

/** 0: no limit. */
export const timeoutOf = ({ request }: Run): number => request.timeoutMs ?? usualTimeoutMs;

/** Resolves with the workloads when all are ready. Ends the run when one can't become so, and at the timeout. */
export async function awaitApp(run: Run, plan: RunPlan, written: WrittenRun): Promise<readonly WorkloadState[]> {
  const { signal, outdated = signal, lab } = run;
  const stop = AbortSignal.any([signal, outdated]);
  const targets = targetsOf(plan, written).filter(({ item, least }) => item.role !== 'hook' && least !== undefined);
  const timeoutMs = timeoutOf(run);
  const watch = new AppWatch(run);
  const deadline = startDeadline(lab.clock, timeoutMs || Infinity);
  const diagnosis = new Diagnosis(run, plan, watch, written.hasChanged ? written.startMs : undefined);
  const announced = new Set<Target>();
  const startedAtMs = new Map<string, number>();
  let states: readonly WorkloadState[] = [];
  for (const text of notesAboutPods(plan.items, written.objects)) run.onEvent({ type: 'note', text });
  try {
    for (;;) {
      states = targets.map((target) => observe(target, watch, diagnosis));
      for (const [at, target] of targets.entries()) {
        if (states[at]?.live) written.lastSeen.set(target.item, states[at].live);
        if (
          announced.has(target) ||
          !(written.objects.has(target.item) || (states[at]?.uids.length && states[at].phase !== 'ready'))
        )
          continue;
        announced.add(target);
        run.onEvent({
          type: 'step',
          title: message('Waiting for {0}', titleOfRef(target.ref)),
          command: waitCommand({ ...target.item, ref: target.ref }),
        });
      }

      const open = states.filter(({ phase }) => phase !== 'ready');
      const unsteadyMs = Math.max(0, ...states.map((state) => remainingMsOf(run, state, startedAtMs)));
      if (open.length === 0 && unsteadyMs === 0) {
        await endIfHeld(states, diagnosis);
        return states;
      }
      if (stop.aborted) cancelRun();
      if (open.length > 0 && (await diagnosis.check(open, deadline.hasPassed ? timeoutMs : undefined)))
        await refreshUnseen(run, targets, states, diagnosis);
      await watch.next(open.length === 0 ? unsteadyMs : tickMs, stop);
    }
  } catch (error) {
    if (!stop.aborted) for (const text of describePlaceholders(states)) run.onEvent({ type: 'note', text });
    throw error;
  } finally {
    deadline.dispose();
    watch.dispose();
  }
}

/** Ready pods are no success if they run the old code. */
async function endIfHeld(states: readonly WorkloadState[], diagnosis: Diagnosis): Promise<void> {
  const [first, ...others] = states.flatMap(({ ref, held }) =>
    held ? { ref, held, text: describeHold(ref, held) } : [],
  );
  if (first === undefined) return;
  await diagnosis.endAt(first.ref, joinLines(first.text, ...others.map(({ text }) => text)), holdFields[first.held.by]);
}

/** Runs Helm, which waits for the hooks of a part. If one of them can't succeed, it stops Helm and ends the run. */
export async function watchHooks(
  run: Run,
  plan: RunPlan,
  written: Pick<WrittenRun, 'objects' | 'startMs'>,
  part: Part,
  write: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const targets = targetsOf(plan, written).flatMap((target): Target | readonly never[] => {
    if (target.item.part === part) return { ...target, least: undefined, isComing: false };
    return target.item.role === 'hook' || target.least === undefined ? [] : target;
  });
  const hooks = targets.filter(({ item }) => item.role === 'hook');
  if (hooks.length === 0) return write(run.signal);

  const [interrupt, ended] = [new AbortController(), new AbortController()];
  const writing = write(AbortSignal.any([run.signal, interrupt.signal])).finally(() => ended.abort());
  const settled = Promise.allSettled([writing]);
  const watch = new AppWatch(run);
  const diagnosis = new Diagnosis(run, plan, watch, written.startMs);
  const timeoutMs = timeoutOf(run);
  const deadline = startDeadline(run.lab.clock, timeoutMs || Infinity);
  // What the release is about to replace may be broken. Earlier sources may need a later one.
  const isReplaced = ({ item }: Target): boolean => {
    const seen = watch.find(item.ref)?.metadata;
    const isWritten = item.role === 'hook' || plan.apply.steps.some((step) => step.item === item);
    return (
      item.part === part &&
      isWritten &&
      seen?.uid === item.live?.metadata.uid &&
      seen?.generation === item.live?.metadata.generation
    );
  };
  const blamable = targets.filter(({ item }) => item.part === part).map(({ ref }) => ref);
  try {
    for (; !ended.signal.aborted; await watch.next(tickMs, ended.signal)) {
      const states = targets.filter((target) => !isReplaced(target)).map((target) => observe(target, watch, diagnosis));
      const open = states.filter(({ uids, phase }) => uids.length > 0 && phase !== 'ready');
      const isInHook = open.some((state) => hooks.some(({ ref }) => ref === state.ref));
      if (isInHook) await diagnosis.check(open, deadline.hasPassed ? timeoutMs : undefined, blamable);
    }
  } finally {
    interrupt.abort();
    deadline.dispose();
    watch.dispose();
    await settled;
  }
  return writing;
}

function targetsOf({ items, earlier }: RunPlan, { objects }: Pick<WrittenRun, 'objects'>): readonly Target[] {
  return items
    .filter(({ ref }) => awaitedKinds.get(ref.kind) === ref.apiVersion)
    .map((item) => {
      const least = objects.get(item) ?? item.live ?? earlier.get(item);
      return {
        item,
        ref: { ...item.ref, name: least?.metadata.name ?? item.ref.name },
        least,
        isComing: objects.has(item),
      };
    });
}

function observe(target: Target, watch: AppWatch, diagnosis: Diagnosis): WorkloadState {
  const { ref, least } = target;
  const seen = watch.find(ref, least?.metadata.uid);
  const isCurrent =
    least === undefined ||
    (seen?.metadata.uid === least.metadata.uid && (seen.metadata.generation ?? 0) >= (least.metadata.generation ?? 0));
  const pods = watch.list(resourceRefs.Pod, ref.namespace);
  const replicaSets = ref.kind === 'Deployment' ? watch.list(resourceRefs.ReplicaSet, ref.namespace) : [];
  const revisions = ref.kind === 'DaemonSet' ? watch.list(controllerRevisions, ref.namespace) : [];
  const state = stateOfWorkload(ref, isCurrent && watch.hasSynced ? seen : undefined, { pods, replicaSets, revisions });

  if (state.phase === 'ready' && target.isComing) diagnosis.noteProgress(ref);
  if (state.uids.length > 0) target.isComing = state.phase !== 'ready';
  return state;
}

/** A watch never shows a workload that somebody has deleted or replaced meanwhile. */
async function refreshUnseen(
  { lab }: Run,
  targets: readonly Target[],
  states: readonly WorkloadState[],
  diagnosis: Diagnosis,
): Promise<void> {
  for (const target of targets.filter((_, at) => states[at]?.uids.length === 0)) {
    target.least = await unlessGone(lab.get(target.ref));
    if (target.least === undefined)
      await diagnosis.end(target.ref, message('{0} was deleted during the run.', titleOfRef(target.ref)));
  }
}

/** For how much longer the containers without a probe have to run. `startedAtMs` remembers when each was first seen. */
function remainingMsOf({ lab }: Run, { ref, pods }: WorkloadState, startedAtMs: Map<string, number>): number {
  const remaining = (pod: Pod, name: string): number => {
    const status = pod.status?.containerStatuses?.find((each) => each.name === name);
    if (status?.state?.running === undefined) return 0;
    const key = `${pod.metadata.uid} ${name} ${status.restartCount}`;
    // Kubernetes gives whole seconds.
    const ageMs = Math.max(0, lab.kubectl.api.nowMs() - Date.parse(status.state.running.startedAt ?? '') - 1000) || 0;
    const startMs = startedAtMs.get(key) ?? lab.clock.elapsedMs() - ageMs;
    startedAtMs.set(key, startMs);
    return startMs + steadyMs - lab.clock.elapsedMs();
  };
  const unprobed = (pod: Pod) => pod.spec.containers.filter((each) => !each.readinessProbe && !each.startupProbe);
  return ref.kind === 'Job'
    ? 0
    : Math.max(0, ...pods.flatMap((pod) => unprobed(pod).map(({ name }) => remaining(pod, name))));
}
