import type { ResourceDefinition, Strategy, SubresourceDefinition } from './resource-definition.ts';
import type { FieldError } from './field-error.ts';
import type { KubernetesObject } from './meta.ts';
import { defaultColumns } from './printers/columns.ts';

/** All verbs of a stored resource, in discovery's order. */
export const allVerbs = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'] as const;
/** The verbs of the subresources status and scale. */
export const subresourceVerbs: readonly string[] = ['get', 'patch', 'update'];

/** What every kind must say about itself. */
type Names = 'group' | 'resource' | 'kind' | 'namespaced';

/** The rules that most kinds share: objects are stored as they come, and PUT needs no resourceVersion. */
const usualStrategy = {
  defaults: <T>(object: T) => object,
  prepareForCreate: <T>(object: T) => object,
  prepareForUpdate: <T>(next: T) => next,
  allowUnconditionalUpdate: true,
  allowCreateOnUpdate: false,
};

/** The rules of one kind. It can leave out those of usualStrategy. */
export type OwnStrategy<T extends KubernetesObject> = Omit<Strategy<T>, keyof typeof usualStrategy> &
  Partial<Strategy<T>>;

/** The facts of one kind. It can leave out what defineResource fills in. */
export type ResourceFacts<T extends KubernetesObject> = Pick<ResourceDefinition<T>, Names> &
  Partial<Omit<ResourceDefinition<T>, 'strategy'>> & { readonly strategy: OwnStrategy<T> };

/**
 * Defines a resource. Fills in what most kinds share: version v1, a schema with a name like
 * io.k8s.api.apps.v1.Deployment, all verbs, no subresources, usualStrategy.
 */
export function defineResource<T extends KubernetesObject>(facts: ResourceFacts<T>): ResourceDefinition<T> {
  const { group, version = 'v1', kind } = facts;
  return {
    version,
    schema: `io.k8s.api.${group.split('.')[0] || 'core'}.${version}.${kind}`,
    listKind: `${kind}List`,
    singular: kind.toLowerCase(),
    shortNames: [],
    categories: [],
    verbs: allVerbs,
    subresources: [],
    selectableFields: {},
    columns: defaultColumns,
    ...facts,
    strategy: { ...usualStrategy, ...facts.strategy },
  };
}

/** Defines a kind that is a question to the server. Clients can only create such objects, and they are never stored. */
export function defineRequest<T extends KubernetesObject>({
  validateCreate,
  ...names
}: Pick<ResourceDefinition<T>, Names> & Pick<Strategy<T>, 'validateCreate'>): ResourceDefinition<T> {
  return defineResource<T>({
    ...names,
    verbs: ['create'],
    strategy: { validateCreate, validateUpdate: validateCreate },
  });
}

/** True for kinds that are never stored (reviews, bindings). */
export function isRequestKind(definition: Pick<ResourceDefinition, 'verbs'>): boolean {
  return definition.verbs.length === 1 && definition.verbs[0] === 'create';
}

/** Defines the status subresource, with the verbs get, patch and update. */
export function statusSubresource(kind: string): SubresourceDefinition {
  return { name: 'status', kind, verbs: subresourceVerbs };
}

export const scaleSubresource: SubresourceDefinition = {
  name: 'scale',
  kind: 'Scale',
  group: 'autoscaling',
  version: 'v1',
  verbs: subresourceVerbs,
};

export const proxyVerbs: readonly string[] = ['create', 'delete', 'get', 'patch', 'update'];

/** A shared empty list of errors. */
export const noErrors: readonly FieldError[] = Object.freeze([]);

/** The rules of objects that the server computes: nobody writes them. */
export const computedStrategy = <T extends KubernetesObject>(): OwnStrategy<T> => ({
  validateCreate: () => noErrors,
  validateUpdate: () => noErrors,
  allowUnconditionalUpdate: false,
});
