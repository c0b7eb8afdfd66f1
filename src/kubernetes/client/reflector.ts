import type { Disposable } from '../../base/index.ts';
import { annotationInitialEventsEnd, hasReason, type KubernetesObject, type StatusError } from '../api/index.ts';
import type { Clock } from '../../platform/index.ts';
import type { ResourceClient } from './client.ts';
import { objectKey } from './indexer.ts';
import type { WatchEvent } from './transport.ts';

/** The store that a reflector keeps up to date. */
export interface ReflectorTarget<T extends KubernetesObject> {
  /** Receives the whole state at one revision: at the start, and each time when the watch could not continue. */
  replace(items: readonly T[]): void;
  /** Receives the changes after that, in order. BOOKMARK events are left out. */
  apply(events: readonly WatchEvent<T>[]): void;
}

export interface ReflectorOptions<T extends KubernetesObject> {
  readonly resource: ResourceClient<T>;
  readonly selection: ReflectorSelection;
  readonly clock: Clock;
  readonly target: ReflectorTarget<T>;
  /** Reads the first state from the watch itself (sendInitialEvents) if the server can. Default: list, then watch. */
  readonly watchList?: boolean;
  /** Called after each failed list or watch. The reflector tries again by itself. */
  readonly onError?: (error: unknown) => void;
}

export interface ReflectorSelection {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
}

export interface Reflector extends Disposable {
  /** Says that the server is about to serve the resource, so that a reflector which waits for that asks soon. */
  expectServed(): void;
}

/** Waits after failures: 800 ms, doubled up to 30 s, reset after 2 min. As client-go's reflector, without jitter. */
const backoffMsInitial = 800;
const backoffMsMax = 30_000;
const backoffResetMs = 120_000;
/** A watch that ends sooner than this without an event counts as a failure. Kubernetes: "very short watch". */
const shortWatchMs = 1000;
/** For so long after expectServed, a resource that is not served is asked for often. */
const expectedMs = 5000;

/**
 * Keeps a target equal to the server's state. It lists, then watches from the list's revision. An interrupted watch
 * continues at the last revision seen. If the server no longer has that revision (410), the reflector lists again.
 * Kubernetes: client-go tools/cache, Reflector.
 */
