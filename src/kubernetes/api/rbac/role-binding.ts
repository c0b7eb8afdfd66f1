import { defineResource } from '../define-resource.ts';
import type { RoleBinding } from '../types.ts';
import { bindingColumns, bindingStrategy } from './binding-strategy.ts';
import { rbacGroup } from './policy-rule-validation.ts';

/** Kubernetes: pkg/registry/rbac/rolebinding. */
export const roleBindings = defineResource<RoleBinding>({
  group: rbacGroup,
  resource: 'rolebindings',
  kind: 'RoleBinding',
  namespaced: true,
  columns: bindingColumns,
  strategy: bindingStrategy(true),
});
