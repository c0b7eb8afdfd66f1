import { createDeferred } from '../../base/index.ts';
import { newStatusError, type StatusError } from '../../kubernetes/api/index.ts';
import { isSharedStore, type Store } from '../etcd/index.ts';
import type { Clock } from '../../platform/index.ts';
import { isWorthWaiting, newTooLargeRevision, storeFailure } from './store-errors.ts';
import type { WatchCache } from './watchcache/index.ts';

/** The caches may need this long for a revision that the store has. etcd gives a request the same time. */
const lagMsMax = 7000;
const retryMs = 200;

/** Keeps the API's guarantees if other servers write to the same store, so that this server's caches may be late. */
export class Freshness {
  private readonly store: Store;
  private readonly watchCache: WatchCache;
  private readonly clock: Clock;
  private readonly waiting = new Set<(error: StatusError) => void>();
  private readonly stopping = new AbortController();

  /** The clock is the machine's. */
  constructor(store: Store, watchCache: WatchCache, clock: Clock) {
    this.store = store;
    this.watchCache = watchCache;
    this.clock = clock;
  }

  /** False if this server sees each write at once. Then nobody needs the other methods. */
  get isShared(): boolean {
    return isSharedStore(this.store);
  }

  /** Waits until the caches have every write that anybody was told of. Rejects with a StatusError without a quorum. */
  async catchUp(): Promise<void> {
    await this.reach(await this.confirm());
  }

  /** The newest revision of the store. Rejects with a StatusError without a quorum. */
  confirm(): Promise<number> {
    return this.untilStopped(this.store.confirm?.() ?? Promise.resolve(0)).catch((error: unknown) => {
      throw storeFailure(error);
    });
  }

  /** Waits until the caches have a revision. Rejects with a StatusError if it takes too long. */
  async reach(revision: number): Promise<void> {
    const reached = this.watchCache.whenFresh(revision);
    if (reached === undefined) return;
    const { promise, resolve, reject } = createDeferred<void>();
    const timer = this.clock.schedule(lagMsMax, () => reject(newTooLargeRevision(revision, this.watchCache.revision)));
    void reached.then(resolve);
    await this.untilStopped(promise).finally(() => timer.dispose());
  }

  /** The same result, but it rejects with a StatusError when the server stops. */
  untilStopped<T>(work: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.watchCache.isStopped) reject(newStopped());
      else this.waiting.add(reject);
      void work.then(resolve, reject).then(() => this.waiting.delete(reject));
    });
  }

  /** Runs a step of the start. On a shared store it is tried until it works, or until the server stops. */
  async persistently(step: () => Promise<void>): Promise<void> {
    if (!this.isShared) return step();
    for (;;) {
      try {
        return await this.untilStopped(step());
      } catch (error) {
        if (this.watchCache.isStopped || !isWorthWaiting(error)) throw error;
        await this.untilStopped(this.clock.sleep(retryMs, this.stopping.signal));
      }
    }
  }

  stop(): void {
    for (const reject of this.waiting) reject(newStopped());
    this.waiting.clear();
    this.stopping.abort();
  }
}

/** The answer of a server that has stopped. Kubernetes: filters/waitgroup.go. */
export function newStopped(): StatusError {
  return newStatusError(503, 'ServiceUnavailable', 'apiserver is shutting down', { retryAfterSeconds: 1 });
}
