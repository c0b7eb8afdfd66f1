/** Reads the record of a pod. Pure. */
import type { PodEventType, PodRecord } from '../../../formats/messages/index.ts';
import { eventAfter, holdsAt } from '../../../why/index.ts';

const never = Number.POSITIVE_INFINITY;
/** No computer is so busy that a program which wants to end needs longer. */
const longKillMsMin = 10_000;

/** When one of these events came first. Infinity if none has. */
export const timeOf = (pod: PodRecord, ...types: readonly PodEventType[]): number =>
  Math.min(...types.map((type) => eventAfter(pod, type)?.atMs ?? never));

/** True if one of these events is in the record. */
export const hasHad = (pod: PodRecord, ...types: readonly PodEventType[]): boolean => timeOf(pod, ...types) < never;

/** By default at the end of the record. */
export const isRoutedAt = (pod: PodRecord, timeMs = never): boolean => holdsAt(pod, 'routed', ['unrouted'], timeMs);

/** The open ports to which a Service leads, by default at the end of the record. */
export function openPortsAt({ events }: PodRecord, timeMs = never): readonly number[] {
  const open = new Set<number>();
  for (const { type, port = 0 } of events.filter(({ atMs }) => atMs <= timeMs)) {
    if (type === 'listening') open.add(port);
    if (type === 'closed') open.delete(port);
  }
  return [...open];
}

/** True if all ports are open that the pod ever opens. */
export function isListeningAt(pod: PodRecord, timeMs: number): boolean {
  const open = openPortsAt(pod, timeMs);
  return open.length > 0 && pod.events.every(({ type, port = 0 }) => type !== 'listening' || open.includes(port));
}

/** True if a pod is ready, listens, and has not been asked to stop. */
export const isAvailableAt = (pod: PodRecord, timeMs: number): boolean =>
  timeOf(pod, 'deleting') > timeMs && holdsAt(pod, 'ready', ['unready'], timeMs) && isListeningAt(pod, timeMs);

/** True if a container of a deleted pod was killed long after its stop signal. */
export function isLongKill({ events }: PodRecord, container: string | undefined): boolean {
  const timeOfOwn = (type: string): number | undefined =>
    events.findLast((event) => event.type === type && event.container === container)?.atMs;
  const signalledMs = timeOfOwn('signalled') ?? never;
  return (timeOfOwn('killed') ?? 0) - signalledMs >= longKillMsMin;
}
