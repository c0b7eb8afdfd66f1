import type { ColumnDefinition } from '../resource-definition.ts';
import { needed, optional, validateDnsSubdomain, validateFields } from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { nameIsDnsSubdomain, validateObjectMeta } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import type { MutatingAdmissionPolicyBindingSpec } from '../types.ts';
import { defaultMatchResources, validateMatchResources } from './match-resources.ts';
import { paramRefText, validateParamRef } from './params-validation.ts';

type Binding = KubernetesObject & { readonly spec: MutatingAdmissionPolicyBindingSpec };

/** Fills in the defaults of a binding's matchResources. */
export function defaultBinding<T extends Binding>(binding: T): T {
  const matchResources = binding.spec?.matchResources && defaultMatchResources(binding.spec.matchResources);
  return matchResources === binding.spec?.matchResources
    ? binding
    : { ...binding, spec: { ...binding.spec, matchResources } };
}

/** Checks the fields that both kinds of bindings share. */
export function validateBinding({ metadata, spec = {} }: Binding): FieldError[] {
  const errors = validateObjectMeta(metadata, false, nameIsDnsSubdomain);
  validateFields(spec, 'spec', errors, {
    policyName: needed(validateDnsSubdomain),
    paramRef: optional(validateParamRef),
    matchResources: validateMatchResources,
  });
  return errors;
}

export const policyBindingColumns: readonly ColumnDefinition<Binding>[] = [
  nameColumn,
  column('PolicyName', 'string', 'The policy that is bound.', ({ spec }) => spec.policyName ?? ''),
  column('ParamRef', 'string', 'The objects that hold its parameters.', ({ spec }) => paramRefText(spec.paramRef)),
  ageColumn,
];
