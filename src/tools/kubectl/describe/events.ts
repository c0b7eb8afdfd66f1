import { ageText, type Event, type KubernetesObject } from '../../../kubernetes/api/index.ts';
import { type DescribeContext, read, readList } from './context.ts';
import type { Description } from './description-writer.ts';

/** Selects events by their object. Kubernetes: the fields of involvedObject. */
export interface EventSubject {
  readonly name: string;
  /** Empty for objects without a namespace. */
  readonly namespace: string;
  readonly kind?: string;
  readonly uid?: string;
}

/** An object as its events name it. */
export function subjectOf({ kind, metadata }: KubernetesObject): EventSubject {
  return { ...namesOf(metadata), ...(kind === undefined || kind === '' ? {} : { kind }) };
}

/** Selects events by the object's name, without its kind. */
export function namesOf({ name, namespace = '', uid }: KubernetesObject['metadata']): EventSubject {
  return { name, namespace, ...(uid === undefined || uid === '' ? {} : { uid }) };
}

/** The events about an object. Rejects with StatusError. Kubernetes: searchEvents. */
export function readEvents(context: DescribeContext, subject: EventSubject): Promise<readonly Event[]> {
  const fieldSelector = Object.entries(subject)
    .map(([field, value]: [string, string]) => `involvedObject.${field}=${value.replace(/[\\,=]/g, '\\$&')}`)
    .join(',');
  return readList<Event>(context, read.events, { namespace: subject.namespace, fieldSelector });
}

/** The table of events, the latest last. Kubernetes: DescribeEvents. */
export function writeEvents(out: Description, events: readonly Event[], nowMs: number): void {
  if (events.length === 0) return out.field(0, 'Events', '<none>');
  out.endColumns();
  out.line(0, 'Events:');
  const rows = events
    .toSorted((a, b) => compare(a.lastTimestamp ?? '', b.lastTimestamp ?? ''))
    .map((event) => [
      event.type,
      event.reason,
      eventAge(event, nowMs),
      event.source?.component || event.reportingComponent,
      (event.message ?? '').trim(),
    ]);
  out.table(1, ['Type', 'Reason', 'Age', 'From', 'Message'], rows, ['----', '------', '----', '----', '-------']);
}

/** When the event happened. For a repeated event: the last time, how often, and since when. */
export function eventAge(
  { eventTime, firstTimestamp, lastTimestamp, series, count = 0 }: Event,
  nowMs: number,
): string {
  const first = ageText(eventTime || firstTimestamp, nowMs);
  if (series) return `${ageText(series.lastObservedTime, nowMs)} (x${series.count ?? 0} over ${first})`;
  return count > 1 ? `${ageText(lastTimestamp, nowMs)} (x${count} over ${first})` : first;
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
