import type { App } from './app.ts';

/** The claims that an app's StatefulSets have made and that none of its pods uses, e.g. after scaling down. */
export function unusedClaimsOf({ workloads, sets }: App): readonly string[] {
  return workloads
    .flatMap(({ claims }) => claims ?? [])
    .filter((name) => !sets.some(({ pods }) => pods.uses.has(`PersistentVolumeClaim ${name}`)))
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1)); // data-2 comes before data-10
}
