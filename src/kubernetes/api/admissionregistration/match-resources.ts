import { each, fields, oneOf, present } from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import { validateLabelSelector } from '../selectors/validation.ts';
import type { LabelSelector, MatchResources } from '../types.ts';
import { withFields } from '../with-fields.ts';
import { defaultRules, validateNamedRule } from './operation-rules.ts';

/** The empty selector, which selects everything. */
export const everything: LabelSelector = Object.freeze({});

export const validateFailurePolicy = oneOf(['Fail', 'Ignore']);
export const validateMatchPolicy = oneOf(['Equivalent', 'Exact']);
export const validateReinvocationPolicy = oneOf(['IfNeeded', 'Never']);

/** Kubernetes: SetDefaults_MatchResources and SetDefaults_Rule. */
export function defaultMatchResources(match: MatchResources): MatchResources {
  return withFields(match, {
    matchPolicy: match.matchPolicy ?? 'Equivalent',
    namespaceSelector: match.namespaceSelector ?? everything,
    objectSelector: match.objectSelector ?? everything,
    resourceRules: match.resourceRules && defaultRules(match.resourceRules),
    excludeResourceRules: match.excludeResourceRules && defaultRules(match.excludeResourceRules),
  });
}

/** Kubernetes: admissionregistration validation, validateMatchResources. */
export const validateMatchResources = fields<MatchResources>({
  matchPolicy: present(validateMatchPolicy),
  namespaceSelector: present(validateLabelSelector),
  objectSelector: present(validateLabelSelector),
  resourceRules: each(validateNamedRule),
  excludeResourceRules: each(validateNamedRule),
});

/** Reports operations without an object to change, such as DELETE. */
export function validateMutatingOperations(
  match: MatchResources | undefined,
  path: string,
  errors: FieldError[],
): void {
  const validateOperation = oneOf(['*', 'CONNECT', 'CREATE', 'UPDATE']);
  for (const { operations = [] } of match?.resourceRules ?? [])
    for (const operation of operations) validateOperation(operation, `${path}.resourceRules.operations`, errors);
}
