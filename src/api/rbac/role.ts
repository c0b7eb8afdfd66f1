import { defineResource } from '../core/define.ts';
import { nameIsPathSegment, validateObjectMeta, validateObjectMetaUpdate } from '../core/object-meta.ts';
import type { FieldError } from '../field-error.ts';
import type { Role } from '../types.ts';
import { rbacGroup, validateRules } from './policy-rules.ts';

/** As upstream, it has the default columns. Kubernetes: pkg/registry/rbac/role. */
export const roles = defineResource<Role>({
  group: rbacGroup,
  resource: 'roles',
  kind: 'Role',
  namespaced: true,
  schema: 'io.k8s.api.rbac.v1.Role',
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
