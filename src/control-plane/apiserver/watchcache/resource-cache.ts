import { messageOf } from '../../../base/index.ts';
import { annotationInitialEventsEnd, type KubernetesObject, newStatusError } from '../../../kubernetes/api/index.ts';
import type { WatchEvent, WatchSink } from '../../../kubernetes/client/index.ts';
import type { KeyValue, StoreEvent } from '../../etcd/index.ts';
import type { CacheHost, CacheShape, ChangeListener, RunningWatch, WatchOptions } from './cache-types.ts';
import { CacheEvent, withRevision } from './cache-event.ts';
import { EventRing } from './event-ring.ts';
import { ObjectTable } from './object-table.ts';
import type { Selection } from './selection.ts';
import { keptBytes } from './kept-bytes.ts';
import { StoredKeys } from './stored-keys.ts';
import type { ValueReader } from './read-value.ts';
import { isWrittenHere } from './stored-object.ts';
import { closeWatcher, flushWatcher, presented, seenBy, type Watcher, Watchers } from './watchers.ts';

/** One resource in memory: its current objects, the latest events, and its watchers. */
export class ResourceCache {
  readonly prefix: string;
  readonly objects: ObjectTable;
  private readonly host: CacheHost;
  readonly keys: StoredKeys;
  private readonly watchers: Watchers;
  private readonly listeners: ChangeListener[] = [];
  private ring: EventRing;
  private undelivered: CacheEvent[] = [];
  private starting: Watcher[] = [];
  /** Changes that arrived before the cache was loaded. Undefined when it is loaded. */
  private held: StoreEvent[] | undefined;
  /** The cache was loaded at this revision. Older changes may still arrive from the store's watch. */
  private loadedRevision = 0;

  constructor(host: CacheHost, { prefix, namespaced, indexedFields }: CacheShape, reader: ValueReader) {
    this.host = host;
    this.prefix = prefix;
    this.keys = new StoredKeys(prefix, namespaced, reader, (line) => host.onProblem(line));
    this.objects = new ObjectTable(indexedFields);
    this.watchers = new Watchers(indexedFields);
    this.ring = new EventRing(host.revision);
  }

  /** The revision that all caches have reached. Listeners see the revision of their change. */
  get revision(): number {
    return this.host.revision;
  }

  /** The key of an object in the store, as in Kubernetes. */
  keyOf(namespace: string, name: string): string {
    return this.keys.of(namespace, name);
  }

  /** Calls listener for every change, and at once for every existing object. */
  onChange(listener: ChangeListener): void {
    this.listeners.push(listener);
    for (const entry of this.objects.candidates({})) this.tell(listener, entry.object, undefined);
  }

  /** Fills the cache with the state at a revision. */
  load(items: readonly KeyValue[], revision: number): void {
    this.ring = new EventRing(revision);
    this.loadedRevision = revision;
    this.held = undefined;
    this.keys.unreadable.clear();
    for (const item of items) {
      const { key, modRevision } = item;
      const [namespace, name] = this.keys.split(key);
      const object = this.keys.noteValue(item, namespace, name);
      if (object === undefined) continue;
      this.objects.add({ key, namespace, name, object, modRevision, gone: false });
      for (const listener of this.listeners) this.tell(listener, object, undefined);
    }
  }

  /** Keeps all changes until loadLate() is called. */
  holdBack(): void {
    this.held = [];
  }

  /** Fills a cache that was added while the server runs, and applies the changes that have arrived since. */
  loadLate(items: readonly KeyValue[], revision: number): void {
    const held = this.held ?? [];
    this.load(items, revision);
    for (const change of held) if (change.keyValue.modRevision > revision) this.apply(change);
  }

  /** Applies one change of the store. */
  apply(change: StoreEvent): void {
    if (this.held !== undefined) {
      this.held.push(change);
      return;
    }
    const { key, keyValue } = change;
    if (keyValue.modRevision <= this.loadedRevision) return;
    const [namespace, name] = this.keys.nameOf(keyValue);
    const entry = this.objects.get(namespace, name);
    const previous = entry?.object;
    let object = change.type === 'put' ? this.keys.noteValue(keyValue, namespace, name) : this.keys.noteDeletion(key);
    const revision = keyValue.modRevision;
    let type: WatchEvent['type'];
    if (object === undefined) {
      // A value that can't be read counts as deleted.
      if (entry?.key !== key) return this.host.notePast(revision, keyValue.value.bytes().length);
      object = isWrittenHere(keyValue.value, revision)
        ? (keyValue.value.object as KubernetesObject)
        : withRevision(entry.object, revision);
      type = 'DELETED';
      this.objects.remove(entry);
    } else if (entry === undefined) {
      type = 'ADDED';
      this.objects.add({ key, namespace, name, object, modRevision: revision, gone: false });
    } else {
      type = 'MODIFIED';
      this.objects.replace(entry, object, revision);
    }
    for (const listener of this.listeners) this.tell(listener, type === 'DELETED' ? undefined : object, previous);
    const event = new CacheEvent(type, object, previous, revision);
    this.ring.push(event);
    this.host.notePast(revision, keptBytes(previous, type === 'DELETED' ? undefined : object));
    if (this.watchers.size === 0) return;
    this.undelivered.push(event);
    this.host.wake(this);
  }

