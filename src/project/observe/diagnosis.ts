import { formatDuration } from '../../formats/index.ts';
import { type Message, message } from '../../base/index.ts';
import { isSameObject } from '../../formats/messages/index.ts';
import { type Job, jobCondition, type ObjectRef, refKey, resourceRefs } from '../../kubernetes/api/index.ts';
import {
  blamedFieldOf,
  blamesNoField,
  causeOf,
  type FieldPath,
  isProblem,
  type Reason,
  stateOf,
  withExplainingNotes,
} from '../../why/index.ts';
import type { Kubectl } from '../../tools/kubectl/index.ts';
import {
  createSnapshot,
  describeProof,
  findOrigin,
  findReasonsAbout,
  hiddenCauseMessage,
  hiddenNamespacesIn,
  isExam,
  isHiddenNamespace,
} from '../../tools/why/index.ts';
import { titleOfRef } from '../apply/index.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import { placeOfItem } from '../plan/refusals.ts';
import { appliedObjectOf, joinLines, type Run, RunEnd } from '../run/run.ts';
import { deleteCommand } from '../run/commands.ts';
import type { AppWatch } from './app-watch.ts';
import { type Blame, blameOf, findCertainBlame } from './certain-cause.ts';
import { containerStatusesOf, type WorkloadState } from './workload-state.ts';

/** *Why?* reads the whole cluster. While no pod shows new trouble, the pause between two looks doubles. */
const pauseMsMin = 2000;
const pauseMsMax = 8000;
/** Endpoints and addresses come a moment after the pods. */
const problemGraceMs = 5000;

/** Asks *Why?* during one wait, and ends the run when a cause is certain. */
export class Diagnosis {
  private readonly run: Run;
  private readonly plan: RunPlan;
  private readonly watch: AppWatch;
  private readonly writeMs: number | undefined;
  /** By workload: when it last became ready. */
  private readonly progressMs = new Map<string, number>();
  /** When each reason was first given. */
  private firstSeenMs = new Map<string, number>();
  /** The same for the problems of an app whose workloads are ready, by the run's own clock. */
  private problemsSinceMs = new Map<string, number>();
  private readonly told = new Set<string>();
  /** By workload: its last reason. */
  private readonly lastReasons = new Map<string, Reason>();
  /** A workload whose last reason is a limit of the lab. */
  private limited: ObjectRef | undefined;
  private troubles = '';
  private pauseMs = pauseMsMin;
  private lookedAtMs: number;

  constructor(run: Run, plan: RunPlan, watch: AppWatch, writeMs: number | undefined) {
    this.run = run;
    this.plan = plan;
    this.watch = watch;
    this.writeMs = writeMs;
    this.lookedAtMs = run.cluster.clock.elapsedMs();
  }

  /** Notes that a workload has become ready. Only the first time counts, because a crashing one does so again and again. */
  noteProgress(ref: ObjectRef): void {
    if (!this.progressMs.has(refKey(ref))) this.progressMs.set(refKey(ref), this.run.cluster.kubectl.api.nowMs());
  }

