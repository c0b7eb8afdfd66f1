import { encodedJson } from '../../../kubernetes/api/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { ResourceCache } from '../watchcache/index.ts';
import type { ObjectStats } from './work-estimate.ts';

/** Sizes are measured again after this time. Kubernetes: storage/etcd3/metrics, a minute. */
const freshMs = 60_000;
/** Only this many objects are measured. Their average counts for all. */
const samplesMax = 10;

/** The number and the average size of a resource's objects. Kubernetes: object_count_tracker.go. */
export class ObjectStatistics {
  private readonly clock: Clock;
  private readonly sizes = new WeakMap<ResourceCache, { readonly bytes: number; readonly atMs: number }>();

  constructor(clock: Clock) {
    this.clock = clock;
  }

  of(cache: ResourceCache): ObjectStats {
    const count = cache.objects.size;
    if (count === 0) return { count, averageBytes: 0 };
    const nowMs = this.clock.elapsedMs();
    let known = this.sizes.get(cache);
    if (known === undefined || nowMs - known.atMs > freshMs || known.bytes === 0)
      this.sizes.set(cache, (known = { bytes: measure(cache), atMs: nowMs }));
    return { count, averageBytes: known.bytes };
  }
}

function measure(cache: ResourceCache): number {
  let bytes = 0;
  let samples = 0;
  for (const { object } of cache.objects.candidates({})) {
    bytes += encodedJson(object).length;
    if (++samples === samplesMax) break;
  }
  return samples === 0 ? 0 : Math.round(bytes / samples);
}
