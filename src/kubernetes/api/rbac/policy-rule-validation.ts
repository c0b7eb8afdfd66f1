import { fields, needed } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';
import type { PolicyRule } from '../types.ts';

export const rbacGroup = 'rbac.authorization.k8s.io';

const validateVerbs = fields<PolicyRule>({ verbs: needed(undefined, 'verbs must contain at least one value') });
const validateResourceRule = fields<PolicyRule>({
  apiGroups: needed(undefined, 'resource rules must supply at least one api group'),
  resources: needed(undefined, 'resource rules must supply at least one resource'),
});

/** Kubernetes: rbac validation, ValidatePolicyRule. */
export function validateRules(
  rules: readonly PolicyRule[] | undefined,
  namespaced: boolean,
  errors: FieldError[],
): void {
  rules?.forEach((rule, index) => {
    const path = `rules[${index}]`;
    const { apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule;
    validateVerbs(rule, path, errors);
    if (nonResourceURLs.length === 0) {
      validateResourceRule(rule, path, errors);
      return;
    }
    const refuse = (text: string) => errors.push(invalid(`${path}.nonResourceURLs`, nonResourceURLs, text));
    if (namespaced) refuse('namespaced rules cannot apply to non-resource URLs');
    if (apiGroups.length + resources.length + resourceNames.length > 0)
      refuse('rules cannot apply to both regular resources and non-resource URLs');
  });
}
