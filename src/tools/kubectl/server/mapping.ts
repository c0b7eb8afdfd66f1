import {
  apiPathOf,
  type KubernetesObject,
  newStatusError,
  type ResourceRef,
  splitApiVersion,
  type StatusError,
} from '../../../kubernetes/api/index.ts';

/** A resource, as the server's discovery describes it. Kubernetes: meta.RESTMapping and metav1.APIResource. */
export interface Mapping extends ResourceRef<KubernetesObject> {
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly verbs: readonly string[];
  /** The names of its subresources: status, scale, log. */
  readonly subresources: readonly string[];
}

/** 'deployments.apps', or 'pods' for the core group. */
export const groupResource = ({ resource, group }: Pick<Mapping, 'resource' | 'group'>): string =>
  group === '' ? resource : `${resource}.${group}`;

/** The path of a resource, of one of its objects, or of a subresource. */
export function pathOf(mapping: Mapping, namespace = '', name = '', subresource = ''): string {
  const root = apiPathOf(mapping);
  return [
    root,
    ...(mapping.namespaced && namespace !== '' ? ['namespaces', encodeURIComponent(namespace)] : []),
    mapping.resource,
    ...(name === '' ? [] : [encodeURIComponent(name)]),
    ...(subresource === '' ? [] : [subresource]),
  ].join('/');
}

/** Guesses the resource from the kind's name, without asking the server. Kubernetes: meta.UnsafeGuessKindToResource. */
export function mappingOfKind(apiVersion: string, kind: string, namespaced: boolean): Mapping {
  const singular = kind.toLowerCase();
  return {
    ...splitApiVersion(apiVersion),
    resource: /(s|x|ch)$/.test(singular)
      ? `${singular}es`
      : singular.endsWith('y')
        ? `${singular.slice(0, -1)}ies`
        : `${singular}s`,
    kind,
    singular,
    namespaced,
    shortNames: [],
    categories: [],
    verbs: [],
    subresources: [],
  };
}

/** Each resource once, in the version that the server prefers. */
export function preferredVersions(mappings: readonly Mapping[]): readonly Mapping[] {
  const seen = new Set<string>();
  return mappings.filter((mapping) => {
    const name = groupResource(mapping);
    if (seen.has(name)) return false;
    seen.add(name);
    return true;
  });
}

/** A kind with its group, e.g. `Deployment.apps`, or `Pod`. Kubernetes: schema.GroupKind. */
export const groupKind = ({ kind, group }: { readonly kind: string; readonly group: string }): string =>
  group === '' ? kind : `${kind}.${group}`;

/** The error that the server gives for a missing object. */
export const notFoundError = (resource: Pick<Mapping, 'resource' | 'group'>, name: string): StatusError =>
  newStatusError(404, 'NotFound', `${groupResource(resource)} ${JSON.stringify(name)} not found`);

/** e.g. `apps/v1, Resource=deployments`. Kubernetes: schema.GroupVersionResource. */
export const groupVersionResource = ({ group, version, resource }: Mapping): string =>
  `${group}/${version}, Resource=${resource}`;
