import { clusterRoleBindings, clusterRoles, hasReason } from '../../kubernetes/api/index.ts';
import type { Client } from '../../kubernetes/client/index.ts';

/** The group of the user in the control-plane node's admin.conf. */
export const adminGroup = 'kubeadm:cluster-admins';

/** Gives admin.conf its permissions. Kubernetes: kubeadm's EnsureAdminClusterRoleBinding. */
export const installAdminBinding = (client: Client): Promise<void> =>
  bindGroup(client, adminGroup, 'cluster-admin', adminGroup);

/** Creates a ClusterRoleBinding for a group, unless there is one with this name. */
export async function bindGroup(client: Client, name: string, role: string, group: string): Promise<void> {
  const apiGroup = clusterRoles.group;
  try {
    await client.resource(clusterRoleBindings).create({
      metadata: { name },
      roleRef: { apiGroup, kind: clusterRoles.kind, name: role },
      subjects: [{ apiGroup, kind: 'Group', name: group }],
    });
  } catch (error) {
    if (!hasReason(error, 'AlreadyExists', 'StorageReadError')) throw error;
  }
}
