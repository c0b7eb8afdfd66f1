import { defineResource } from '../define-resource.ts';
import type { FieldError } from '../field-error.ts';
import { nameIsPathSegment, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import type { Role } from '../types.ts';
import { rbacGroup, validateRules } from './policy-rule-validation.ts';

/** As upstream, it has the default columns. Kubernetes: pkg/registry/rbac/role. */
export const roles = defineResource<Role>({
  group: rbacGroup,
  resource: 'roles',
  kind: 'Role',
  namespaced: true,
  strategy: {
    validateCreate: validateRole,
    validateUpdate: (next, old) => [...validateRole(next), ...validateObjectMetaUpdate(next.metadata, old.metadata)],
    allowCreateOnUpdate: true,
  },
});

/** Kubernetes: rbac validation, ValidateRole. */
function validateRole(role: Role): FieldError[] {
  const errors = validateObjectMeta(role.metadata, true, nameIsPathSegment);
  validateRules(role.rules, true, errors);
  return errors;
}
