import { addTo, compareText } from '../../../base/index.ts';
import {
  apiPathOf,
  apiVersionOf,
  compareVersions,
  type ResourceDefinition,
  type SubresourceDefinition,
} from '../../../kubernetes/api/index.ts';
import { priorityOf } from '../aggregator/index.ts';

/** One version of a group, with its resources sorted by name. */
export interface GroupVersionResources {
  readonly group: string;
  readonly version: string;
  readonly resources: readonly ResourceDefinition[];
}

/** The served groups and versions, in upstream's order. The preferred version of a group comes first. */
export function groupVersions(resources: readonly ResourceDefinition[]): readonly GroupVersionResources[] {
  const byName = new Map<string, ResourceDefinition[]>();
  for (const definition of resources) addTo(byName, `${definition.group}/${definition.version}`, definition);
  const all = Array.from(byName.values(), (list) => {
    const { group, version } = list[0] as ResourceDefinition;
    return { group, version, resources: list.sort((a, b) => compareText(a.resource, b.resource)) };
  });
  const rankOf = ({ group, version }: GroupVersionResources) => -priorityOf(group, version).group;
  return all.sort(
    (a, b) => rankOf(a) - rankOf(b) || compareText(a.group, b.group) || compareVersions(a.version, b.version),
  );
}

/** Upstream stores some kinds in another version than the served one: group/version/kind to group and version. */
const storageVersionOf: Readonly<Record<string, readonly [group: string, version: string]>> = {
  'autoscaling/v1/HorizontalPodAutoscaler': ['autoscaling', 'v2'],
  'events.k8s.io/v1/Event': ['', 'v1'],
  'admissionregistration.k8s.io/v1/MutatingAdmissionPolicy': ['admissionregistration.k8s.io', 'v1beta1'],
  'admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding': ['admissionregistration.k8s.io', 'v1beta1'],
  'apiextensions.k8s.io/v1/CustomResourceDefinition': ['apiextensions.k8s.io', 'v1beta1'],
};

function storedAs({
  group,
  version,
  kind,
  custom,
}: ResourceDefinition): readonly [group: string, version: string, kind: string] {
  const [storageGroup, storageVersion] = storageVersionOf[`${group}/${version}/${kind}`] ?? [
    group,
    custom?.storageVersion ?? version,
  ];
  return [storageGroup, storageVersion, kind];
}

/** Computes a hash of the stored group, version and kind. */
export type StorageVersionHash = (group: string, version: string, kind: string) => string;

/** The simple discovery documents by path. /api tells clients the serverAddress, e.g. 127.0.0.1:6443. */
export function discoveryDocuments(
  resources: readonly ResourceDefinition[],
  hash: StorageVersionHash,
  serverAddress?: string,
): ReadonlyMap<string, object> {
  const documents = new Map<string, object>();
  const all = groupVersions(resources);
  documents.set('/api', {
    kind: 'APIVersions',
    versions: all.filter(({ group }) => group === '').map(({ version }) => version),
    serverAddressByClientCIDRs: serverAddress === undefined ? [] : [{ clientCIDR: '0.0.0.0/0', serverAddress }],
  });
  const groups: object[] = [];
  for (const name of new Set(all.map(({ group }) => group))) {
    if (name === '') continue;
    const versions = all
      .filter(({ group }) => group === name)
      .map(({ version }) => ({ groupVersion: `${name}/${version}`, version }));
    const group = { name, versions, preferredVersion: versions[0] };
    groups.push(group);
    documents.set(`/apis/${name}`, { kind: 'APIGroup', apiVersion: 'v1', ...group });
  }
  documents.set('/apis', { kind: 'APIGroupList', apiVersion: 'v1', groups });
  for (const { group, version, resources: list } of all) {
    documents.set(apiPathOf({ group, version }), {
      kind: 'APIResourceList',
      ...(group === '' ? {} : { apiVersion: 'v1' }),
      groupVersion: apiVersionOf({ group, version }),
      resources: sortedUnlessCustom(
        list,
        list.flatMap((definition) => apiResources(definition, hash)),
      ),
    });
  }
  return documents;
}

