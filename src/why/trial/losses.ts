// Finds, for each lost request, what a pod was doing at that moment. It reads only the record.
import {
  type AppliedObject,
  isSameObject,
  type PodEvent,
  type PodEventType,
  type PodRecord,
  type RequestRecord,
  type ScenarioRecord,
} from '../../formats/messages/index.ts';
import { eventAfter, holdsAt, type TrialEvidence } from './evidence.ts';

/** Why a pod could not answer. */
export type GapType =
  /** It was routed before it listened. */
  | 'not-listening'
  /** It was new and listened, but had not given a good answer yet. */
  | 'warming-up'
  /** It had stopped, and was still routed. */
  | 'still-routed'
  /** It had left the Service in time, but ended before its answer did. */
  | 'cut'
  /** It had ended by itself, or a probe had stopped it. */
  | 'down'
  /** The workload had only pods that were stopping, or could not answer yet. */
  | 'no-pod';

/** A lost request, and the gap that it has fallen into. */
export interface Loss {
  readonly request: RequestRecord;
  readonly type: GapType;
  readonly pod?: PodRecord | undefined;
  /** The container that had stopped. */
  readonly container?: string | undefined;
  /** The port that was not open. */
  readonly port?: number | undefined;
  /** How long the pod's gap has lasted. */
  readonly gapMs: number;
}

/** A proxy learns of a pod's change a little later than the record. */
const lagMsMax = 1000;

/** The gaps of a workload that explain a lost request, the deepest first. Empty if the record shows none. */
export function findGaps(
  { record, targets }: TrialEvidence,
  workload: AppliedObject,
  request: RequestRecord,
): readonly Loss[] {
  const gaps = findPlainGaps(record, workload, request);
  const [first] = gaps;
  if (first?.type !== 'not-listening' && first?.type !== 'warming-up') return gaps;

  // A probe helps only if another pod can answer meanwhile. A Service falls back on one that stops, and an Ingress does not.
  const isBehindIngress = targets[request.target]?.object?.kind === 'Ingress';
  const canAnswer = (pod: PodRecord): boolean =>
    holdsAt(pod, 'listening', ['closed'], request.atMs) &&
    (!isBehindIngress || holdsAt(pod, 'routed', ['unrouted'], request.atMs));
  const others = record.pods.filter((pod) => pod !== first.pod && isSameObject(pod.workload, workload));
  return others.some(canAnswer) ? gaps : [...lackOfPods(record, workload, request, first.pod), ...gaps];
}

function findPlainGaps(record: ScenarioRecord, workload: AppliedObject, request: RequestRecord): readonly Loss[] {
  const pods = record.pods.filter((pod) => isSameObject(pod.workload, workload));
  const own = pods.find(({ uid }) => uid === request.pod);
  if (own !== undefined) {
    const gaps = gapsOfPod(record, own, request);
    return gaps.length > 0 ? gaps : warmUpOf(record, own, request);
  }

  // The request has reached no pod, or one that has called this workload.
  const routed = pods.filter((pod) => holdsAt(pod, 'routed', ['unrouted'], request.atMs));
  const found = routed.map((pod) => gapsOfPod(record, pod, request)).find(({ length }) => length > 0);
  return found ?? lackOfPods(record, workload, request);
}

