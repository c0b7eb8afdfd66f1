/** Charges each lost request to a workload, and tells which losses the record explains. Pure. */
import { type Message, message } from '../../../base/index.ts';
import type {
  AppliedObject,
  PodRecord,
  RequestRecord,
  ScenarioRecord,
  TrialTarget,
  Weakness,
} from '../../../formats/messages/index.ts';
import { lengthMsOf, outageGapMsMax } from '../../../why/index.ts';
import { hasHad, isAvailableAt, isListeningAt, isRoutedAt, timeOf } from './pod-history.ts';
import type { ScenarioOutcome } from './scenario.ts';

/** Why a workload could not answer: it had no pod in service, or one got requests before or after it listened. */
type Gap = 'absent' | 'starting' | 'stopping';

/** A lost request, and whose fault it is. */
interface Charge {
  readonly request: RequestRecord;
  readonly workload: AppliedObject;
  /** Absent if the record does not explain the loss. */
  readonly gap?: Gap | undefined;
  /** True if it has gone to the workload itself, and not to one of its callers. */
  readonly isDirect: boolean;
}

/** Fewer losses come from a gap so short that it may be the computer's. */
const certainLossesMin = 3;

/** `isStandIn` is true for a workload that may stop otherwise than its original. */
export function judgeLosses(
  record: ScenarioRecord,
  targets: readonly TrialTarget[],
  isStandIn: (workload: AppliedObject) => boolean,
): Required<Pick<ScenarioOutcome, 'weaknesses' | 'doubts' | 'notes'>> {
  const lost = record.requests.filter(({ isLost }) => isLost);
  const direct = lost.map((request) => chargeDirectly(request, record, targets));
  const known = direct.flatMap((charge) => charge ?? []);
  const charges = lost.flatMap((request, at) => direct[at] ?? chargeCallee(request, record, targets, known) ?? []);

  const verdict = { weaknesses: [] as Weakness[], doubts: [] as Weakness[], notes: [] as Message[] };
  for (const workload of new Set(charges.map((charge) => charge.workload))) {
    const all = charges.filter((charge) => charge.workload === workload);
    const own = all.filter(({ gap }) => gap !== 'stopping' || !isStandIn(workload));
    if (own.length < all.length) verdict.notes.push(describeStandInLoss(workload, all.length - own.length));
    if (own.length === 0) continue;

    const requests = own.map(({ request }) => request);
    const isConcerned = ({ target }: RequestRecord): boolean =>
      targets[target]?.workloads.includes(workload) || requests.some((request) => request.target === target);
    const sent = record.requests.filter(isConcerned).length;
    const isCertain = own.filter(({ gap, isDirect }) => gap !== undefined && isDirect).length >= certainLossesMin;
    const weakness: Weakness = {
      type: 'lost-requests',
      workload,
      lost: own.length,
      sent,
      durationMs: lengthMsOf(requests),
      requests,
    };
    (isCertain ? verdict.weaknesses : verdict.doubts).push(weakness);
  }
  return verdict;
}

/** Undefined if the request's own pod or workload shows no sign of being at fault. */
function chargeDirectly(
  request: RequestRecord,
  record: ScenarioRecord,
  targets: readonly TrialTarget[],
): Charge | undefined {
  const pod = record.pods.find(({ uid }) => uid === request.pod);
  // A status of the pod's own shows that it has listened.
  const isUnanswered = typeof request.result !== 'number' || (isBehindProxy(request, targets) && request.result > 501);
  const podGap = pod && isUnanswered ? gapOfPod(pod, request) : undefined;
  if (pod !== undefined && podGap === undefined) return undefined;

  const workloads = pod === undefined ? (targets[request.target]?.workloads ?? []) : [pod.workload];
  const absent = workloads.find((workload) => isAbsent(workload, request, record));
  const workload = absent ?? pod?.workload;
  return workload && { request, workload, gap: absent ? 'absent' : podGap, isDirect: true };
}

