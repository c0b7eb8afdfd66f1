import {
  allOf,
  distinct,
  each,
  fields,
  needed,
  oneOf,
  optional,
  validateFields,
  validatePathSegment,
  wildcardAlone,
} from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import type { NamedRuleWithOperations, Rule, RuleWithOperations } from '../types.ts';
import { mapShared } from '../with-fields.ts';

/** Fills in the default scope '*' (all scopes) of rules. Kubernetes: SetDefaults_Rule. */
export function defaultRules<T extends Rule>(rules: readonly T[]): readonly T[] {
  return mapShared(rules, (rule) => (rule.scope === undefined ? { ...rule, scope: '*' } : rule));
}

/** Kubernetes: admissionregistration validation, validateNamedRuleWithOperations. */
export function validateNamedRule(rule: NamedRuleWithOperations, path: string, errors: FieldError[]): void {
  validateFields(rule, path, errors, { resourceNames: each(allOf(validatePathSegment, distinct())) });
  validateRuleWithOperations(rule, path, errors);
}

/** Kubernetes: admissionregistration validation, validateRuleWithOperations. */
export const validateRuleWithOperations = fields<RuleWithOperations>({
  operations: needed(allOf(wildcardAlone('operations'), each(oneOf(['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE'])))),
  apiGroups: needed(wildcardAlone('API groups')),
  apiVersions: needed(allOf(wildcardAlone('API versions'), each(needed()))),
  resources: needed(validateResources),
  scope: optional(oneOf(['*', 'Cluster', 'Namespaced'])),
});

/** Kubernetes: admissionregistration validation, validateResources. */
function validateResources(resources: readonly string[], path: string, errors: FieldError[]): void {
  const withAllSubresources = new Set<string>();
  const ofAllResources = new Set<string>();
  let hasResourceWithoutSubresource = false;
  resources.forEach((text, index) => {
    if (text === '') {
      errors.push(required(`${path}[${index}]`));
      return;
    }
    const slash = text.indexOf('/');
    if (slash < 0) {
      hasResourceWithoutSubresource = text !== '*'; // as upstream: the last resource without a subresource decides
      return;
    }
    const resource = text.slice(0, slash);
    const subresource = text.slice(slash + 1);
    if (withAllSubresources.has(resource))
      errors.push(invalid(`${path}[${index}]`, text, `if '${resource}/*' is present, must not specify ${text}`));
    if (ofAllResources.has(subresource))
      errors.push(invalid(`${path}[${index}]`, text, `if '*/${subresource}' is present, must not specify ${text}`));
    if (subresource === '*') withAllSubresources.add(resource);
    if (resource === '*') ofAllResources.add(subresource);
  });
  if (resources.length > 1 && resources.includes('*/*'))
    errors.push(invalid(path, resources, "if '*/*' is present, must not specify other resources"));
  if (resources.includes('*') && hasResourceWithoutSubresource) {
    errors.push(invalid(path, resources, "if '*' is present, must not specify other resources without subresources"));
  }
}
