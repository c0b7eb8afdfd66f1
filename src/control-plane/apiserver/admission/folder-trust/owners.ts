import {
  splitApiVersion,
  foldersOf,
  type KubernetesObject,
  type ResourceDefinition,
} from '../../../../kubernetes/api/index.ts';
import type { ResourceTable } from '../../served-resources.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import { definitions } from './noted-resources.ts';

/** Where owners are looked up. */
export interface OwnerSources {
  cacheOf(group: string, resource: string): ResourceCache;
  readonly resources: Pick<ResourceTable, 'all'>;
}

interface OwnerKind {
  readonly cache: ResourceCache;
  readonly namespaced: boolean;
  /** The name of the CustomResourceDefinition, if the kind has one. */
  readonly definedBy: string | undefined;
}

/**
 * Returns a function that finds the folders of an owner and of the definition of its kind. The function returns
 * undefined if the owner does not exist, because then its folders are unknown. What it learns about kinds is kept until
 * the served resources change.
 */
export function ownersFolders({ cacheOf, resources }: OwnerSources) {
  let served: readonly ResourceDefinition[] = [];
  /** By group, then by kind. */
  const known = new Map<string, Map<string, OwnerKind>>();
  const kindOf = (apiVersion: string, kind: string): OwnerKind | undefined => {
    const all = resources.all();
    if (all !== served) known.clear();
    served = all;
    // An owner reference may name a version that is no longer served. All versions show the same objects.
    const { group } = splitApiVersion(apiVersion);
    const found = known.get(group)?.get(kind);
    if (found !== undefined) return found;
    const definition = all.find((each) => each.kind === kind && each.group === group);
    if (definition === undefined) return undefined; // unknown kinds are not remembered, because anybody may invent them
    const { resource, namespaced, custom } = definition;
    const definedBy = custom === undefined ? undefined : `${resource}.${group}`;
    const owner = { cache: cacheOf(group, resource), namespaced, definedBy };
    known.set(group, (known.get(group) ?? new Map<string, OwnerKind>()).set(kind, owner));
    return owner;
  };
  return (
    namespace: string,
    { apiVersion, kind, name, uid }: NonNullable<KubernetesObject['metadata']['ownerReferences']>[number],
  ): readonly string[] | undefined => {
    const found = kindOf(apiVersion, kind);
    const owner = found?.cache.objects.get(found.namespaced ? namespace : '', name)?.object;
    if (owner === undefined || owner.metadata.uid !== uid) return undefined;
    const definition =
      found?.definedBy === undefined
        ? undefined
        : cacheOf(definitions.group, definitions.resource).objects.get('', found.definedBy)?.object;
    return definition === undefined ? foldersOf(owner) : [...foldersOf(owner), ...foldersOf(definition)];
  };
}
