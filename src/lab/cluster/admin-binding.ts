import { clusterRoleBindings, clusterRoles } from '../../kubernetes/api/index.ts';
import { type BuiltInObject, builtInObject } from './built-in-object.ts';

/** The group of the user in the control-plane node's admin.conf. */
export const adminGroup = 'kubeadm:cluster-admins';

/** Gives admin.conf its permissions. Kubernetes: kubeadm's EnsureAdminClusterRoleBinding. */
export const adminBinding = (): BuiltInObject => groupBinding(adminGroup, 'cluster-admin', adminGroup);

/** A ClusterRoleBinding for a group. */
export function groupBinding(name: string, role: string, group: string): BuiltInObject {
  const apiGroup = clusterRoles.group;
  return builtInObject(clusterRoleBindings, {
    metadata: { name },
    roleRef: { apiGroup, kind: clusterRoles.kind, name: role },
    subjects: [{ apiGroup, kind: 'Group', name: group }],
  });
}
