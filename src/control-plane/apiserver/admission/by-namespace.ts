import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { ResourceCache } from '../watchcache/index.ts';

const none: readonly never[] = Object.freeze([]);

/** The objects of a resource by namespace, sorted by name. For a namespace without objects, a lookup is very quick. */
export class ByNamespace<T extends KubernetesObject> {
  private readonly cache: ResourceCache;
  private readonly lists = new Map<string, readonly T[] | undefined>();

  constructor(cache: ResourceCache) {
    this.cache = cache;
    cache.onChange((object, previous) => {
      const namespace = (object ?? previous)?.metadata.namespace ?? '';
      if (object === undefined && this.cache.objects.list({ namespace }).length === 0) this.lists.delete(namespace);
      else this.lists.set(namespace, undefined);
    });
  }

  get(namespace: string): readonly T[] {
    if (!this.lists.has(namespace)) return none;
    let list = this.lists.get(namespace);
    if (list === undefined) {
      list = this.cache.objects.list({ namespace }) as unknown as T[];
      this.lists.set(namespace, list);
    }
    return list;
  }
}