  /** Removes the events up to this revision, including it. Watches can't start before it any more. */
  forget(revision: number): void {
    this.ring.forget(revision);
  }

  /** The users with watches for the change at this revision, and how many. Empty if the event is too old. */
  watchersOf(revision: number): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    const event = this.ring.after(revision - 1)[0];
    if (event === undefined || event.revision !== revision) return counts;
    for (const watcher of this.watchers.all())
      if (seenBy(watcher, event) !== undefined) counts.set(watcher.user, (counts.get(watcher.user) ?? 0) + 1);
    return counts;
  }

  /** Starts a watch. No event is delivered before this returns. */
  watch(selection: Selection, sink: WatchSink, options: WatchOptions): RunningWatch {
    const watcher: Watcher = {
      user: options.user,
      selection,
      sink,
      bookmarks: options.bookmarks,
      typeMeta: options.typeMeta,
      present: options.present,
      afterRevision: this.host.revision,
      pending: [],
      closed: false,
      onClosed: options.onClosed,
    };
    const { afterRevision } = options;
    if (afterRevision === undefined) {
      for (const entry of this.objects.candidates(selection)) {
        if (selection.matches === undefined || selection.matches(entry.object))
          watcher.pending.push(presented(watcher, { type: 'ADDED', object: entry.object }));
      }
      if (options.initialEventsEnd)
        watcher.pending.push(this.bookmark(options.typeMeta, { [annotationInitialEventsEnd]: 'true' }));
    } else if (afterRevision < this.ring.oldestRevision) {
      const message = `too old resource version: ${afterRevision} (${this.ring.oldestRevision})`;
      const error = newStatusError(410, 'Expired', message);
      queueMicrotask(() => closeWatcher(watcher, error));
      return { dispose: () => this.stop(watcher), end: () => undefined };
    } else {
      if (afterRevision > watcher.afterRevision) watcher.afterRevision = afterRevision;
      for (const event of this.ring.after(afterRevision)) {
        const seen = seenBy(watcher, event);
        if (seen !== undefined) watcher.pending.push(presented(watcher, seen));
      }
    }
    this.watchers.add(watcher);
    if (watcher.pending.length > 0) {
      this.starting.push(watcher);
      this.host.wake(this);
    }
    return { dispose: () => this.stop(watcher), end: () => this.end(watcher) };
  }

  /** Delivers all waiting events to the watchers. */
  deliver(): void {
    const events = this.undelivered;
    const { starting } = this;
    this.undelivered = [];
    this.starting = [];
    this.watchers.deliver(events);
    for (const watcher of starting) flushWatcher(watcher);
  }

  /** Sends a bookmark with the current revision to each watcher that wants bookmarks. */
  sendBookmarks(): void {
    if (this.watchers.size === 0) return;
    let bookmark: WatchEvent | undefined;
    for (const { bookmarks, closed, sink, typeMeta } of this.watchers.all()) {
      if (!bookmarks || closed) continue;
      if (bookmark?.object.apiVersion !== typeMeta.apiVersion) bookmark = this.bookmark(typeMeta);
      sink.onEvents([bookmark]);
    }
  }

  /** Ends every watch. */
  closeWatchers(): void {
    this.deliver();
    for (const watcher of this.watchers.all()) {
      this.watchers.remove(watcher);
      closeWatcher(watcher, undefined);
    }
  }

  /** Removes all objects. load() must be called afterwards. */
  clear(): void {
    for (const entry of [...this.objects.candidates({})]) {
      this.objects.remove(entry);
      for (const listener of this.listeners) this.tell(listener, undefined, entry.object);
    }
  }

  /** Kubernetes: cacher, the bookmark before a watch's deadline. */
  private end(watcher: Watcher): void {
    this.deliver();
    if (watcher.closed) return;
    this.watchers.remove(watcher);
    if (watcher.bookmarks) watcher.pending.push(this.bookmark(watcher.typeMeta));
    closeWatcher(watcher, undefined);
  }

  private stop(watcher: Watcher): void {
    if (watcher.closed) return;
    watcher.closed = true;
    this.watchers.remove(watcher);
    watcher.onClosed?.();
  }

  private bookmark(typeMeta: WatchOptions['typeMeta'], annotations?: Readonly<Record<string, string>>): WatchEvent {
    const metadata = { resourceVersion: String(this.host.revision), ...(annotations && { annotations }) };
    return {
      type: 'BOOKMARK',
      object: Object.freeze({ ...typeMeta, metadata: Object.freeze(metadata) }) as unknown as KubernetesObject,
    };
  }

  /** A strange object from another writer may make a listener fail. The others must still get it. */
  private tell(
    listener: ChangeListener,
    object: KubernetesObject | undefined,
    previous: KubernetesObject | undefined,
  ): void {
    try {
      listener(object, previous);
    } catch (error) {
      this.host.onProblem(`${this.prefix}: ${(object ?? previous)?.metadata.name} can't be used: ${messageOf(error)}`);
    }
  }
}
