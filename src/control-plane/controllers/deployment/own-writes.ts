import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { Clock } from '../../../platform/index.ts';

/** The cache never shows a write if the object was deleted while the watch was cut. So nobody waits longer than this. */
export const cacheWaitMsMax = 60_000;

/**
 * Knows if the cache shows the ReplicaSets as each Deployment has last written them. A pass that misses a new or grown
 * ReplicaSet would give the same room of maxSurge to another one.
 */
export class OwnWrites {
  private readonly clock: Clock;
  private readonly byKey = new Map<string, { readonly version: number; readonly atMs: number }>();
  private seenVersion = 0;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  wrote(key: string, { metadata }: KubernetesObject): void {
    this.byKey.set(key, { version: Number(metadata.resourceVersion), atMs: this.clock.elapsedMs() });
  }

  /** Says that the cache shows this version. A watch keeps the order, so it also shows all that is older. */
  saw({ metadata }: KubernetesObject): void {
    this.seenVersion = Math.max(this.seenVersion, Number(metadata.resourceVersion));
  }

  isCacheBehind(key: string): boolean {
    const { version = 0, atMs = 0 } = this.byKey.get(key) ?? {};
    const isBehind = version > this.seenVersion && this.clock.elapsedMs() - atMs < cacheWaitMsMax;
    if (!isBehind) this.byKey.delete(key);
    return isBehind;
  }
}
