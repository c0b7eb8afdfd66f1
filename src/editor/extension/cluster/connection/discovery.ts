import {
  type CustomResourceDefinition,
  type KubernetesObject,
  type ResourceName,
  type ResourceRef,
  splitApiVersion,
} from '../../../../kubernetes/api/index.ts';
import { discover as readDiscovery } from '../../../../tools/kubectl/index.ts';
import type { HttpsTransport } from './https-transport.ts';

/** The API group of the lab's own kinds. */
export const labGroup = 'lab.drydock.dev';

/** Names a resource in all its versions. */
export type GroupResource = Pick<ResourceName, 'group' | 'resource'>;

/** One resource of the server. */
export interface ServedResource extends ResourceRef<KubernetesObject> {
  readonly shortNames?: readonly string[];
  readonly verbs: ReadonlySet<string>;
}

/** Finds the resources of a server by kind. Kubernetes: RESTMapper. */
export interface Discovery {
  readonly resources: readonly ServedResource[];
  /** Returns undefined if the server does not have the kind. */
  ofKind(apiVersion: string, kind: string): ServedResource | undefined;
  /** Finds a kind of a group in its preferred version. */
  ofGroupKind(group: string, kind: string): ServedResource | undefined;
}

/**
 * Reads which resources a server has. This takes two requests if the server supports aggregated discovery, and
 * otherwise one for each group version.
 */
export async function discover(
  transport: Pick<HttpsTransport, 'get'>,
  isWanted: (resource: ResourceName) => boolean = () => true,
): Promise<Discovery> {
  const found = await readDiscovery({
    get: async <T>(path: string, options?: { readonly accept?: string }) =>
      (await transport.get(path, options?.accept)) as T,
  });
  const resources = found.filter(isWanted).map((resource) => ({ ...resource, verbs: new Set(resource.verbs) }));
  const byKind = new Map(
    resources.map((resource) => [`${resource.group}/${resource.version}/${resource.kind}`, resource]),
  );
  const byGroupKind = new Map<string, ServedResource>();
  for (const resource of resources) {
    const key = `${resource.group}/${resource.kind}`;
    if (!byGroupKind.has(key)) byGroupKind.set(key, resource); // the server lists its preferred version first
  }
  return {
    resources,
    ofKind(apiVersion, kind) {
      const { group, version } = splitApiVersion(apiVersion);
      return byKind.get(`${group}/${version}/${kind}`);
    },
    ofGroupKind: (group, kind) => byGroupKind.get(`${group}/${kind}`),
  };
}

/** Finds a resource in its preferred version. */
export const findResource = (
  { resources }: Pick<Discovery, 'resources'>,
  { group, resource }: GroupResource,
): ServedResource | undefined => resources.find((each) => each.group === group && each.resource === resource);

/** The resource of CustomResourceDefinitions, if the server has it. */
export const findDefinitions = (discovery: Discovery) =>
  discovery.ofGroupKind('apiextensions.k8s.io', 'CustomResourceDefinition') as
    | ResourceRef<CustomResourceDefinition>
    | undefined;

/** As kubectl names a resource: `pods`, `deployments.apps`. */
export const qualifiedName = ({ group, resource }: GroupResource): string =>
  group === '' ? resource : `${resource}.${group}`;
