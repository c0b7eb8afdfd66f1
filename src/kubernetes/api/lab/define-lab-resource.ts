import { defineResource, type OwnStrategy, type ResourceFacts } from '../define-resource.ts';
import type { ResourceDefinition } from '../resource-definition.ts';
import { immutableFieldText } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { type NameRule, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { sameValue } from '../same-value.ts';
import { addSchema } from '../schema/known-schemas.ts';
import type { OpenApiSchema } from '../schema/from-open-api.ts';
import { withGeneration, withoutStatus, withSpec, withSpecOf, withStatusAndGenerationOf } from '../strategy-parts.ts';

type LabFacts<T extends KubernetesObject> = Omit<ResourceFacts<T>, 'group' | 'namespaced'> & {
  readonly openApi: OpenApiSchema;
  /** Default: false. */
  readonly namespaced?: boolean;
};

/** Defines a kind of the group lab.drydock.dev, and registers its schema. */
export function defineLabResource<T extends KubernetesObject>({
  openApi,
  ...facts
}: LabFacts<T>): ResourceDefinition<T> {
  const names = { group: 'lab.drydock.dev', version: 'v1alpha1', kind: facts.kind };
  const schema = addSchema(`dev.drydock.lab.v1alpha1.${facts.kind}`, names, openApi);
  return defineResource<T>({ ...names, namespaced: false, schema, ...facts });
}

/** The rules of a cluster-scoped kind: its users write the spec, and the lab writes the status. */
export function labStrategy<T extends KubernetesObject & { readonly spec?: unknown; readonly status?: unknown }>({
  name,
  validateSpec,
  canChange,
}: {
  readonly name: NameRule;
  readonly validateSpec: (object: T) => readonly FieldError[];
  /** Whether the spec of an object can be changed. */
  readonly canChange: boolean;
}): OwnStrategy<T> {
  return {
    defaults: withSpec,
    prepareForCreate: (object) => withGeneration(withoutStatus(object), 1),
    prepareForUpdate: withStatusAndGenerationOf,
    validateCreate: (object) => [...validateObjectMeta(object.metadata, false, name), ...validateSpec(object)],
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (sameValue(next.spec, old.spec)) return errors;
      return [...errors, ...(canChange ? validateSpec(next) : [invalid('spec', next.spec, immutableFieldText)])];
    },
    prepareForStatusUpdate: withSpecOf,
    validateStatusUpdate: (next, old) => validateObjectMetaUpdate(next.metadata, old.metadata),
  };
}
