import type * as vscode from 'vscode';
import { type Disposable, DisposableStore, jsonEqual, shortText, toDisposable } from '../../../../base/index.ts';
import {
  ageText,
  controllerOf,
  type Event,
  type KubernetesObject,
  type ObjectRef,
  resourceRefs,
} from '../../../../kubernetes/api/index.ts';
import type { Informer } from '../../../../kubernetes/client/index.ts';
import type { GraphEvent, GraphEvents } from '../../../protocol/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { Disclosure } from '../../editing/documents/disclosure.ts';
import { hidesEventsOf } from '../../editing/documents/hidden-cause.ts';
import { translateServerTexts } from '../../ui/l10n.ts';

/** What the events of workloads are read from. */
export interface EventSources {
  readonly session: Pick<ClusterSession, 'objects' | 'clock' | 'transport'> | undefined;
  readonly disclosure: Disclosure;
  readonly panel: Pick<vscode.WebviewPanel, 'visible'>;
}

const eventsMax = 5;
const messageLengthMax = 400;
/** Ages grow, so the events are sent again after this time even if none is new. */
const restMs = 1000;
/** New events are collected for so long. */
const batchMs = 100;
/** In a namespace with more pods, only their warnings are watched: each pod has several other events. */
const podsMax = 500;

/** Sends the last events of the workloads whose cards are open. Without any, or out of sight, it watches nothing. */
export class EventFeed implements Disposable {
  private readonly sources: () => EventSources;
  private readonly post: (message: GraphEvents) => void;
  private workloads: readonly ObjectRef[] = [];
  private watching: Disposable | undefined;

  constructor(sources: () => EventSources, post: (message: GraphEvents) => void) {
    this.sources = sources;
    this.post = post;
  }

  /** Starts anew. Call it without workloads when the session or the panel's visibility has changed. */
  follow(workloads: readonly ObjectRef[] = this.workloads): void {
    this.workloads = workloads;
    this.dispose();
    if (workloads.length === 0) return;
    const { session, panel } = this.sources();
    if (session !== undefined && panel.visible) this.watching = this.watch(session);
  }

  dispose(): void {
    this.watching?.dispose();
    this.watching = undefined;
  }

  private watch({ objects, clock, transport }: NonNullable<EventSources['session']>): Disposable {
    const disposables = new DisposableStore();
    const namespaces = new Set(this.workloads.map(({ namespace = '' }) => namespace));
    const informers = new Map([...namespaces].map((name) => [name, watchEvents(objects, name, disposables)]));
    const cards = this.workloads.map((workload) => ({ workload, family: new Set([workload.uid]) }));
    let sent: GraphEvents['byUid'] | undefined;
    let timer: Disposable | undefined;
    let hasNews = false;

    const send = (): void => {
      const byUid: Record<string, readonly GraphEvent[]> = {};
      for (const { workload, family } of cards) {
        const { namespace = '', uid = '' } = workload;
        if (hidesEventsOf(workload, this.sources().disclosure)) continue;
        addDependents(family, objects, namespace);
        const events = (informers.get(namespace) ?? []).flatMap(({ lister }) =>
          lister.listNamespace(namespace, ({ involvedObject }) => family.has(involvedObject.uid)),
        );
        byUid[uid] = lastOf(events).map((event) => toGraphEvent(event, transport.nowMs()));
      }
      if (!jsonEqual(byUid, sent)) this.post({ type: 'events', byUid });
      sent = byUid;
      hasNews = false;
      timer = clock.schedule(restMs, send);
    };
    const sendSoon = (): void => {
      if (hasNews) return;
      hasNews = true;
      timer?.dispose();
      timer = clock.schedule(batchMs, send);
    };
    for (const informer of [...informers.values()].flat())
      disposables.add(informer.addEventHandler({ onBatchEnd: sendSoon }));
    disposables.add(toDisposable(() => timer?.dispose()));
    return disposables;
  }
}

type Objects = ClusterSession['objects'];

function watchEvents(objects: Objects, namespace: string, until: DisposableStore): readonly Informer<Event>[] {
  const isLarge = objects.informer(resourceRefs.Pod).lister.listNamespace(namespace).length > podsMax;
  const selections = isLarge
    ? ['involvedObject.kind!=Pod', 'involvedObject.kind=Pod,type=Warning'].map((fieldSelector) => ({ fieldSelector }))
    : [{}];
  const informers = selections.map((selection) =>
    objects.borrow(resourceRefs.Event, until, { namespace, ...selection }),
  );
  return [...new Set(informers)];
}

/** Adds the uids of what a workload has made. A deleted pod stays in the family, so its events don't vanish. */
function addDependents(family: Set<string | undefined>, objects: Objects, namespace: string): void {
  const isMade = (object: KubernetesObject): boolean => family.has(controllerOf(object)?.uid ?? '');
  for (const resource of [resourceRefs.ReplicaSet, resourceRefs.Job, resourceRefs.Pod])
    for (const { metadata } of objects.informer<KubernetesObject>(resource).lister.listNamespace(namespace, isMade))
      family.add(metadata.uid);
}

/** The latest comes last, as in kubectl. Most times have only seconds, so the order of the writes decides within one. */
function lastOf(events: readonly Event[]): readonly Event[] {
  return events
    .map((event) => ({
      event,
      second: Math.floor(Date.parse(lastSeenOf(event)) / 1000),
      revision: Number(event.metadata.resourceVersion),
    }))
    .sort((a, b) => a.second - b.second || a.revision - b.revision)
    .slice(-eventsMax)
    .map(({ event }) => event);
}

const lastSeenOf = ({ series, lastTimestamp, eventTime, firstTimestamp, metadata }: Event): string =>
  series?.lastObservedTime || lastTimestamp || eventTime || firstTimestamp || String(metadata.creationTimestamp);

function toGraphEvent(event: Event, nowMs: number): GraphEvent {
  const { kind = '', name = '' } = event.involvedObject;
  return {
    age: ageText(lastSeenOf(event), nowMs),
    count: event.series?.count ?? event.count ?? 1,
    isWarning: event.type === 'Warning',
    reason: event.reason ?? '',
    object: `${kind.toLowerCase()}/${name}`,
    message: shortText(translateServerTexts((event.message ?? '').trim(), 'server'), messageLengthMax),
  };
}
