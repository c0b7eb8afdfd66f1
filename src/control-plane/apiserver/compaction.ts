import type { Disposable } from '../../base/index.ts';
import { isSharedStore, type Store } from '../etcd/index.ts';
import type { Clock } from '../../platform/index.ts';
import type { WatchCache } from './watchcache/index.ts';

/** Kubernetes: --etcd-compaction-interval. */
const compactionIntervalMs = 300_000;
/** The history in memory may always be this large, and as large as the living objects if they need more. */
const pastBytesMin = 8 * 1024 * 1024;
/** It never needs more: only a slow list or a watch that resumes reads it, and they can begin again. */
const pastBytesMax = 128 * 1024 * 1024;
/** The approximate size of a living object. */
const objectBytes = 2048;
/** The store forgets so many revisions in one step, which takes about a millisecond. */
const revisionsPerStep = 2000;

export interface CompactionOptions {
  readonly store: Store;
  readonly watchCache: WatchCache;
  readonly clock: Clock;
}

/**
 * Every five minutes, the store and the caches forget everything that is older than five minutes. If the history gets
 * too large before that, they forget its older half. Kubernetes: storage/etcd3/compact.go, which has only the time
 * limit.
 */
export function startCompaction({ store, watchCache, clock }: CompactionOptions): Disposable {
  let revisionBefore = store.status().revision;
  let timer: Disposable;
  let early: Disposable | undefined;
  const disposal = new AbortController();
  let wantedRevision = 0;
  let isCompacting = false;
  /** Compacts in small steps, so that it never blocks the process for long. */
  const compactStore = async () => {
    if (isCompacting) return;
    isCompacting = true;
    try {
      for (;;) {
        const { compactRevision } = store.status();
        if (wantedRevision <= compactRevision || disposal.signal.aborted) break;
        // Others may have compacted a shared store without our knowledge. Small steps would all be refused.
        const step = isSharedStore(store) ? Number.POSITIVE_INFINITY : revisionsPerStep;
        await store.compact(Math.min(wantedRevision, compactRevision + step));
        await clock.sleep(0, disposal.signal);
      }
    } catch {
      // A failure does no harm: the next compaction forgets more.
    }
    isCompacting = false;
  };
  const forget = (revision: number) => {
    watchCache.forget(revision);
    wantedRevision = Math.max(wantedRevision, revision);
    void compactStore();
  };
  const compact = () => {
    timer = clock.schedule(compactionIntervalMs, compact);
    forget(revisionBefore);
    revisionBefore = store.status().revision;
  };
  const bytesMax = () => Math.max(pastBytesMin, Math.min(pastBytesMax, store.status().keyCount * objectBytes));
  const shrink = () => {
    early = undefined;
    const revision = watchCache.history.revisionWithin(bytesMax() / 2);
    if (revision !== undefined) forget(revision);
  };
  watchCache.onHistory = () => {
    if (early === undefined && watchCache.history.bytes > bytesMax()) early = clock.schedule(0, shrink);
  };
  timer = clock.schedule(compactionIntervalMs, compact);
  return {
    dispose() {
      watchCache.onHistory = undefined;
      timer.dispose();
      early?.dispose();
      disposal.abort();
    },
  };
}
