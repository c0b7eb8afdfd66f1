import type { ResourceDefinition, Strategy, SubresourceDefinition } from '../definition.ts';
import type { FieldError } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { defaultColumns } from '../printers/columns.ts';
import { allVerbs, subresourceVerbs } from './strategy-parts.ts';

type Required = 'group' | 'resource' | 'kind' | 'namespaced' | 'schema';
type Optional =
  | 'version'
  | 'singular'
  | 'shortNames'
  | 'categories'
  | 'verbs'
  | 'subresources'
  | 'selectableFields'
  | 'columns'
  | 'storagePrefix'
  | 'resetFields'
  | 'rowConditions'
  | 'rowOrder'
  | 'conversion'
  | 'deprecation'
  | 'computed';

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

/** Defines a resource. Fills in what most kinds share: version v1, all verbs, no subresources, usualStrategy. */
export function defineResource<T extends KubernetesObject>(
  facts: Pick<ResourceDefinition<T>, Required> &
    Partial<Pick<ResourceDefinition<T>, Optional>> & { readonly strategy: OwnStrategy<T> },
): ResourceDefinition<T> {
  return {
    version: 'v1',
    listKind: `${facts.kind}List`,
    singular: facts.kind.toLowerCase(),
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
export function defineRequest<T extends KubernetesObject>(
  facts: Pick<ResourceDefinition<T>, 'group' | 'resource' | 'kind' | 'namespaced' | 'schema'> &
    Pick<Strategy<T>, 'validateCreate'> &
    Partial<Pick<Strategy<T>, 'defaults'> & Pick<ResourceDefinition<T>, 'version'>>,
): ResourceDefinition<T> {
  const { validateCreate, defaults = (object: T) => object, ...names } = facts;
  return defineResource<T>({
    ...names,
    verbs: ['create'],
    strategy: {
      defaults,
      validateCreate,
      validateUpdate: (next) => validateCreate(next),
    },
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
