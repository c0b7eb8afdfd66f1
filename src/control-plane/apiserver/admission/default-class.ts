import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { ResourceCache } from '../watchcache/index.ts';

/** Finds the class that is marked as default, and remembers it until the classes change. Of several, the first counts. */
export function defaultClassOf<T extends KubernetesObject>(
  classes: ResourceCache,
  isDefault: (each: T) => boolean,
  order: (a: T, b: T) => number = newestFirst,
): () => T | undefined {
  let marked: readonly T[] | undefined;
  classes.onChange(() => {
    marked = undefined;
  });
  return () => (marked ??= (classes.objects.list({}) as T[]).filter(isDefault).sort(order))[0];
}

function newestFirst({ metadata: a }: KubernetesObject, { metadata: b }: KubernetesObject): number {
  if (a.creationTimestamp !== b.creationTimestamp) return a.creationTimestamp > b.creationTimestamp ? -1 : 1;
  return a.name < b.name ? -1 : 1;
}