  /**
   * Looks if that is due, and then resolves with true. With `passedMs`, the timeout has come, and the run ends anyway.
   * With `blamable`, it ends only for these workloads.
   */
  async check(
    open: readonly WorkloadState[],
    passedMs: number | undefined,
    blamable?: readonly ObjectRef[],
  ): Promise<boolean> {
    if (!this.isDue(open) && passedMs === undefined) return false;
    const { cluster } = this.run;
    const reasons = await readReasons(
      cluster.kubectl,
      open.map(({ ref }) => ref),
    );
    const nowMs = cluster.kubectl.api.nowMs();
    this.firstSeenMs = new Map(reasons.map(keyOfReason).map((key) => [key, this.firstSeenMs.get(key) ?? nowMs]));
    this.lookedAtMs = cluster.clock.elapsedMs();

    const blames = open.map((state) => blameOf(state, reasons));
    this.limited = blames.find(({ reason }) => reason && causeOf(reason).class === 'lab-limit')?.state.ref;

    const ofOthers = [...this.progressMs].flatMap(([key, atMs]) =>
      open.some(({ ref }) => refKey(ref) === key) ? [] : atMs,
    );
    const certain = findCertainBlame({
      open,
      reasons,
      nowMs,
      writeMs: this.writeMs,
      mayBlame: ({ ref }) => blamable?.includes(ref) ?? true,
      progressMs: ofOthers.length === 0 ? undefined : Math.max(...ofOthers),
      hasStoppingPods: open.some(({ ref }) =>
        this.watch.list(resourceRefs.Pod, ref.namespace).some(({ metadata }) => metadata.deletionTimestamp),
      ),
      ageMsOf: (reason) => nowMs - (this.firstSeenMs.get(keyOfReason(reason)) ?? nowMs),
    });
    if (certain !== undefined) await this.endWith(certain);

    const likely = blames.find(({ reason }) => reason !== undefined) ?? blames[0];
    if (passedMs !== undefined && likely !== undefined)
      await this.endWith(likely, message('The wait has ended after {0}.', formatDuration(passedMs)));
    for (const { state, reason } of blames) if (reason) this.lastReasons.set(refKey(state.ref), reason);
    for (const blame of blames) this.tell(blame);
    return true;
  }

  /**
   * Asks about all objects of the project. Resolves with false if there is a problem that may still go, and ends the run
   * at one that stays. The problems of `excused` objects don't count.
   */
  async findsNoProblem(excused: readonly ObjectRef[]): Promise<boolean> {
    const { cluster } = this.run;
    const refs = this.plan.items.flatMap(({ ref, role }) => (role === 'manifest' && ref.name !== '' ? ref : []));
    const problems = (refs.length === 0 ? [] : await readReasons(cluster.kubectl, refs)).filter(
      (reason) => isProblem(reason) && !excused.some((ref) => isSameObject(ref, reason.object)),
    );
    const nowMs = cluster.clock.elapsedMs();
    this.problemsSinceMs = new Map(
      problems.map(keyOfReason).map((key) => [key, this.problemsSinceMs.get(key) ?? nowMs]),
    );
    const lasting = problems.find(
      (reason) => nowMs - (this.problemsSinceMs.get(keyOfReason(reason)) ?? 0) >= problemGraceMs,
    );
    if (lasting === undefined) return problems.length === 0;

    const ref = lasting.writtenAs ?? lasting.object;
    if (causeOf(lasting).class === 'lab-limit') this.limited = ref;
    return this.endUnlessHidden(ref, describeReason(lasting), lasting);
  }

  /** Like `end`, but a puzzle or an exam keeps its cause. */
  endUnlessHidden(ref: ObjectRef, cause: Message, reason?: Reason): Promise<never> {
    if (!this.isHidden(ref)) return this.end(ref, cause, reason);
    throw new RunEnd({ type: 'not-ready', object: appliedObjectOf(ref), cause: hiddenCauseMessage });
  }

  /** Ends the run at the blamed field. A cause that blames none, such as a crash in the user's code, has no place. */
  async end(ref: ObjectRef, cause: Message, reason?: Reason): Promise<never> {
    const itemOf = (object: ObjectRef) => this.plan.items.find((item) => isSameObject(item.ref, object));
    const blamed = reason && !blamesNoField(reason) ? blamedFieldOf(reason) : undefined;
    const item = blamed?.field.length ? itemOf(blamed.object) : undefined;
    const finding = reason && item && findOrigin(this.run.cluster.kubectl, reason, async () => item.part.rendering());
    // Without its origin, the reason is still true.
    const origin = await finding?.catch(() => undefined);
    const place = origin?.places[0] ?? (item && (await placeOfItem(item, blamed?.field)));
    const limited = this.limited && appliedObjectOf(this.limited);
    throw new RunEnd({ type: 'not-ready', object: appliedObjectOf(ref), cause, place, limited });
  }

