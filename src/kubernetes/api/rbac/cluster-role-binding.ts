import { defineResource } from '../define-resource.ts';
import type { ClusterRoleBinding } from '../types.ts';
import { bindingColumns, bindingStrategy } from './binding-strategy.ts';
import { rbacGroup } from './policy-rule-validation.ts';

/** Kubernetes: pkg/registry/rbac/clusterrolebinding. */
export const clusterRoleBindings = defineResource<ClusterRoleBinding>({
  group: rbacGroup,
  resource: 'clusterrolebindings',
  kind: 'ClusterRoleBinding',
  namespaced: false,
  columns: bindingColumns,
  strategy: bindingStrategy(false),
});
