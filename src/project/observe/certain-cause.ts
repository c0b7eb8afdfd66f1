/** Decides whether more waiting could still help an app. Pure. */
import { isPodReady, type ObjectRef, type Pod } from '../../kubernetes/api/index.ts';
import { causeChain, causeOf, isNeededName, isPermanent, type Reason } from '../../why/index.ts';
import { containerStatusesOf, type WorkloadState } from './workload-state.ts';

/** What is known at one moment of the wait. Times are the cluster's. */
export interface Evidence {
  /** All workloads that are not ready. */
  readonly open: readonly WorkloadState[];
  /** What *Why?* says about them. */
  readonly reasons: readonly Reason[];
  readonly nowMs: number;
  /** When the run began to write. Undefined if it has written nothing. */
  readonly writeMs: number | undefined;
  /** When a workload last became ready. */
  readonly progressMs: number | undefined;
  /** True while pods of these namespaces are stopping, which frees their room, ports and volumes. */
  readonly hasStoppingPods: boolean;
  /** False for a workload that sources which are not written yet may still help. */
  mayBlame(state: WorkloadState): boolean;
  /** For how long *Why?* has given this reason. */
  ageMsOf(reason: Reason): number;
}

/** A workload that is not ready, and the root of its reason. */
export interface Blame {
  readonly state: WorkloadState;
  readonly reason: Reason | undefined;
}

/** After a workload has become ready, others get so long to find it. A server without a probe listens later. */
const graceMs = 5000;
/** The same for a program whose calls to another workload are known to fail. */
const callerGraceMs = 25_000;
/** A program that can do without a name gets so long to become ready. */
const lookupGraceMs = 10_000;

/** Kubernetes: the reasons with which a kubelet reports that it can't start a container at all. */
const cannotStart =
  /^(ErrImagePull|ImagePullBackOff|InvalidImageName|ErrImageNeverPull|StartError|ContainerCannotRun)$/;

/** The workload whose failure is certain, if there is one. */
export function findCertainBlame(evidence: Evidence): Blame | undefined {
  const blames = evidence.open.map((state) => blameOf(state, evidence.reasons));
  const isFinal = ({ state, reason }: Blame): boolean =>
    state.phase === 'failed' || (reason !== undefined && state.pods.some(isUnstartable));
  const final = blames.find((blame) => isFinal(blame) && evidence.mayBlame(blame.state));
  if (final !== undefined) return final;

  // An API may crash until its database is up, so nothing else counts while a workload is on its way.
  const stuck = blames.filter((blame) => isFinal(blame) || isStuck(blame, evidence));
  const followsStuck = ({ state }: Blame): boolean => {
    const [, ...causes] = chainOf(state, evidence.reasons);
    return causes.some((cause) => stuck.some((other) => other.state !== state && isAbout(cause, other.state)));
  };
  if (!blames.every((blame) => stuck.includes(blame) || followsStuck(blame))) return undefined;
  const blamable = stuck.filter(({ state }) => evidence.mayBlame(state));
  return blamable.find((blame) => !followsStuck(blame)) ?? blamable[0];
}

/** What *Why?* says about a workload, certain or not. */
export const blameOf = (state: WorkloadState, reasons: readonly Reason[]): Blame => ({
  state,
  reason: chainOf(state, reasons).at(-1),
});

/** The reason of a workload's present pods, or else its own, and then their causes. */
function chainOf(state: WorkloadState, reasons: readonly Reason[]): readonly Reason[] {
  const problems = reasons.filter(({ health, advice }) => health !== 'none' && advice === undefined);
  const names = ({ object, alike = [] }: Reason, uid: string | undefined): boolean =>
    [object, ...alike].some((ref) => ref.uid === uid);
  const unready = state.pods.filter((pod) => state.ref.kind === 'Job' || !isPodReady(pod));
  const ofPods =
    problems.find((reason) => unready.some(({ metadata }) => names(reason, metadata.uid))) ??
    // Its probe becomes a problem only much later.
    reasons.find(
      (reason) => isNeededName(reason) && unready.some((pod) => !isPodReady(pod) && names(reason, pod.metadata.uid)),
    );
  // While a pod starts, its workload only says that it waits.
  const isStarting =
    state.phase === 'waiting' && unready.some((pod) => pod.status?.phase !== 'Failed' && !isPodReady(pod));
  const first =
    ofPods ?? (isStarting ? undefined : problems.find((reason) => state.uids.some((uid) => names(reason, uid))));
  return first === undefined
    ? []
    : causeChain(first, ({ uid }: ObjectRef) => problems.find((reason) => names(reason, uid)));
}

const isAbout = ({ object, writtenAs = object }: Reason, { uids }: WorkloadState): boolean =>
  uids.includes(writtenAs.uid ?? '');

const isUnstartable = (pod: Pod): boolean =>
  containerStatusesOf(pod).some(({ state }) =>
    cannotStart.test(state?.waiting?.reason ?? state?.terminated?.reason ?? ''),
  );

/** True if a workload would stay as it is, unless another one helps it. */
function isStuck({ state, reason }: Blame, evidence: Evidence): boolean {
  const { nowMs, writeMs = 0, progressMs, hasStoppingPods } = evidence;
  if (reason === undefined) return false;
  if (isNeededName(reason))
    return evidence.ageMsOf(reason) >= lookupGraceMs && nowMs >= (progressMs ?? 0) + lookupGraceMs;
  const failedRunsMs = state.pods.flatMap(failedRunsOf);
  if (failedRunsMs.length > 0) {
    const isCaller = chainOf(state, evidence.reasons).some(
      ({ cause, dependsOn, affects }) => cause ?? dependsOn ?? affects,
    );
    // Kubernetes gives whole seconds.
    const sinceMs = progressMs === undefined ? writeMs - 1000 : progressMs + (isCaller ? callerGraceMs : graceMs);
    return failedRunsMs.length > 1 && Math.max(...failedRunsMs) >= sinceMs;
  }

  // A controller may still bring a volume or a Secret.
  const isQuiet = evidence.ageMsOf(reason) >= graceMs && nowMs >= (progressMs ?? 0) + graceMs && !hasStoppingPods;
  return isQuiet && isPermanent(reason) && !causeOf(reason).isLoggedError;
}

/** When the failed runs of a pod's containers began, as far as its status tells. Empty if it has recovered. */
function failedRunsOf(pod: Pod): readonly number[] {
  const mayEnd = (name: string): boolean =>
    pod.spec.restartPolicy !== 'Always' || (pod.spec.initContainers ?? []).some((each) => each.name === name);
  return containerStatusesOf(pod).flatMap(({ name, state, lastState, restartCount, ready }) => {
    const last = state?.terminated ?? lastState?.terminated;
    if (last === undefined || ready || (last.exitCode === 0 && mayEnd(name))) return [];
    const earlierCount = state?.running === undefined ? restartCount : restartCount - 1;
    return [Date.parse(last.startedAt ?? '') || 0, ...(earlierCount > 0 ? [0] : [])];
  });
}