  /** Ends the run at a field of an object. */
  async endAt(ref: ObjectRef, cause: Message, field: FieldPath): Promise<never> {
    if (this.isHidden(ref)) return this.endUnlessHidden(ref, cause);
    const item = this.plan.items.find((each) => isSameObject(each.ref, ref));
    const place = item && (await placeOfItem(item, field));
    throw new RunEnd({ type: 'not-ready', object: appliedObjectOf(ref), cause, place });
  }

  private isDue(open: readonly WorkloadState[]): boolean {
    const troubled = open.flatMap(({ pods }) => pods).filter((pod) => stateOf(pod, 'Pod').health === 'error');
    const signs = troubled.map((pod) => [
      pod.metadata.uid,
      containerStatusesOf(pod).map(({ restartCount }) => restartCount),
      stateOf(pod, 'Pod').text,
    ]);
    const troubles = signs.length === 0 ? '' : JSON.stringify([signs, open.length]);
    const isNew = troubles !== '' && troubles !== this.troubles;
    const hasPaused = this.run.cluster.clock.elapsedMs() - this.lookedAtMs >= this.pauseMs;
    this.troubles = troubles;
    if (isNew || hasPaused) this.pauseMs = isNew ? pauseMsMin : Math.min(this.pauseMs * 2, pauseMsMax);
    return isNew || hasPaused || open.some(({ phase }) => phase === 'failed');
  }

  private endWith({ state: { ref, phase, live }, reason: present }: Blame, ending?: Message): Promise<never> {
    // A TTL may delete a failed Job and its pods before *Why?* has read them.
    const reason = present ?? (phase === 'failed' ? this.lastReasons.get(refKey(ref)) : undefined);
    const failure = ref.kind === 'Job' && live ? jobCondition(live as Job, 'Failed') : undefined;
    const isOldJob =
      ref.kind === 'Job' &&
      phase === 'failed' &&
      this.plan.items.some(
        (item) => isSameObject(item.ref, ref) && !this.plan.apply.steps.some((step) => step.item === item),
      );
    const rerun = isOldJob
      ? message(
          'The Job has not changed, so it has not run again. To repeat it, delete it first: {0}',
          this.run.cluster.scope(deleteCommand(ref)).join(' '),
        )
      : undefined;
    const unexplained = failure
      ? message('{0}: {1}', failure.reason ?? '', failure.message ?? '')
      : message('No cause is known.');
    const own = reason === undefined ? unexplained : describeReason(reason);
    return this.endUnlessHidden(ref, joinLines(own, rerun, ending), reason);
  }

  /** A long wait says what it is waiting for. */
  private tell({ state: { ref }, reason }: Blame): void {
    const key = `${refKey(ref)} ${reason?.id}`;
    if (reason === undefined || this.told.has(key) || this.isHidden(ref)) return;
    this.told.add(key);
    this.run.onEvent({ type: 'note', text: message('{0} is not ready yet: {1}', titleOfRef(ref), reason.sentence) });
  }

  /** A puzzle or an exam may ask the learner for the cause. */
  private isHidden({ namespace }: ObjectRef): boolean {
    const hidden = hiddenNamespacesIn(this.run.host.machine.environment);
    return isExam(hidden) || isHiddenNamespace(hidden, namespace);
  }
}

/** What *Why?* says about workloads now. */
export async function readReasons(kubectl: Kubectl, workloads: readonly ObjectRef[]): Promise<readonly Reason[]> {
  const snapshot = createSnapshot(kubectl, undefined);
  try {
    const reasons = await findReasonsAbout(snapshot, workloads);
    snapshot.throwIfFailed();
    return withExplainingNotes(reasons);
  } finally {
    snapshot.dispose();
  }
}

const keyOfReason = ({ id, object }: Reason): string => `${id} ${object.uid}`;

/** All that a reason says, in several lines. */
export const describeReason = ({ sentence, more, proof, facts = [], next }: Reason): Message =>
  joinLines(sentence, more, proof && describeProof(proof), ...facts, next);