/** The order of custom resources' verbs and subresources. Kubernetes: customresource_discovery_controller. */
const customVerbs = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch'];
/** These verbs are not possible while the definition is being deleted. */
const bringsNew = new Set(['create', 'patch', 'update']);
const customSubresources = ['status', 'scale'];

function verbsOf({ custom, verbs }: ResourceDefinition): readonly string[] {
  if (custom === undefined) return verbs;
  return customVerbs.filter((verb) => verbs.includes(verb) && !(custom.terminating && bringsNew.has(verb)));
}

function subresourcesOf({ custom, subresources }: ResourceDefinition): readonly SubresourceDefinition[] {
  return custom === undefined
    ? subresources
    : customSubresources.flatMap((name) => subresources.find((each) => each.name === name) ?? []);
}

function sortedUnlessCustom<T extends { readonly name: string }>(
  definitions: readonly ResourceDefinition[],
  resources: readonly T[],
): readonly T[] {
  return definitions.every(({ custom }) => custom !== undefined)
    ? resources
    : resources.toSorted((a, b) => compareText(a.name, b.name));
}

function apiResources(definition: ResourceDefinition, hash: StorageVersionHash): { readonly name: string }[] {
  const own = {
    name: definition.resource,
    singularName: definition.singular,
    namespaced: definition.namespaced,
    kind: definition.kind,
    verbs: verbsOf(definition),
    ...(definition.shortNames.length === 0 ? {} : { shortNames: definition.shortNames }),
    ...(definition.categories.length === 0 ? {} : { categories: definition.categories }),
    ...(definition.verbs.includes('update') ? { storageVersionHash: hash(...storedAs(definition)) } : {}),
  };
  return [
    own,
    ...subresourcesOf(definition).map((subresource) => ({
      name: `${definition.resource}/${subresource.name}`,
      singularName: '',
      namespaced: definition.namespaced,
      ...(subresource.group === undefined ? {} : { group: subresource.group }),
      ...(subresource.version === undefined ? {} : { version: subresource.version }),
      kind: subresource.kind,
      verbs: subresource.verbs,
    })),
  ];
}

/** The aggregated document for /api (core group) or /apis (others). Kubernetes: APIGroupDiscoveryList. */
export function aggregatedDiscovery(resources: readonly ResourceDefinition[], root: '/api' | '/apis'): object {
  const all = groupVersions(resources).filter(({ group }) => (group === '') === (root === '/api'));
  const items = [...new Set(all.map(({ group }) => group))].map((name) => ({
    metadata: name === '' ? {} : { name },
    versions: all
      .filter(({ group }) => group === name)
      .map((entry) => ({
        version: entry.version,
        resources: entry.resources.map(resourceDiscovery),
        freshness: 'Current',
      })),
  }));
  return { kind: 'APIGroupDiscoveryList', apiVersion: 'apidiscovery.k8s.io/v2', metadata: {}, items };
}

function resourceDiscovery(definition: ResourceDefinition): object {
  return {
    resource: definition.resource,
    // If group and version are the resource's own, upstream leaves them empty.
    responseKind: { group: '', version: '', kind: definition.kind },
    scope: definition.namespaced ? 'Namespaced' : 'Cluster',
    singularResource: definition.singular,
    verbs: verbsOf(definition),
    ...(definition.shortNames.length === 0 ? {} : { shortNames: definition.shortNames }),
    ...(definition.categories.length === 0 ? {} : { categories: definition.categories }),
    ...(definition.subresources.length === 0
      ? {}
      : { subresources: subresourcesOf(definition).map(subresourceDiscovery) }),
  };
}

function subresourceDiscovery(subresource: SubresourceDefinition): object {
  return {
    subresource: subresource.name,
    responseKind: { group: subresource.group ?? '', version: subresource.version ?? '', kind: subresource.kind },
    verbs: subresource.verbs,
  };
}
