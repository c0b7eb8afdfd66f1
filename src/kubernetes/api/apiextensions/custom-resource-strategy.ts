import { jsonEqual } from '../../../base/index.ts';
import type { Strategy } from '../resource-definition.ts';
import { type FieldError, invalid } from '../field-error.ts';
import type { JsonObject } from '../json-object.ts';
import type { KubernetesObject } from '../meta.ts';
import { nameIsDnsSubdomain, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { bumpGeneration, withGeneration, withoutStatus, withStatusOf } from '../strategy-parts.ts';
import type { CustomResourceDefinitionVersion } from '../types.ts';
import { withFieldsOf, withoutFields } from '../with-fields.ts';
import { finalizerWarnings, validatePlainMeta } from './metadata-validation.ts';
import { validateReplicas, validateScaleStatus } from './scale-paths.ts';
import { applyDefaults } from './structural/apply-defaults.ts';
import { validateEmbedded } from './structural/embedded.ts';
import { validateListTypes } from './structural/list-types.ts';
import { propertyOf } from './structural/schema-parts.ts';
import type { JsonSchemaProps } from './types.ts';
import { validateValue } from './values/value-validation.ts';

/** Checks an object against CEL rules, after the schema has accepted it. old: undefined for a new object. */
export type CheckRules = (
  object: KubernetesObject,
  old: KubernetesObject | undefined,
) => { readonly errors: readonly FieldError[]; readonly warnings: readonly string[] };

type Custom = KubernetesObject & { readonly status?: unknown };

/** Kubernetes: apiextensions-apiserver/pkg/registry/customresource, strategy.go and status_strategy.go. */
export function customStrategy(
  version: CustomResourceDefinitionVersion,
  namespaced: boolean,
  schema: JsonSchemaProps | undefined,
  checkRules: CheckRules | undefined,
): Strategy<KubernetesObject> {
  const hasStatus = version.subresources?.status !== undefined;
  const scale = version.subresources?.scale;
  /** Violations that are allowed because that part has not changed. Kept until warnings() returns them. */
  const ruleWarnings = new WeakMap<KubernetesObject, readonly string[]>();
  const statusSchema = schema === undefined ? undefined : propertyOf(schema, 'status');

  const checkAll = (object: Custom, old: Custom | undefined, errors: FieldError[]): readonly FieldError[] => {
    const value = object as unknown as JsonObject;
    if (schema !== undefined)
      errors.push(...validateValue(value, schema, '', old === undefined ? undefined : { value: old }));
    if (scale !== undefined) {
      validateReplicas(value, scale.specReplicasPath, errors);
      validateScaleStatus(value, scale, errors);
    }
    if (schema !== undefined) {
      validateEmbedded(value, schema, false, '', errors);
      checkListTypes(object, old, errors);
    }
    return withRules(object, old, errors);
  };

  /** Checks sets and maps. Ignores the errors if the old object already had some. */
  const checkListTypes = (object: KubernetesObject, old: KubernetesObject | undefined, errors: FieldError[]): void => {
    if (schema === undefined) return;
    const found: FieldError[] = [];
    validateListTypes(object, schema, '', found);
    if (found.length === 0) return;
    const before: FieldError[] = [];
    if (old !== undefined) validateListTypes(old, schema, '', before);
    if (before.length === 0) errors.push(...found);
  };

  const withRules = (object: Custom, old: Custom | undefined, errors: FieldError[]): readonly FieldError[] => {
    if (checkRules === undefined) return errors;
    if (errors.some(({ type }) => blocking.has(type))) return [...errors, notChecked];
    const verdict = checkRules(object, old);
    if (verdict.warnings.length > 0) ruleWarnings.set(object, verdict.warnings);
    return verdict.errors.length === 0 ? errors : [...errors, ...verdict.errors];
  };

  const strategy: Strategy<KubernetesObject> = {
    defaults: (object) => applyDefaults(object, schema) as KubernetesObject,
    prepareForCreate: (object) => {
      const next = withGeneration(object, 1);
      return hasStatus ? withoutStatus(next) : next;
    },
    prepareForUpdate: (next, old) => {
      const kept = hasStatus ? withStatusOf(next, old) : next;
      return bumpGeneration(kept, old, !jsonEqual(withoutFields(kept, 'metadata'), withoutFields(old, 'metadata')));
    },
    validateCreate: (object) =>
      checkAll(object, undefined, validatePlainMeta(object.metadata, namespaced, nameIsDnsSubdomain)),
    validateUpdate: (next, old) => checkAll(next, old, validateObjectMetaUpdate(next.metadata, old.metadata)),
    warnings: (object, old) => [
      ...(ruleWarnings.get(object) ?? []),
      ...finalizerWarnings(object.metadata, old?.metadata),
    ],
    allowUnconditionalUpdate: false,
    allowCreateOnUpdate: false,
  };
  if (!hasStatus) return strategy;
  return {
    ...strategy,
    prepareForStatusUpdate: (next, old) =>
      withStatusOf({ ...old, metadata: withFieldsOf(old.metadata, next.metadata, ['managedFields']) }, next),
    validateStatusUpdate: (next, old) => {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      const { status } = next as Custom;
      if (status !== undefined && statusSchema !== undefined)
        errors.push(...validateValue(status, statusSchema, 'status', { value: (old as Custom).status }));
      if (scale !== undefined) validateScaleStatus(next as unknown as JsonObject, scale, errors);
      checkListTypes(next, old, errors);
      return withRules(next, old, errors);
    },
  };
}

/** After errors of these types, the CEL rules are skipped. Kubernetes: customresource strategy, hasBlockingErr. */
const blocking: ReadonlySet<FieldError['type']> = new Set<FieldError['type']>([
  'NotSupported',
  'Required',
  'TooLong',
  'TooMany',
  'TypeInvalid',
]);

const notChecked = invalid(
  '<nil>',
  null,
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
);
