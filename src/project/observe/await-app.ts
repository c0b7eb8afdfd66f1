import { message } from '../../base/index.ts';
import {
  controllerRevisions,
  type KubernetesObject,
  type ObjectRef,
  resourceRefs,
} from '../../kubernetes/api/index.ts';
import { unlessGone } from '../../kubernetes/client/index.ts';
import { startDeadline } from '../../platform/index.ts';
import { titleOfRef } from '../apply/index.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import type { Part } from '../render/part.ts';
import type { RunItem } from '../plan/run-items.ts';
import { joinLines, type Run } from '../run/run.ts';
import { waitCommand } from '../run/commands.ts';
import { AppWatch } from './app-watch.ts';
import { Diagnosis } from './diagnosis.ts';
import { describeHold, holdFields } from './old-pods.ts';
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
/** Without any change, the wait looks again after this time, because some causes need time to be certain. */
export const tickMs: number = 1000;

/** 0: no limit. */
export const timeoutOf = ({ request }: Run): number => request.timeoutMs ?? usualTimeoutMs;

/** Follows the workloads of a written run. */
export class Rollouts {
  /** As the last look has found them. */
  states: readonly WorkloadState[] = [];
  private readonly run: Run;
  private readonly written: WrittenRun;
  private readonly watch: AppWatch;
  private readonly diagnosis: Diagnosis;
  private readonly targets: readonly Target[];
  private readonly announced = new Set<Target>();

  constructor(run: Run, plan: RunPlan, written: WrittenRun, watch: AppWatch, diagnosis: Diagnosis) {
    this.run = run;
    this.written = written;
    this.watch = watch;
    this.diagnosis = diagnosis;
    this.targets = targetsOf(plan, written).filter(({ item, least }) => item.role !== 'hook' && least !== undefined);
  }

  /** True if all are ready now. Ends the run when one can't become so. `passedMs` is set once the timeout has come. */
  async areReady(passedMs: number | undefined): Promise<boolean> {
    const { run, targets, diagnosis } = this;
    const states = targets.map((target) => this.look(target));
    this.states = states;
    const open = states.filter(({ phase }) => phase !== 'ready');
    if (open.length === 0) await endIfHeld(run, states, diagnosis);
    else if (!isStopped(run) && (await diagnosis.check(open, passedMs)))
      await refreshUnseen(run, targets, states, diagnosis);
    return open.length === 0;
  }

  private look(target: Target): WorkloadState {
    const { item, ref } = target;
    const state = observe(target, this.watch, this.diagnosis);
    if (state.live) this.written.lastSeen.set(item, state.live);
    const isAwaited = this.written.objects.has(item) || (state.uids.length > 0 && state.phase !== 'ready');
    if (isAwaited && !this.announced.has(target)) {
      this.announced.add(target);
      this.run.onEvent({
        type: 'step',
        title: message('Waiting for {0}', titleOfRef(ref)),
        command: waitCommand({ ...item, ref }),
      });
    }
    return state;
  }
}

/** True if the user has cancelled the run, or another one follows. */
export const isStopped = ({ signal, outdated }: Run): boolean => signal.aborted || outdated?.aborted === true;

/** Ready pods are no success if they run the old code. */
async function endIfHeld({ cluster }: Run, states: readonly WorkloadState[], diagnosis: Diagnosis): Promise<void> {
  const [first, ...others] = states.flatMap(({ ref, held }) =>
    held ? { ref, held, text: describeHold(cluster, ref, held) } : [],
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
  const deadline = startDeadline(run.cluster.clock, timeoutMs || Infinity);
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
  { cluster }: Run,
  targets: readonly Target[],
  states: readonly WorkloadState[],
  diagnosis: Diagnosis,
): Promise<void> {
  for (const target of targets.filter((_, at) => states[at]?.uids.length === 0)) {
    target.least = await unlessGone(cluster.get(target.ref));
    if (target.least === undefined)
      await diagnosis.end(target.ref, message('{0} was deleted during the run.', titleOfRef(target.ref)));
  }
}
