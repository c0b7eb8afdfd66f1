import type { Disposable } from '../../../base/index.ts';
import { type KubernetesObject, type ResourceRef, splitApiVersion } from '../../../kubernetes/api/index.ts';

/** A resource that the API serves, and its verbs. */
export interface ServedResource extends ResourceRef<KubernetesObject> {
  readonly verbs: readonly string[];
  readonly subresources?: readonly { readonly name: string }[];
}

/** The resources that the API serves, as discovery lists them. The API server's own table has this type, too. */
export interface ServedResources {
  all(): readonly ServedResource[];
  /** Calls listener when resources are added or removed. */
  onChange(listener: () => void): Disposable;
}

/** One version of each resource, because all versions show the same objects. Kubernetes: ServerPreferredResources. */
export function preferredResources(resources: ServedResources): readonly ServedResource[] {
  const seen = new Set<string>();
  return resources.all().filter((resource) => {
    const key = `${resource.group}/${resource.resource}`;
    if (seen.has(key)) return false;
    seen.add(key);
    return true;
  });
}

/** The resource of a kind, in any version of the group. Kubernetes: RESTMapper. */
export function resourceOfKind(
  resources: ServedResources,
  apiVersion: string,
  kind: string,
): ServedResource | undefined {
  const { group } = splitApiVersion(apiVersion);
  return resources.all().find((each) => each.group === group && each.kind === kind);
}
