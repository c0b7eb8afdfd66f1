import type { Disposable } from '../../base/index.ts';
import { type Event, type KubernetesObject, parseOptionalTime } from '../../kubernetes/api/index.ts';
import type { Store } from '../etcd/index.ts';
import type { Clock } from '../../platform/index.ts';
import { deleteOperation } from './registry/commit.ts';
import { jsonBytes } from './registry/object-size.ts';
import type { ResourceCache } from './watchcache/index.ts';

/** Kubernetes: --event-ttl. */
const eventTtlMs = 3_600_000;
/**
 * The size of all Events as JSON. About 2,500 of them are always allowed, or ten for each pod if that is more, up to
 * 80,000. Upstream has no limit, because it keeps them on disk.
 */
const eventBytesMin = 2 * 1024 * 1024;
const eventBytesMax = 64 * 1024 * 1024;
const eventBytesOfPod = 8 * 1024;

export interface EventExpiryOptions {
  readonly events: ResourceCache;
  readonly pods: ResourceCache;
  readonly store: Store;
  readonly clock: Clock;
}

interface Waiting {
  readonly object: KubernetesObject;
  readonly dueMs: number;
  readonly bytes: number;
}

/** Removes Events an hour after their last change. If they need too much memory, removes the oldest ones earlier. */
export class EventExpiry {
  private readonly cache: ResourceCache;
  private readonly pods: ResourceCache;
  private readonly store: Store;
  private readonly clock: Clock;
  /** By uid. A written Event goes to the end, so the first one always expires first. */
  private readonly waiting = new Map<string, Waiting>();
  private bytes = 0;
  private timer: Disposable | undefined;
  private isDueNow = false;
  private stopped = false;

  constructor({ events, pods, store, clock }: EventExpiryOptions) {
    this.cache = events;
    this.pods = pods;
    this.store = store;
    this.clock = clock;
  }

  /** Must be called after the cache is filled. */
  start(): void {
    const nowMs = this.clock.nowMs();
    const present = this.cache.objects
      .list({})
      .map((object) => ({ object, writtenMs: lastWrittenMs(object as Event, nowMs) }));
    for (const { object, writtenMs } of present.sort((a, b) => a.writtenMs - b.writtenMs)) this.add(object, writtenMs);
    let replaying = true;
    this.cache.onChange((object, previous) => {
      if (replaying) return;
      if (previous !== undefined) this.drop(previous.metadata.uid);
      if (object !== undefined) this.add(object, this.clock.nowMs());
      this.schedule();
    });
    replaying = false;
    this.schedule();
  }

  stop(): void {
    this.stopped = true;
    this.timer?.dispose();
  }

  private isFull(): boolean {
    return this.bytes > eventBytesMin && this.bytes > Math.min(eventBytesMax, this.pods.objects.size * eventBytesOfPod);
  }

  private add(object: KubernetesObject, writtenMs: number): void {
    const bytes = jsonBytes(object);
    this.waiting.set(object.metadata.uid, { object, dueMs: writtenMs + eventTtlMs, bytes });
    this.bytes += bytes;
  }

  private drop(uid: string): void {
    this.bytes -= this.waiting.get(uid)?.bytes ?? 0;
    this.waiting.delete(uid);
  }

  private schedule(): void {
    const isFull = this.isFull();
    // Finding the first entry passes all that were deleted before it, so it comes last.
    if (this.stopped || (this.timer !== undefined && (!isFull || this.isDueNow))) return;
    const [next] = this.waiting.values();
    if (next === undefined) return;
    this.timer?.dispose();
    this.isDueNow = isFull;
    this.timer = this.clock.schedule(isFull ? 0 : Math.max(0, next.dueMs - this.clock.nowMs()), () => this.expire());
  }

  private expire(): void {
    this.timer = undefined;
    const nowMs = this.clock.nowMs();
    for (const [uid, next] of this.waiting) {
      if (next.dueMs > nowMs && !this.isFull()) break;
      this.drop(uid);
      this.remove(next.object);
    }
    this.schedule();
  }

  private remove({ metadata: { namespace = '', name } }: KubernetesObject): void {
    const entry = this.cache.objects.get(namespace, name);
    if (entry === undefined) return;
    const { key, modRevision, object } = entry;
    // If somebody has just written it, it stays.
    this.store.txn({ compare: [{ key, modRevision }], operations: [deleteOperation(key, object)] }).catch(() => {
      if (this.cache.objects.get(namespace, name)?.object !== object) return;
      // The store can't be reached. It costs nothing in the meantime, or a full cache would try again at once.
      this.waiting.set(object.metadata.uid, { object, dueMs: this.clock.nowMs() + eventTtlMs, bytes: 0 });
      this.schedule();
    });
  }
}

function lastWrittenMs(event: Event, nowMs: number): number {
  const times = [
    event.lastTimestamp,
    event.series?.lastObservedTime,
    event.eventTime,
    event.metadata.creationTimestamp,
  ];
  return Math.max(...times.map((text) => parseOptionalTime(text) ?? Number.NEGATIVE_INFINITY), nowMs - eventTtlMs);
}
