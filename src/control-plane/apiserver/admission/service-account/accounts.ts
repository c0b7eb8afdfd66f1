import { createDeferred } from '../../../../base/index.ts';
import type { ServiceAccount } from '../../../../kubernetes/api/index.ts';
import type { Clock, Random } from '../../../../platform/index.ts';
import type { ResourceCache } from '../../watchcache/index.ts';

/** The account that a controller creates in each namespace, shortly after the namespace. */
export const defaultAccount = 'default';
/** How long a pod waits for this account: nine pauses of 100 to 200 ms. Kubernetes: getServiceAccount. */
const pauses = 9;
const pauseMsMin = 100;
const pauseMsRange = 100;

type Waiter = (account: ServiceAccount | undefined) => void;

/** What the wait for an account needs. */
export interface WaitSources {
  readonly clock: Clock;
  readonly random: Random;
  /** The same result, but it rejects with a StatusError when the server stops. */
  untilStopped<T>(work: Promise<T>): Promise<T>;
}

/** Finds service accounts, and waits for the default one if necessary. */
export class Accounts {
  private readonly cache: ResourceCache;
  private readonly sources: WaitSources;
  private readonly waiting = new Map<string, Set<Waiter>>();

  constructor(cache: ResourceCache, sources: WaitSources) {
    this.cache = cache;
    this.sources = sources;
    cache.onChange((object) => {
      if (this.waiting.size === 0 || object?.metadata.name !== defaultAccount) return;
      for (const waiter of this.waiting.get(object.metadata.namespace ?? '') ?? []) waiter(object as ServiceAccount);
    });
  }

  get(namespace: string, name: string): ServiceAccount | undefined {
    return this.cache.objects.get(namespace, name)?.object as ServiceAccount | undefined;
  }

  /**
   * Resolves with the namespace's default account, or with undefined if it does not appear in time. Rejects with a
   * StatusError when the server stops.
   */
  async whenDefault(namespace: string): Promise<ServiceAccount | undefined> {
    const { clock, random, untilStopped } = this.sources;
    const { promise, resolve } = createDeferred<ServiceAccount | undefined>();
    const waiters = this.waiting.get(namespace) ?? new Set();
    this.waiting.set(namespace, waiters.add(resolve));
    const waitMs = pauses * (pauseMsMin + Math.floor(random.next() * pauseMsRange));
    const timer = clock.schedule(waitMs, () => resolve(undefined));
    try {
      return await untilStopped(promise);
    } finally {
      timer.dispose();
      waiters.delete(resolve);
      if (waiters.size === 0) this.waiting.delete(namespace);
    }
  }
}
