import { defineResource } from '../define-resource.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { nameIsPathSegment, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { validateLabelSelector } from '../selectors/validation.ts';
import type { ClusterRole } from '../types.ts';
import { rbacGroup, validateRules } from './policy-rule-validation.ts';

/** As upstream, it has the default columns. Kubernetes: pkg/registry/rbac/clusterrole. */
export const clusterRoles = defineResource<ClusterRole>({
  group: rbacGroup,
  resource: 'clusterroles',
  kind: 'ClusterRole',
  namespaced: false,
  strategy: {
    validateCreate: validateRole,
    validateUpdate: (next, old) => [...validateRole(next), ...validateObjectMetaUpdate(next.metadata, old.metadata)],
    allowCreateOnUpdate: true,
  },
});

/** Kubernetes: rbac validation, ValidateClusterRole. */
function validateRole(role: ClusterRole): FieldError[] {
  const errors = validateObjectMeta(role.metadata, false, nameIsPathSegment);
  validateRules(role.rules, false, errors);
  const selectors = role.aggregationRule?.clusterRoleSelectors ?? [];
  const path = 'aggregationRule.clusterRoleSelectors';
  if (role.aggregationRule && selectors.length === 0)
    errors.push(required(path, 'at least one clusterRoleSelector required if aggregationRule is non-nil'));
  selectors.forEach((selector, index) => {
    const countBefore = errors.length;
    validateLabelSelector(selector, `${path}[${index}]`, errors);
    if (errors.length > countBefore) errors.push(invalid(`${path}[${index}]`, 'null', 'invalid label selector.'));
  });
  return errors;
}
