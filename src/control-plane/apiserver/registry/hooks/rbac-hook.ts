import { jsonEqual } from '../../../../base/index.ts';
import {
  missingRules,
  type ClusterRole,
  type KubernetesObject,
  type PolicyRule,
  type RoleRef,
} from '../../../../kubernetes/api/index.ts';
import type { Authorize } from '../../attributes.ts';
import { newEscalationError, type RbacAuthorizer } from '../../authorization/index.ts';
import type { Call } from '../../call.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import { systemMasters } from '../../well-known-users.ts';
import type { WriteHook } from './write-hooks.ts';

const group = 'rbac.authorization.k8s.io';

export interface RbacHookSources {
  readonly rbac: RbacAuthorizer;
  readonly authorize: Authorize;
  readonly roles: ResourceCache;
  readonly clusterRoles: ResourceCache;
}

/** Only users who may escalate can write a role with rights that they don't have. Kubernetes: policybased. */
export function roleHook(sources: RbacHookSources): WriteHook {
  const check = (object: KubernetesObject, call: Call) => {
    const { resource } = call.endpoint;
    const { name } = object.metadata;
    if (mayAnyway(sources, call, 'escalate', resource, name)) return;
    confirmNoEscalation(sources, call, name, (object as ClusterRole).rules ?? []);
  };
  return {
    create(object, call) {
      check(object, call);
      return { object };
    },
    update(next, old, call) {
      if (!jsonEqual((next as ClusterRole).rules ?? [], (old as ClusterRole).rules ?? [])) check(next, call);
      return { object: next };
    },
  };
}

/** Only users who may bind a role can give others more rights than they have. */
export function bindingHook(sources: RbacHookSources): WriteHook {
  const check = (object: KubernetesObject, call: Call) => {
    const { roleRef } = object as KubernetesObject & { readonly roleRef?: RoleRef };
    if (roleRef === undefined) return; // validation refuses this object
    const resource = roleRef.kind === 'ClusterRole' ? 'clusterroles' : 'roles';
    if (mayAnyway(sources, call, 'bind', resource, roleRef.name)) return;
    const cache = roleRef.kind === 'ClusterRole' ? sources.clusterRoles : sources.roles;
    const role = cache.objects.get(roleRef.kind === 'ClusterRole' ? '' : call.namespace, roleRef.name)?.object as
      | ClusterRole
      | undefined;
    if (role !== undefined) confirmNoEscalation(sources, call, object.metadata.name, role.rules ?? []);
  };
  return {
    create(object, call) {
      check(object, call);
      return { object };
    },
    update(next, old, call) {
      const subjectsOf = (object: KubernetesObject) =>
        (object as KubernetesObject & { readonly subjects?: unknown }).subjects;
      if (!jsonEqual(subjectsOf(next), subjectsOf(old))) check(next, call);
      return { object: next };
    },
  };
}

function mayAnyway({ authorize }: RbacHookSources, call: Call, verb: string, resource: string, name: string): boolean {
  if (call.user.groups.includes(systemMasters)) return true;
  return authorize(call.user, { verb, group, resource, namespace: call.namespace, name }).allowed;
}

function confirmNoEscalation({ rbac }: RbacHookSources, call: Call, name: string, wanted: readonly PolicyRule[]): void {
  const held = rbac
    .grantsOf(call.user)
    .filter(({ namespace }) => namespace === undefined || namespace === call.namespace)
    .flatMap(({ rules }) => rules);
  const missing = missingRules(held, wanted);
  if (missing.length === 0) return;
  // Here upstream reads roles from its store, and its message uses one name for both kinds.
  const error = rbac.errorFor(call.user, call.namespace)?.replace(/\b(?:cluster)?role\.rbac/g, 'roles.rbac');
  throw newEscalationError(call.definition, name, call.user, missing, error);
}
