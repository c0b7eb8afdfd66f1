// Names that authentication, authorization and admission must agree on.
import type { UserInfo } from './attributes.ts';

/** The group that may do everything. Kubernetes: user.SystemPrivilegedGroup. */
export const systemMasters = 'system:masters';
export const authenticatedGroup = 'system:authenticated';
export const unauthenticatedGroup = 'system:unauthenticated';
export const anonymousName = 'system:anonymous';
/** The key in a user's extras that says which credential was shown. Kubernetes: user.CredentialIDKey. */
export const credentialIdKey = 'authentication.kubernetes.io/credential-id';
export const nodesGroup = 'system:nodes';
/** The user name of a kubelet is this and its node's name. */
export const nodePrefix = 'system:node:';
/** The namespace of the nodes' Leases. */
export const nodeLeases = 'kube-node-lease';
/** The annotation of a pod that only shows a static pod. */
export const mirrorPod = 'kubernetes.io/config.mirror';

/** The API server's own identity. */
export const loopbackUser: UserInfo = { name: 'system:apiserver', groups: [systemMasters, authenticatedGroup] };

/** The user of a service account. Kubernetes: serviceaccount.UserInfo. */
export function serviceAccountUser(namespace: string, name: string): UserInfo {
  return {
    name: `system:serviceaccount:${namespace}:${name}`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`],
  };
}
