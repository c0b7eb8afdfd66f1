import type { KubernetesObject } from '../../../kubernetes/api/index.ts';

/**
 * Remembers versions of objects that a controller has replaced with its own writes. While the cache still shows such a
 * version, a pass would wrongly find nothing to do. So it waits until the cache shows the newer version.
 * Kubernetes: endpoint controller's staleEndpointsTracker, endpointslice's EndpointSliceTracker.
 */
export class ReplacedVersions {
  private readonly versions = new Map<string, string>();
  private readonly waiting = new Set<string>();

  /** Says that old was replaced by now. A write that changed nothing does not count. */
  replaced(old: KubernetesObject, now: KubernetesObject): void {
    const { uid, resourceVersion } = old.metadata;
    if (now.metadata.resourceVersion !== resourceVersion) this.versions.set(uid, resourceVersion);
  }

  /** True if the cache shows a version that was already replaced. Then key waits for the cache. */
  isBehind(key: string, object: KubernetesObject): boolean {
    const isBehind = this.versions.get(object.metadata.uid) === object.metadata.resourceVersion;
    if (isBehind) this.waiting.add(key);
    return isBehind;
  }

  /** Says that the cache shows a newer version. Returns true if a pass waited for it. */
  arrived(key: string): boolean {
    return this.waiting.delete(key);
  }

  forget(object: KubernetesObject): void {
    this.versions.delete(object.metadata.uid);
  }
}
