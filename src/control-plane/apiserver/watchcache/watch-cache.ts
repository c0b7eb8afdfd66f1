import { addTo, type Disposable } from '../../../base/index.ts';
import {
  allKeys,
  type KeyValue,
  prefixRangeEnd,
  type Store,
  type StoreError,
  type StoreEvent,
} from '../../etcd/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { History } from './history-memory.ts';
import type { CacheHost, CacheShape } from './cache-types.ts';
import { registryPrefix } from './keys.ts';
import type { ValueReader } from './read-value.ts';
import { ResourceCache } from './resource-cache.ts';

/** Kubernetes: cacher's bookmark frequency. */
const bookmarkIntervalMs = 60_000;
/** If the store was not available, the caches are loaded again after this time. */
const retryMs = 1000;
const ownKeys = { key: registryPrefix, rangeEnd: prefixRangeEnd(registryPrefix) };
/** The memory for a change in the store's history, without its key and value. */
const changeBytes = 200;

/** The caches of all resources. One watch on the store feeds them, so all have the same revision. */
export class WatchCache implements CacheHost {
  revision = 0;
  /** False before the first read of the store. Also false if its history was lost, until all is read again. */
  isLoaded = false;
  /** The memory that the history of all resources needs, here and in the store. */
  readonly history = new History();
  /** Called when the history has grown. */
  onHistory: (() => void) | undefined;
  isStopped = false;
  readonly onProblem: (line: string) => void;
  private readonly store: Store;
  private readonly clock: Clock;
  private readonly caches = new Map<string, ResourceCache>();
  private lastCache: ResourceCache | undefined;
  private awake: { deliver(): void }[] = [];
  private waiting: { readonly revision: number; readonly resolve: () => void }[] = [];
  private storeWatch: Disposable | undefined;
  private timer: Disposable | undefined;
  private retryTimer: Disposable | undefined;

  constructor(store: Store, clock: Clock, onProblem: (line: string) => void) {
    this.onProblem = onProblem;
    this.store = store;
    this.clock = clock;
  }

  /** The cache of a resource. While the server runs, use add() for new ones. */
  resource(shape: CacheShape, reader: ValueReader): ResourceCache {
    const { prefix } = shape;
    const known = this.caches.get(prefix);
    if (known !== undefined) return known;
    const cache = new ResourceCache(this, shape, reader);
    this.caches.set(prefix, cache);
    return cache;
  }

  /** Adds the cache of a new resource while the server runs. Resolves when the cache has all of its objects. */
  async add(shape: CacheShape, reader: ValueReader): Promise<ResourceCache> {
    const { prefix } = shape;
    const known = this.caches.get(prefix);
    if (known !== undefined) return known;
    const cache = this.resource(shape, reader);
    if (!this.isLoaded) return cache;
    cache.holdBack();
    const { items, revision } = await this.store
      .range({ key: prefix, rangeEnd: prefixRangeEnd(prefix) })
      .catch((error: unknown) => {
        this.remove(cache);
        throw error;
      });
    await this.whenFresh(revision);
    if (this.caches.get(prefix) === cache) cache.loadLate(items, revision);
    return cache;
  }

  /** Removes the cache of a resource that is no longer served, and ends its watches. */
  remove(cache: ResourceCache): void {
    if (this.caches.get(cache.prefix) !== cache) return;
    this.caches.delete(cache.prefix);
    if (this.lastCache === cache) this.lastCache = undefined;
    cache.closeWatchers();
  }

  /** Reads all objects, and then follows the store. */
  async start(): Promise<void> {
    await this.load();
    this.scheduleBookmarks();
  }

  stop(): void {
    this.isStopped = true;
    this.isLoaded = false;
    this.storeWatch?.dispose();
    this.timer?.dispose();
    this.retryTimer?.dispose();
    for (const cache of this.caches.values()) cache.closeWatchers();
    this.releaseWaiting(Number.POSITIVE_INFINITY);
  }

  /** True if the caches have all confirmed writes. */
  isFresh(): boolean {
    return this.store.status().revision <= this.revision;
  }