export function startReflector<T extends KubernetesObject>(options: ReflectorOptions<T>): Reflector {
  const { resource, selection, clock, target } = options;
  let disposed = false;
  let watch: Disposable | undefined;
  let timer: Disposable | undefined;
  let resourceVersion = '0';
  let watchListWorks = options.watchList ?? false;
  let lastListMs = Number.NEGATIVE_INFINITY;
  let failures = 0;
  let lastFailureMs = Number.NEGATIVE_INFINITY;
  let isUnserved = false;
  let expectedAtMs = Number.NEGATIVE_INFINITY;

  const afterBackoff = (run: () => void) => {
    const nowMs = clock.elapsedMs();
    if (nowMs - lastFailureMs > backoffResetMs) failures = 0;
    lastFailureMs = nowMs;
    const delayMs = Math.min(backoffMsMax, backoffMsInitial * 2 ** failures++);
    timer?.dispose();
    timer = clock.schedule(delayMs, run);
  };

  const relist = (fromResourceVersion: string) => {
    if (disposed) return;
    isUnserved = false;
    resourceVersion = fromResourceVersion;
    lastListMs = clock.elapsedMs();
    if (watchListWorks) return startWatch(true);
    resource
      .list({ ...selection, ...(fromResourceVersion === '' ? {} : { resourceVersion: fromResourceVersion }) })
      .then(
        (list) => {
          if (disposed) return;
          resourceVersion = list.metadata.resourceVersion;
          target.replace(list.items);
          startWatch(false);
        },
        (error: unknown) => {
          if (disposed) return;
          if (hasReason(error, 'NotFound')) return waitUntilServed();
          options.onError?.(error);
          afterBackoff(() => relist(isExpired(error) ? '' : fromResourceVersion));
        },
      );
  };

  /** Treats a resource that the server does not have (yet) as empty, so that no one waits for it. Tries again later. */
  const waitUntilServed = () => {
    target.replace([]);
    isUnserved = true;
    timer?.dispose();
    const isExpected = clock.elapsedMs() - expectedAtMs < expectedMs;
    timer = clock.schedule(isExpected ? backoffMsInitial : backoffMsMax, () => relist('0'));
  };

  const startWatch = (withInitialEvents: boolean) => {
    if (disposed) return;
    const startedMs = clock.elapsedMs();
    let anyEvent = false;
    let initial: Map<string, T> | undefined = withInitialEvents ? new Map() : undefined;
    let closed = false;
    const sink = {
      onEvents(events: readonly WatchEvent<T>[]) {
        if (disposed || closed) return;
        anyEvent = true;
        if (initial !== undefined) {
          const rest = collectInitialEvents(initial, events);
          if (rest === undefined) return;
          const items = [...initial.values()];
          initial = undefined;
          target.replace(items);
          resourceVersion = events[events.length - 1 - rest.length]?.object.metadata.resourceVersion ?? resourceVersion;
          events = rest;
        }
        const last = events[events.length - 1];
        if (last === undefined) return;
        resourceVersion = last.object.metadata.resourceVersion;
        const changes = events.some(isBookmark) ? events.filter((event) => !isBookmark(event)) : events;
        if (changes.length > 0) target.apply(changes);
      },
      onClose(error: StatusError | undefined) {
        if (disposed || closed) return;
        closed = true;
        watch = undefined;
        if (hasReason(error, 'NotFound')) return waitUntilServed();
        if (error !== undefined && !isExpired(error)) options.onError?.(error);
        if (withInitialEvents && hasReason(error, 'Invalid', 'BadRequest')) {
          watchListWorks = false; // the server does not support watch-list
          return relist(resourceVersion);
        }
        if (isExpired(error)) {
          if (clock.elapsedMs() - lastListMs < shortWatchMs) afterBackoff(() => relist(''));
          else relist('');
        } else if (initial !== undefined) afterBackoff(() => relist(resourceVersion));
        else if (error !== undefined || (!anyEvent && clock.elapsedMs() - startedMs < shortWatchMs))
          afterBackoff(() => startWatch(false));
        else startWatch(false);
      },
    };
    const started = resource.watch(
      {
        ...selection,
        allowWatchBookmarks: true,
        ...(resourceVersion === '' ? {} : { resourceVersion }),
        ...(withInitialEvents ? { sendInitialEvents: true, resourceVersionMatch: 'NotOlderThan' as const } : {}),
      },
      sink,
    );
    if (closed || disposed)
      started.dispose(); // the server closed the watch before watch() returned
    else watch = started;
  };

  relist('0');
  return {
    expectServed() {
      expectedAtMs = clock.elapsedMs();
      if (!isUnserved) return;
      timer?.dispose();
      relist('0');
    },
    dispose() {
      disposed = true;
      timer?.dispose();
      watch?.dispose();
      watch = undefined;
    },
  };
}

/** Adds initial events to items. Returns the events after the final bookmark, or undefined if it is not here yet. */
function collectInitialEvents<T extends KubernetesObject>(
  items: Map<string, T>,
  events: readonly WatchEvent<T>[],
): readonly WatchEvent<T>[] | undefined {
  for (const [index, event] of events.entries()) {
    if (isBookmark(event)) {
      if (event.object.metadata.annotations?.[annotationInitialEventsEnd] === 'true') return events.slice(index + 1);
    } else if (event.type === 'DELETED') items.delete(objectKey(event.object));
    else items.set(objectKey(event.object), event.object);
  }
  return undefined;
}

const isBookmark = (event: WatchEvent) => event.type === 'BOOKMARK';
const isExpired = (error: unknown) => hasReason(error, 'Expired', 'Gone');
