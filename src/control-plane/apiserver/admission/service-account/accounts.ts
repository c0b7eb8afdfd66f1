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

/** Finds service accounts, and waits for the default one if necessary. */
export class Accounts {
  private readonly cache: ResourceCache;
  private readonly clock: Clock;
  private readonly random: Random;
  private readonly waiting = new Map<string, Set<Waiter>>();

  constructor(cache: ResourceCache, clock: Clock, random: Random) {
    this.cache = cache;
    this.clock = clock;
    this.random = random;
    cache.onChange((object) => {
      if (this.waiting.size === 0 || object?.metadata.name !== defaultAccount) return;
      for (const waiter of this.waiting.get(object.metadata.namespace ?? '') ?? []) waiter(object as ServiceAccount);
    });
  }

  get(namespace: string, name: string): ServiceAccount | undefined {
    return this.cache.objects.get(namespace, name)?.object as ServiceAccount | undefined;
  }

  /** Resolves with the namespace's default account, or with undefined if it does not appear in time. */
  whenDefault(namespace: string): Promise<ServiceAccount | undefined> {
    return new Promise((resolve) => {
      const waiters = this.waiting.get(namespace) ?? new Set();
      this.waiting.set(namespace, waiters);
      const end: Waiter = (account) => {
        timer.dispose();
        waiters.delete(end);
        if (waiters.size === 0) this.waiting.delete(namespace);
        resolve(account);
      };
      const timer = this.clock.schedule(pauses * (pauseMsMin + Math.floor(this.random.next() * pauseMsRange)), () =>
        end(undefined),
      );
      waiters.add(end);
    });
  }
}