function gapsOfPod(record: ScenarioRecord, pod: PodRecord, request: RequestRecord): readonly Loss[] {
  const endMs = request.atMs + request.durationMs;
  const about = { request, pod };
  const deletingMs = eventAfter(pod, 'deleting')?.atMs ?? Infinity;
  const stop = stopOf(pod, deletingMs, request);
  if (stop !== undefined) {
    const unroutedMs = eventAfter(pod, 'unrouted', deletingMs)?.atMs ?? record.durationMs;
    const wasOpen = request.atMs < stop.atMs && stop.atMs > unroutedMs;
    const signal = pod.events.findLast(({ type, atMs }) => type === 'signalled' && atMs <= stop.atMs);
    const own = {
      ...about,
      container: (stop.container ? stop : signal)?.container,
      port: stop.port,
      gapMs: unroutedMs - stop.atMs,
    };
    // Without another pod, a Service goes on using one that stops. No hook would have helped then.
    const lack = wasOpen || request.atMs < deletingMs ? [] : lackOfPods(record, pod.workload, request);
    return [...lack, { ...own, type: wasOpen ? 'cut' : 'still-routed' }];
  }

  const end = pod.events.findLast(({ type, atMs }) => (type === 'exited' || type === 'probe-restart') && atMs <= endMs);
  const hasListened = end !== undefined && eventAfter(pod, 'listening') !== eventAfter(pod, 'listening', end.atMs);
  if (hasListened && (eventAfter(pod, 'listening', end.atMs)?.atMs ?? Infinity) > request.atMs)
    return [{ ...about, type: 'down', container: end.container, gapMs: 0 }];

  const listening = eventAfter(pod, 'listening', request.atMs);
  if (listening === undefined) return [];
  const gapMs = listening.atMs - (eventAfter(pod, 'routed')?.atMs ?? request.atMs);
  return [{ ...about, type: 'not-listening', port: listening.port, gapMs }];
}

/** The event with which a deleted pod has stopped answering, if that was before the end of a request. */
function stopOf(pod: PodRecord, deletingMs: number, request: RequestRecord): PodEvent | undefined {
  const endMs = request.atMs + request.durationMs;
  const first = (type: PodEventType, untilMs: number): PodEvent | undefined =>
    pod.events.find((event) => event.type === type && event.atMs >= deletingMs && event.atMs <= untilMs);
  // A connection breaks a moment before the end of its process is noted.
  const brokenMs = request.result === 'cut' || request.result === 502 ? endMs + lagMsMax : endMs;
  const closed = first('closed', request.atMs);
  return closed ?? first('closed', endMs) ?? first('killed', brokenMs) ?? first('signalled', endMs);
}

/** `unfit` is a new pod that is known to have failed the request. */
function lackOfPods(
  record: ScenarioRecord,
  workload: AppliedObject,
  request: RequestRecord,
  unfit?: PodRecord,
): readonly Loss[] {
  const pods = record.pods.filter((pod) => isSameObject(pod.workload, workload));
  const stopsMs = pods.flatMap((pod) => eventAfter(pod, 'deleting')?.atMs ?? []);
  const lacksAt = (atMs: number): boolean => {
    const lastStopMs = Math.max(0, ...stopsMs.filter((stopMs) => stopMs <= atMs));
    // A pod that only seems ready counts if the last old one has stopped because of that. Then its probe is to blame.
    const counts = (pod: PodRecord): boolean =>
      (eventAfter(pod, 'ready')?.atMs ?? Infinity) < lastStopMs ||
      (pod !== unfit && holdsAt(pod, 'listening', [], atMs));
    return !pods.some(
      (pod) => holdsAt(pod, 'ready', ['unready'], atMs) && !holdsAt(pod, 'deleting', [], atMs) && counts(pod),
    );
  };
  const wasStopped = pods.some((pod) => holdsAt(pod, 'deleting', [], request.atMs + request.durationMs));
  const times = [request.atMs, request.atMs + request.durationMs];
  if (request.pod === undefined) times.push(Math.max(0, request.atMs - lagMsMax));
  return wasStopped && times.some(lacksAt) ? [{ request, type: 'no-pod', gapMs: 0 }] : [];
}

/** A new pod whose answers were errors at first, and good from then on. */
function warmUpOf(record: ScenarioRecord, pod: PodRecord, request: RequestRecord): readonly Loss[] {
  const own = record.requests.filter((each) => each.pod === pod.uid && each.target === request.target);
  const good = own.find(({ isLost }) => !isLost);
  const routedMs = eventAfter(pod, 'routed')?.atMs ?? 0;
  if (routedMs === 0 || good === undefined || good.atMs < request.atMs) return [];
  const port = eventAfter(pod, 'listening')?.port;
  return [{ request, pod, type: 'warming-up', port, gapMs: good.atMs - routedMs }];
}