  /** Waits for all confirmed writes, or for revision if it is given. Returns undefined if it needn't wait. */
  whenFresh(revision?: number): Promise<void> | undefined {
    const wanted = revision ?? this.store.status().revision;
    if (wanted <= this.revision) return undefined;
    return new Promise((resolve) => this.waiting.push({ revision: wanted, resolve }));
  }

  /** True if the store has no object. Keys of others don't count. */
  isEmpty(): boolean {
    return [...this.caches.values()].every(({ objects }) => objects.size === 0);
  }

  wake(cache: { deliver(): void }): void {
    if (this.awake.length === 0) void Promise.resolve().then(() => this.deliverAll()); // queueMicrotask is slower
    if (!this.awake.includes(cache)) this.awake.push(cache);
  }

  notePast(revision: number, bytes: number): void {
    this.history.note(revision, bytes);
    this.onHistory?.();
  }

  /** Removes the events of all resources up to this revision, including it. */
  forget(revision: number): void {
    for (const cache of this.caches.values()) cache.forget(revision);
    this.history.forget(revision);
  }

  private deliverAll(): void {
    const { awake } = this;
    this.awake = [];
    for (const cache of awake) cache.deliver();
  }

  private async load(): Promise<void> {
    const { items, revision } = await this.store.range(ownKeys);
    if (this.isStopped) return;
    this.revision = revision;
    const byCache = new Map<ResourceCache | undefined, KeyValue[]>();
    for (const item of items) addTo(byCache, this.cacheOf(item.key), item);
    for (const cache of [...this.caches.values()]) cache.load(byCache.get(cache) ?? [], revision);
    this.isLoaded = true;
    this.storeWatch = this.store.watch({
      ...allKeys, // so that the caches' revision also follows the keys of other programs
      startRevision: revision + 1,
      onEvents: (events, eventRevision) => this.onStoreEvents(events, eventRevision),
      onClose: (error) => this.onStoreClosed(error),
    });
    this.releaseWaiting(revision);
  }

  private onStoreEvents(events: readonly StoreEvent[], revision: number): void {
    this.revision = revision;
    for (const event of events) {
      const cache = this.cacheOf(event.key);
      if (cache !== undefined) cache.apply(event);
      else this.notePast(revision, changeBytes + event.key.length + event.keyValue.value.bytes().length);
    }
    if (this.waiting.length > 0) this.releaseWaiting(revision);
  }

  private onStoreClosed(error: StoreError): void {
    if (this.isStopped || error.code === 'closed') return;
    this.isLoaded = false;
    // The store no longer has the changes since our revision. So we read everything again, and all watchers must do the
    // same.
    for (const cache of this.caches.values()) {
      cache.closeWatchers();
      cache.clear();
    }
    const retry = () => {
      this.load().catch(() => {
        if (!this.isStopped) this.retryTimer = this.clock.schedule(retryMs, retry);
      });
    };
    retry();
  }

  private releaseWaiting(revision: number): void {
    const ready = this.waiting.filter((wait) => wait.revision <= revision);
    if (ready.length === 0) return;
    this.waiting = this.waiting.filter((wait) => wait.revision > revision);
    for (const wait of ready) wait.resolve();
  }

  private scheduleBookmarks(): void {
    this.timer = this.clock.schedule(bookmarkIntervalMs, () => {
      for (const cache of this.caches.values()) cache.sendBookmarks();
      this.scheduleBookmarks();
    });
  }

  /** Finds the cache by the first one or two path segments after /registry/. */
  cacheOf(key: string): ResourceCache | undefined {
    if (this.lastCache !== undefined && key.startsWith(this.lastCache.prefix)) return this.lastCache;
    if (!key.startsWith(registryPrefix)) return undefined;
    const first = key.indexOf('/', registryPrefix.length) + 1;
    if (first === 0) return undefined;
    const cache = this.caches.get(key.slice(0, first)) ?? this.caches.get(key.slice(0, key.indexOf('/', first) + 1));
    if (cache !== undefined) this.lastCache = cache;
    return cache;
  }
}
