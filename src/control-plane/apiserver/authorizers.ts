import type { AuthorizationAttributes, Authorize, UserInfo } from './attributes.ts';
import { newUnauthorizedRequest, NodeAuthorizer, RbacAuthorizer, type RbacSources } from './authorization/index.ts';
import type { CacheOf } from './resource-endpoints.ts';

const rbacGroup = 'rbac.authorization.k8s.io';

/** Decides what users may do, and gives access to the authorizers. */
export interface Authorizers {
  readonly rbac: RbacAuthorizer;
  readonly rbacSources: RbacSources;
  readonly node: NodeAuthorizer;
  readonly authorize: Authorize;
  /** Returns the reason why the user may do this. Throws Forbidden if they may not. */
  readonly checkAllowed: (user: UserInfo, attributes: AuthorizationAttributes) => string;
}

/**
 * Asks the authorizers one after the other. The first that allows the request decides. A refusal has the reasons of
 * all. Kubernetes: --authorization-mode=Node,RBAC.
 */
export function createAuthorizers(cacheOf: CacheOf): Authorizers {
  const rbacSources = {
    roles: cacheOf(rbacGroup, 'roles'),
    roleBindings: cacheOf(rbacGroup, 'rolebindings'),
    clusterRoles: cacheOf(rbacGroup, 'clusterroles'),
    clusterRoleBindings: cacheOf(rbacGroup, 'clusterrolebindings'),
  };
  const rbac = new RbacAuthorizer(rbacSources);
  const node = new NodeAuthorizer({
    pods: cacheOf('', 'pods'),
    claims: cacheOf('', 'persistentvolumeclaims'),
    volumes: cacheOf('', 'persistentvolumes'),
    attachments: cacheOf('storage.k8s.io', 'volumeattachments'),
    slices: cacheOf('resource.k8s.io', 'resourceslices'),
  });
  const authorize: Authorize = (user, attributes) => {
    const first = node.authorize(user, attributes);
    if (first?.allowed === true) return first;
    const second = rbac.authorize(user, attributes);
    if (second.allowed || first === undefined || first.reason === '') return second;
    return second.reason === '' ? first : { allowed: false, reason: `${first.reason}\n${second.reason}` };
  };
  const checkAllowed = (user: UserInfo, attributes: AuthorizationAttributes): string => {
    const decision = authorize(user, attributes);
    if (!decision.allowed) throw newUnauthorizedRequest(user, attributes, decision.reason);
    return decision.reason;
  };
  return { rbac, rbacSources, node, authorize, checkAllowed };
}
