import type { OwnStrategy } from '../core/define.ts';
import { bumpGeneration, withGeneration, withoutStatus, withSpecOf, withStatusOf } from '../core/strategy-parts.ts';
import { sameValue } from '../core/equality.ts';
import {
  immutableFieldText,
  type NameRule,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../core/object-meta.ts';
import { type FieldError, invalid } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';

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
    prepareForUpdate: (next, old) => bumpGeneration(withStatusOf(next, old), old, !sameValue(next.spec, old.spec)),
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

/** Gives an object without a spec an empty one. */
export function withSpec<T extends { readonly spec?: unknown }>(object: T): T {
  return object.spec ? object : { ...object, spec: {} };
}
