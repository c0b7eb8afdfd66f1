import { addToSet, removeFromSet } from '../../../base/index.ts';
import type { KubernetesObject, StatusError } from '../../../kubernetes/api/index.ts';
import type { WatchEvent, WatchSink } from '../../../kubernetes/client/index.ts';
import type { CacheEvent } from './cache-event.ts';
import type { IndexedField, Selection } from './selection.ts';

/** A watch. Its events wait here until the cache's next delivery. */
export interface Watcher {
  /** The user that watches. */
  readonly user: string;
  readonly selection: Selection;
  readonly sink: WatchSink;
  readonly bookmarks: boolean;
  readonly typeMeta: { readonly apiVersion: string; readonly kind: string };
  /** Changes objects before they are delivered, for example into another API version. Undefined: as stored. */
  readonly present: ((object: KubernetesObject) => KubernetesObject) | undefined;
  /** Events up to this revision are not delivered, because the watcher has them or gets them in another way. */
  afterRevision: number;
  pending: WatchEvent[];
  closed: boolean;
  onClosed: (() => void) | undefined;
}

/**
 * The watchers of a resource, grouped by what they select. So an event for a pod on node-1 costs nothing for watchers
 * of other nodes, names and namespaces. Each watcher is in one group only: the one that excludes most events.
 */
export class Watchers {
  private readonly everything = new Set<Watcher>();
  /** For these, no index or namespace helps. Their selector checks every event. */
  private readonly filtered = new Set<Watcher>();
  private readonly byNamespace = new Map<string, Set<Watcher>>();
  private readonly byName = new Map<string, Set<Watcher>>();
  private readonly byIndex: readonly { readonly by: IndexedField; readonly watchers: Map<string, Set<Watcher>> }[];
  private count = 0;

  constructor(indexedFields: readonly IndexedField[]) {
    this.byIndex = indexedFields.map((by) => ({ by, watchers: new Map() }));
  }

  get size(): number {
    return this.count;
  }

  add(watcher: Watcher): void {
    const [sets, value] = this.groupOf(watcher.selection);
    if (sets instanceof Set) sets.add(watcher);
    else addToSet(sets, value, watcher);
    this.count++;
  }

  remove(watcher: Watcher): void {
    const [sets, value] = this.groupOf(watcher.selection);
    if (sets instanceof Set ? sets.delete(watcher) : removeFromSet(sets, value, watcher)) this.count--;
  }

  all(): Watcher[] {
    const all = [...this.everything, ...this.filtered];
    for (const groups of [this.byNamespace, this.byName, ...this.byIndex.map(({ watchers }) => watchers)])
      for (const group of groups.values()) for (const watcher of group) all.push(watcher);
    return all;
  }

  /** Delivers several events; each watcher gets them in one call. Watchers without a selector share one array. */
  deliver(events: readonly CacheEvent[]): void {
    const first = events[0];
    if (first === undefined || this.count === 0) return;
    const touched: Watcher[] = [];
    if (
      this.filtered.size + this.byNamespace.size + this.byName.size > 0 ||
      this.byIndex.some(({ watchers }) => watchers.size > 0)
    ) {
      for (const event of events) this.route(event, touched);
    }
    let shared: WatchEvent[] | undefined;
    for (const watcher of this.everything) {
      if (watcher.present === undefined && watcher.pending.length === 0 && watcher.afterRevision < first.revision) {
        shared ??= events.map(({ event }) => event);
        watcher.sink.onEvents(shared);
      } else {
        for (const event of events) offer(watcher, event, touched);
      }
    }
    for (const watcher of touched) flushWatcher(watcher);
  }

  private route(event: CacheEvent, touched: Watcher[]): void {
    for (const watcher of this.filtered) offer(watcher, event, touched);
    const { metadata } = event.event.object;
    if (this.byNamespace.size > 0) offerAll(this.byNamespace.get(metadata.namespace ?? ''), event, touched);
    if (this.byName.size > 0) offerAll(this.byName.get(metadata.name), event, touched);
    for (const { by, watchers } of this.byIndex) {
      if (watchers.size === 0) continue;
      const after = by.value(event.event.object);
      offerAll(watchers.get(after), event, touched);
      if (event.previous === undefined) continue;
      const before = by.value(event.previous);
      if (before !== after) offerAll(watchers.get(before), event, touched);
    }
  }

  private groupOf(selection: Selection): readonly [Set<Watcher> | Map<string, Set<Watcher>>, string] {
    if (selection.name !== undefined) return [this.byName, selection.name];
    const { indexed } = selection;
    if (indexed !== undefined) {
      const index = this.byIndex.find(({ by }) => by.field === indexed.field);
      if (index !== undefined) return [index.watchers, indexed.value];
    }
    if (selection.namespace !== undefined) return [this.byNamespace, selection.namespace];
    return [selection.matches === undefined ? this.everything : this.filtered, ''];
  }
}

function offerAll(watchers: Set<Watcher> | undefined, event: CacheEvent, touched: Watcher[]): void {
  if (watchers !== undefined) for (const watcher of watchers) offer(watcher, event, touched);
}

function offer(watcher: Watcher, event: CacheEvent, touched: Watcher[]): void {
  if (event.revision <= watcher.afterRevision) return;
  const seen = seenBy(watcher, event);
  if (seen === undefined) return;
  if (watcher.pending.length === 0) touched.push(watcher);
  watcher.pending.push(presented(watcher, seen));
}

/** The event that a watcher gets because of its selection, or undefined if it gets none. */
export function seenBy(
  { selection: { namespace, name, matches } }: Watcher,
  event: CacheEvent,
): WatchEvent | undefined {
  const { metadata } = event.event.object;
  if (
    (namespace !== undefined && (metadata.namespace ?? '') !== namespace) ||
    (name !== undefined && metadata.name !== name)
  )
    return undefined;
  return event.convert(matches);
}

/** The event with the object as this watcher sees it. */
export function presented(watcher: Watcher, event: WatchEvent): WatchEvent {
  return watcher.present === undefined ? event : { type: event.type, object: watcher.present(event.object) };
}

/** Delivers the waiting events. */
export function flushWatcher(watcher: Watcher): void {
  if (watcher.closed || watcher.pending.length === 0) return;
  const events = watcher.pending;
  watcher.pending = [];
  watcher.sink.onEvents(events);
}

/** Ends a watch. Its sink is called only once. */
export function closeWatcher(watcher: Watcher, error: StatusError | undefined): void {
  if (watcher.closed) return;
  flushWatcher(watcher);
  watcher.closed = true;
  watcher.onClosed?.();
  watcher.sink.onClose(error);
}
