import { applicationRights } from './application-rights/application-rights.ts';
import { certificateApprovalPlugin } from './certificate-approval/certificate-approval.ts';
import { certificateSigningPlugin } from './certificate-signing/certificate-signing.ts';
import { certificateSubjectRestriction } from './certificate-subject-restriction/certificate-subject-restriction.ts';
import type { AdmissionPlugin } from './chain.ts';
import { defaultIngressClass } from './default-ingress-class/default-ingress-class.ts';
import { defaultStorageClass } from './default-storage-class/default-storage-class.ts';
import { defaultTolerationSeconds } from './default-toleration-seconds/default-toleration-seconds.ts';
import type { DynamicSources } from './dynamic/sources.ts';
import { limitRanger } from './limit-ranger/limit-ranger.ts';
import { mutatingAdmissionPolicy } from './mutating-admission-policy/mutating-admission-policy.ts';
import { mutatingAdmissionWebhook } from './mutating-admission-webhook/mutating-admission-webhook.ts';
import { namespaceLifecycle } from './namespace-lifecycle/namespace-lifecycle.ts';
import { nodeRestriction } from './node-restriction/node-restriction.ts';
import { persistentVolumeClaimResize } from './persistent-volume-claim-resize/persistent-volume-claim-resize.ts';
import { podResize } from './pod-resize/pod-resize.ts';
import { podSecurity, type PodSecurityConfiguration } from './pod-security/pod-security.ts';
import { podTopologyLabels } from './pod-topology-labels/pod-topology-labels.ts';
import type { PortabilityRules } from '../../../kubernetes/portability/index.ts';
import { portability } from './portability/portability.ts';
import { priority } from './priority/priority.ts';
import type { LimitedResource } from './resource-quota/check-request.ts';
import { resourceQuota } from './resource-quota/resource-quota.ts';
import { runtimeClass } from './runtime-class/runtime-class.ts';
import type { WaitSources } from './service-account/accounts.ts';
import { serviceAccount } from './service-account/service-account.ts';
import { storageObjectInUseProtection } from './storage-object-in-use-protection/storage-object-in-use-protection.ts';
import { taintNodesByCondition } from './taint-nodes-by-condition/taint-nodes-by-condition.ts';
import { validatingAdmissionPolicy } from './validating-admission-policy/validating-admission-policy.ts';
import { validatingAdmissionWebhook } from './validating-admission-webhook/validating-admission-webhook.ts';

/** Settings of the administrator. Kubernetes: AdmissionConfiguration. */
export interface AdmissionConfiguration {
  /** Default: if a namespace does not set a level, it is privileged. There are no exemptions. */
  readonly podSecurity?: PodSecurityConfiguration;
  /** False turns off the plugin that copies a node's zone to the labels of its pods. Default: true. */
  readonly podTopologyLabels?: boolean;
  /** Resources that may be used only if a quota covers them. Default: none. */
  readonly limitedResources?: readonly LimitedResource[];
  /** Finds what differs from a real cluster. Default: none. */
  readonly portability?: PortabilityRules;
}

/** Where plugins read, and which services they call. */
export interface PluginSources extends Omit<DynamicSources, 'namespaces'>, WaitSources {
  readonly configuration: AdmissionConfiguration;
}

/**
 * The plugins that are on by default, in order. The lab's own plugin comes after those that change objects. Kubernetes:
 * kubeapiserver/options, AllOrderedPlugins.
 */
export function defaultPlugins(sources: PluginSources): readonly AdmissionPlugin[] {
  const { clock, cacheOf, authorize, transport, configuration } = sources;
  const namespaces = cacheOf('', 'namespaces');
  const pods = cacheOf('', 'pods');
  const nodes = cacheOf('', 'nodes');
  const storageClasses = cacheOf('storage.k8s.io', 'storageclasses');
  const dynamic = { ...sources, namespaces };
  return [
    namespaceLifecycle(namespaces),
    limitRanger(cacheOf('', 'limitranges')),
    serviceAccount(cacheOf('', 'serviceaccounts'), sources),
    nodeRestriction({
      pods,
      nodes,
      authorize,
      claims: cacheOf('', 'persistentvolumeclaims'),
      volumes: cacheOf('', 'persistentvolumes'),
      drivers: cacheOf('storage.k8s.io', 'csidrivers'),
    }),
    taintNodesByCondition(),
    podSecurity({ namespaces, pods, clock }, configuration.podSecurity),
    priority(cacheOf('scheduling.k8s.io', 'priorityclasses')),
    defaultTolerationSeconds(),
    defaultStorageClass(storageClasses),
    storageObjectInUseProtection(),
    persistentVolumeClaimResize(storageClasses),
    runtimeClass(cacheOf('node.k8s.io', 'runtimeclasses')),
    certificateApprovalPlugin(authorize),
    certificateSigningPlugin(authorize),
    certificateSubjectRestriction(),
    defaultIngressClass(cacheOf('networking.k8s.io', 'ingressclasses')),
    { ...podTopologyLabels(nodes), isOffByDefault: configuration.podTopologyLabels === false },
    podResize(nodes),
    mutatingAdmissionPolicy(dynamic),
    mutatingAdmissionWebhook(dynamic),
    applicationRights(authorize),
    ...(configuration.portability === undefined ? [] : [portability(configuration.portability, sources)]),
    validatingAdmissionPolicy(dynamic),
    validatingAdmissionWebhook(dynamic),
    resourceQuota({ quotas: cacheOf('', 'resourcequotas'), clock, transport }, configuration.limitedResources),
  ];
}