/** A front end's 502 is the fault of the workload that had a gap then. Without any, a guess that has to recur. */
function chargeCallee(
  request: RequestRecord,
  record: ScenarioRecord,
  targets: readonly TrialTarget[],
  known: readonly Charge[],
): Charge | undefined {
  const endMs = request.atMs + request.durationMs;
  const moved = record.pods
    .flatMap(({ workload, events }) =>
      events
        .filter(({ type, atMs }) => (type === 'created' || type === 'deleting') && atMs > 0 && atMs <= endMs)
        .map(({ atMs }) => ({ workload, atMs })),
    )
    .sort((one, other) => other.atMs - one.atMs)
    .map(({ workload }) => workload);
  const pod = record.pods.find(({ uid }) => uid === request.pod);
  const near = known.filter((charge) => Math.abs(charge.request.atMs - request.atMs) <= outageGapMsMax);
  for (const workload of new Set([...near.map((charge) => charge.workload), ...moved])) {
    const gap = workload === pod?.workload ? undefined : gapOfWorkload(workload, request, record);
    if (gap !== undefined) return { request, workload, gap, isDirect: false };
  }

  const suspect = record.requests.find(
    (other) =>
      other.isLost && Math.abs(other.atMs - request.atMs) <= outageGapMsMax && suspectOf(other, record) !== undefined,
  );
  const [own] = pod === undefined ? (targets[request.target]?.workloads ?? []) : [pod.workload];
  const guess = suspectOf(request, record) ?? near[0]?.workload ?? (suspect && suspectOf(suspect, record));
  const workload = guess ?? (own && moved.includes(own) ? own : moved[0]) ?? own ?? record.pods[0]?.workload;
  return workload && { request, workload, isDirect: false };
}

/** The workload of a request's pod, if that pod was stopping, or was new and had not answered yet. */
function suspectOf(request: RequestRecord, { pods, requests }: ScenarioRecord): AppliedObject | undefined {
  const pod = pods.find(({ uid }) => uid === request.pod);
  if (pod === undefined) return undefined;
  const hasAnswered = requests.some((other) => other.pod === pod.uid && !other.isLost && other.atMs < request.atMs);
  const isWarmingUp = timeOf(pod, 'created') > 0 && !hasAnswered;
  return isWarmingUp || timeOf(pod, 'signalled') <= request.atMs + request.durationMs ? pod.workload : undefined;
}

function gapOfPod(pod: PodRecord, { atMs, durationMs }: RequestRecord): Gap | undefined {
  const endMs = atMs + durationMs;
  if (timeOf(pod, 'deleting') <= endMs && !isListeningAt(pod, endMs)) return 'stopping';
  const hasListened = pod.events.some((event) => event.type === 'closed' && event.atMs <= endMs);
  return timeOf(pod, 'created') > 0 && !hasListened && !isListeningAt(pod, atMs) ? 'starting' : undefined;
}

function gapOfWorkload(workload: AppliedObject, request: RequestRecord, record: ScenarioRecord): Gap | undefined {
  const routed = record.pods.filter((pod) => pod.workload === workload && isRoutedAt(pod, request.atMs));
  const gaps = routed.flatMap((pod) => (hasHad(pod, 'listening') && gapOfPod(pod, request)) || []);
  const isUnreachable = gaps.length > 0 || routed.length === 0;
  return isUnreachable && isAbsent(workload, request, record) ? 'absent' : gaps[0];
}

/** True if the scenario has taken all pods of a workload out of service. A failed probe may be the computer's doing. */
function isAbsent(workload: AppliedObject, { atMs }: RequestRecord, record: ScenarioRecord): boolean {
  const pods = record.pods.filter((pod) => pod.workload === workload);
  const hasLapsed = (pod: PodRecord): boolean =>
    timeOf(pod, 'unready', 'closed') <= atMs && timeOf(pod, 'deleting') > atMs;
  return (
    pods.some((pod) => isAvailableAt(pod, 0) && timeOf(pod, 'deleting') <= atMs) &&
    !pods.some((pod) => isAvailableAt(pod, atMs) || hasLapsed(pod))
  );
}

const isBehindProxy = ({ target }: RequestRecord, targets: readonly TrialTarget[]): boolean =>
  targets[target]?.object?.kind !== 'Service';

const describeStandInLoss = ({ name }: AppliedObject, lost: number): Message =>
  message(
    'Requests lost while pods of {0} stopped: {1}. They don’t count, because the original image may stop otherwise.',
    name,
    lost,
  );
