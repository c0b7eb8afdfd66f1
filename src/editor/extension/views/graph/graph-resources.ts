import {
  apiVersionOf,
  type CustomResourceDefinition,
  type KubernetesObject,
  type ResourceRef,
} from '../../../../kubernetes/api/index.ts';
import { type Listing, drawnKinds, isCoreKind, isDrawnKind, keyOfKind } from '../../../graph/index.ts';
import type { Discovery, ServedResource } from '../../cluster/connection/discovery.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';

export type Resource = ResourceRef<KubernetesObject>;

/** Each custom kind needs a watch. */
const customKindsMax = 40;

const typeOf = (resource: Resource) => ({ apiVersion: apiVersionOf(resource), kind: resource.kind });

/** The `keyOfKind` of a resource. */
export const kindKeyOf = (resource: Resource): string => keyOfKind(typeOf(resource));

/** True for a resource that the graph always reads. */
export const isCoreResource = (resource: Resource): boolean => isCoreKind(typeOf(resource));

/** The newest version of each resource that can be watched. */
const newestIn = ({ resources, ofGroupKind }: Discovery): readonly ServedResource[] =>
  resources.filter((each) => each.verbs.has('watch') && ofGroupKind(each.group, each.kind) === each);

/** The resources that the graph always reads. */
export const coreResourcesIn = (discovery: Discovery): readonly ServedResource[] =>
  newestIn(discovery).filter(isCoreResource);

/** The resources whose objects get a box, apart from custom ones. */
export const drawnResourcesIn = (discovery: Discovery): readonly ServedResource[] =>
  newestIn(discovery).filter((resource) => isDrawnKind(typeOf(resource)));

/** The resource of a definition, once the server serves it. */
export function resourceOfDefinition({ spec, status }: CustomResourceDefinition): Resource | undefined {
  const served = spec.versions.filter((version) => version.served !== false);
  const version = (served.find(({ storage }) => storage) ?? served[0])?.name;
  const isServed = status?.conditions?.some((each) => each.type === 'Established' && each.status === 'True');
  if (version === undefined || isServed !== true) return undefined;
  const { group, names, scope } = spec;
  return { group, version, resource: names.plural, kind: names.kind, namespaced: scope === 'Namespaced' };
}

/** The resources that are read for the boxes of one picture, and how far that has come. */
export class BoxResources {
  /** By `keyOfKind`. */
  private readonly resources = new Map<string, Resource>();
  private readonly listed = new Set<Resource>();
  private readonly leftOut = new Set<string>();

  /** False if it has the kind already, or too many kinds. */
  add(resource: Resource): boolean {
    const key = kindKeyOf(resource);
    if (this.resources.has(key)) return false;
    const hasRoom = this.resources.size < Object.keys(drawnKinds).length + customKindsMax;
    if (hasRoom) this.resources.set(key, resource);
    else this.leftOut.add(resource.kind);
    return hasRoom;
  }

  markListed(resource: Resource): void {
    this.listed.add(resource);
  }

  listingIn({ other }: Pick<ClusterSession, 'other'>): Listing {
    const all = [...this.resources];
    const withGap = (gap: string): string[] =>
      all.filter(([, each]) => other?.gapOf(each) === gap).map(([, { kind }]) => kind);
    return {
      isComplete: true,
      listed: all.filter(([, each]) => this.listed.has(each) && other?.gapOf(each) === undefined).map(([key]) => key),
      namespace: other?.namespace,
      forbidden: withGap('forbidden'),
      tooMany: [...withGap('tooMany'), ...this.leftOut],
    };
  }
}
