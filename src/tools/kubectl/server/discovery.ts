import { apiPathOf } from '../../../kubernetes/api/index.ts';
import type { Api } from './api.ts';
import type { Mapping } from './mapping.ts';

const acceptAggregated = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json';

interface AggregatedResource {
  readonly resource: string;
  readonly responseKind?: { readonly group?: string; readonly version?: string; readonly kind?: string };
  readonly scope?: string;
  readonly singularResource?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly verbs?: readonly string[];
  readonly subresources?: readonly { readonly subresource: string }[];
}

interface AggregatedList {
  readonly kind: 'APIGroupDiscoveryList';
  readonly items?: readonly {
    readonly metadata?: { readonly name?: string };
    readonly versions?: readonly { readonly version: string; readonly resources?: readonly AggregatedResource[] }[];
  }[];
}

interface PlainResource {
  readonly name: string;
  readonly kind: string;
  readonly namespaced: boolean;
  readonly singularName?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly verbs?: readonly string[];
}

/**
 * Reads all resources of a server; the preferred version of each group comes first. Needs two requests; for old
 * servers, one for each version.
 */
export async function discover(api: Pick<Api, 'get'>): Promise<readonly Mapping[]> {
  const [core, groups] = await Promise.all([
    api.get<AggregatedList | { readonly versions?: readonly string[] }>('/api', { accept: acceptAggregated }),
    api.get<AggregatedList | { readonly groups?: readonly PlainGroup[] }>('/apis', { accept: acceptAggregated }),
  ]);
  const ofCore = isAggregated(core) ? readAggregated(core) : await readPlain(api, '', core.versions ?? []);
  if (isAggregated(groups)) return [...ofCore, ...readAggregated(groups)];
  const others = await Promise.all(
    (groups.groups ?? []).map(({ name, versions, preferredVersion }) => {
      const ordered = versions.map(({ version }) => version);
      const preferred = preferredVersion?.version;
      return readPlain(api, name, [...new Set([...(preferred === undefined ? [] : [preferred]), ...ordered])]);
    }),
  );
  return [...ofCore, ...others.flat()];
}

interface PlainGroup {
  readonly name: string;
  readonly versions: readonly { readonly version: string }[];
  readonly preferredVersion?: { readonly version: string };
}

const isAggregated = (answer: object): answer is AggregatedList =>
  (answer as { readonly kind?: unknown }).kind === 'APIGroupDiscoveryList';

function readAggregated({ items = [] }: AggregatedList): readonly Mapping[] {
  return items.flatMap(({ metadata, versions = [] }) =>
    versions.flatMap(({ version, resources = [] }) =>
      resources.map((resource) => ({
        group: metadata?.name ?? '',
        version,
        resource: resource.resource,
        kind: resource.responseKind?.kind ?? '',
        namespaced: resource.scope === 'Namespaced',
        singular: resource.singularResource ?? '',
        shortNames: resource.shortNames ?? [],
        categories: resource.categories ?? [],
        verbs: resource.verbs ?? [],
        subresources: (resource.subresources ?? []).map(({ subresource }) => subresource),
      })),
    ),
  );
}

async function readPlain(
  api: Pick<Api, 'get'>,
  group: string,
  versions: readonly string[],
): Promise<readonly Mapping[]> {
  const lists = await Promise.all(
    versions.map(async (version) => {
      const path = apiPathOf({ group, version });
      // If the server of one group does not answer, the other groups are still listed.
      const list = await api.get<{ readonly resources?: readonly PlainResource[] }>(path).catch((error: unknown) => {
        if (group === '') throw error;
        return { resources: [] };
      });
      const resources = list.resources ?? [];
      return resources
        .filter(({ name }) => !name.includes('/'))
        .map((resource) => ({
          group,
          version,
          resource: resource.name,
          kind: resource.kind,
          namespaced: resource.namespaced,
          singular: resource.singularName ?? '',
          shortNames: resource.shortNames ?? [],
          categories: resource.categories ?? [],
          verbs: resource.verbs ?? [],
          subresources: resources
            .filter(({ name }) => name.startsWith(`${resource.name}/`))
            .map(({ name }) => name.slice(resource.name.length + 1)),
        }));
    }),
  );
  return lists.flat();
}
