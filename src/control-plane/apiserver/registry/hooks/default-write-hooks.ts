import type { Random } from '../../../../platform/index.ts';
import type { Authorizers } from '../../authorizers.ts';
import type { CacheOf, Endpoints } from '../../resource-endpoints.ts';
import { certificateHook, type SignatureVerifier } from './certificate-hook.ts';
import { faultHook } from './fault-hook.ts';
import { policyBindingHook, policyHook } from './policy-hook.ts';
import { bindingHook, roleHook } from './rbac-hook.ts';
import type { NumberRange } from '../services/allocator.ts';
import { serviceHook } from '../services/service-hook.ts';
import type { WriteHooks } from './write-hooks.ts';

const admission = 'admissionregistration.k8s.io';

interface Sources {
  readonly endpoints: Endpoints;
  readonly cacheOf: CacheOf;
  readonly authorizers: Authorizers;
  readonly random: Random;
  /** The range of cluster IPs. */
  readonly serviceCidr: string;
  readonly nodePortRange: () => NumberRange | undefined;
  readonly verifySignature: SignatureVerifier | undefined;
}

/** The hooks for the writes of some resources, by the resources' prefixes in the store. */
export function defaultWriteHooks({
  endpoints,
  cacheOf,
  authorizers,
  random,
  serviceCidr,
  nodePortRange,
  verifySignature,
}: Sources): WriteHooks {
  const { rbac, rbacSources, authorize } = authorizers;
  const services = cacheOf('', 'services');
  const policySources = { authorize, resources: () => endpoints.all() };
  const rbacHookSources = { rbac, authorize, roles: rbacSources.roles, clusterRoles: rbacSources.clusterRoles };
  return new Map([
    [cacheOf('certificates.k8s.io', 'certificatesigningrequests').prefix, certificateHook(verifySignature)],
    [cacheOf(admission, 'validatingadmissionpolicies').prefix, policyHook(policySources)],
    [cacheOf(admission, 'mutatingadmissionpolicies').prefix, policyHook(policySources)],
    [
      cacheOf(admission, 'validatingadmissionpolicybindings').prefix,
      policyBindingHook(policySources, cacheOf(admission, 'validatingadmissionpolicies'), false),
    ],
    [
      cacheOf(admission, 'mutatingadmissionpolicybindings').prefix,
      policyBindingHook(policySources, cacheOf(admission, 'mutatingadmissionpolicies'), true),
    ],
    [cacheOf('lab.drydock.dev', 'faults').prefix, faultHook(cacheOf('', 'nodes'), cacheOf('', 'pods'))],
    [
      services.prefix,
      serviceHook(
        services,
        cacheOf('networking.k8s.io', 'ipaddresses'),
        cacheOf('networking.k8s.io', 'servicecidrs'),
        random,
        serviceCidr,
        nodePortRange,
      ),
    ],
    [rbacSources.roles.prefix, roleHook(rbacHookSources)],
    [rbacSources.clusterRoles.prefix, roleHook(rbacHookSources)],
    [rbacSources.roleBindings.prefix, bindingHook(rbacHookSources)],
    [rbacSources.clusterRoleBindings.prefix, bindingHook(rbacHookSources)],
  ]);
}
