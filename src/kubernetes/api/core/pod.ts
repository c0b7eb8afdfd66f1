import { defineResource, proxyVerbs, statusSubresource, subresourceVerbs } from '../define-resource.ts';
import { dns1123LabelErrors } from '../names.ts';
import { sameValue } from '../same-value.ts';
import { bumpGeneration, withStatusAndGenerationOf } from '../strategy-parts.ts';
import type { Pod, PodSpec, PodStatus } from '../types.ts';
import { withField, withFieldsOf } from '../with-fields.ts';
import { podColumns, podRowConditions } from './pod-columns.ts';
import { withLabelKeys } from './pod-label-keys.ts';
import { qosClass } from './pod-qos.ts';
import { defaultSpecOfPod } from './pod-spec/pod-spec-defaults.ts';
import { podSpecWarnings } from './pod-spec/warnings.ts';
import { validatePodStatusUpdate } from './pod-status-validation.ts';
import { validatePodCreate, validatePodUpdate } from './pod-validation.ts';

/** Kubernetes: pkg/registry/core/pod. */
export const pods = defineResource<Pod>({
  group: '',
  resource: 'pods',
  kind: 'Pod',
  namespaced: true,
  shortNames: ['po'],
  categories: ['all'],
  subresources: [
    { name: 'attach', kind: 'PodAttachOptions', verbs: ['create', 'get'] },
    { name: 'binding', kind: 'Binding', verbs: ['create'] },
    { name: 'ephemeralcontainers', kind: 'Pod', verbs: subresourceVerbs },
    { name: 'eviction', kind: 'Eviction', group: 'policy', version: 'v1', verbs: ['create'] },
    { name: 'exec', kind: 'PodExecOptions', verbs: ['create', 'get'] },
    { name: 'log', kind: 'Pod', verbs: ['get'] },
    { name: 'portforward', kind: 'PodPortForwardOptions', verbs: ['create', 'get'] },
    { name: 'proxy', kind: 'PodProxyOptions', verbs: proxyVerbs },
    { name: 'resize', kind: 'Pod', verbs: subresourceVerbs },
    statusSubresource('Pod'),
  ],
  selectableFields: {
    'spec.nodeName': (pod) => pod.spec.nodeName ?? '',
    'spec.restartPolicy': (pod) => pod.spec.restartPolicy ?? '',
    'spec.schedulerName': (pod) => pod.spec.schedulerName ?? '',
    'spec.serviceAccountName': (pod) => pod.spec.serviceAccountName ?? '',
    'spec.hostNetwork': (pod) => String(pod.spec.hostNetwork === true),
    'status.phase': (pod) => pod.status?.phase ?? '',
    'status.podIP': (pod) => pod.status?.podIPs?.[0]?.ip ?? '',
    'status.podIPs': (pod) => pod.status?.podIPs?.[0]?.ip ?? '',
    'status.nominatedNodeName': (pod) => pod.status?.nominatedNodeName ?? '',
  },
  columns: podColumns,
  rowConditions: podRowConditions,
  strategy: {
    defaults(pod, old) {
      if (!pod.spec || pod.spec === old?.spec) return pod;
      const spec = defaultSpecOfPod(withGrace(pod.spec));
      return spec === pod.spec ? pod : { ...pod, spec };
    },
    prepareForCreate(given) {
      const pod = given.spec ? withLabelKeys(given) : given;
      return { ...pod, metadata: { ...pod.metadata, generation: 1 }, status: initialStatus(pod) };
    },
    prepareForUpdate: withStatusAndGenerationOf,
    validateCreate: validatePodCreate,
    validateUpdate: validatePodUpdate,
    prepareForStatusUpdate,
    validateStatusUpdate: validatePodStatusUpdate,
    warnings(pod) {
      const warnings: string[] = [];
      const nameErrors = dns1123LabelErrors(pod.metadata.name);
      if (nameErrors.length > 0) {
        warnings.push(
          `metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is recommended: [${nameErrors.join(' ')}]`,
        );
      }
      podSpecWarnings(pod.spec, pod.metadata.annotations, '', warnings);
      return warnings;
    },
  },
});

/** Copies only the ephemeral containers from `next`. Kubernetes: podEphemeralContainersStrategy.PrepareForUpdate. */
export function prepareEphemeralContainers(next: Pod, old: Pod): Pod {
  const spec = withFieldsOf(old.spec, next.spec, ['ephemeralContainers']);
  return bumpGeneration({ ...old, metadata: { ...old.metadata }, spec }, old, !sameValue(spec, old.spec));
}

/** Changes a negative grace period to 1. Only pods get this, not templates. Kubernetes: Convert_v1_Pod_To_core_Pod. */
function withGrace(spec: PodSpec): PodSpec {
  return spec.terminationGracePeriodSeconds !== undefined && spec.terminationGracePeriodSeconds < 0
    ? { ...spec, terminationGracePeriodSeconds: 1 }
    : spec;
}

const gatedCondition = Object.freeze({
  type: 'PodScheduled',
  status: 'False',
  reason: 'SchedulingGated',
  message: 'Scheduling is blocked due to non-empty scheduling gates',
});

function initialStatus(pod: Pod): PodStatus {
  const gated = (pod.spec.schedulingGates ?? []).length > 0;
  return { phase: 'Pending', ...(gated ? { conditions: [gatedCondition] } : {}), qosClass: qosClass(pod) };
}

/** Changes only the status, labels, annotations and finalizers. Kubernetes: podStatusStrategy.PrepareForUpdate. */
function prepareForStatusUpdate(next: Pod, old: Pod): Pod {
  const status = completeStatus(next.status ?? {}, old.status);
  const metadata = withField(next.metadata, 'ownerReferences', old.metadata.ownerReferences);
  return { ...next, metadata, spec: old.spec, status };
}

/**
 * Keeps the QoS class, and makes podIP and the first of podIPs equal. If they differ, podIP counts.
 * Kubernetes: Convert_v1_PodStatus_To_core_PodStatus.
 */
function completeStatus(status: PodStatus, old: PodStatus | undefined): PodStatus {
  const first = status.podIPs?.[0]?.ip;
  const podIP = status.podIP || first;
  const keptClass = status.qosClass ? undefined : old?.qosClass;
  if (keptClass === undefined && podIP === status.podIP && podIP === first) return status;
  return {
    ...status,
    ...(podIP ? { podIP, podIPs: podIP === first && status.podIPs ? status.podIPs : [{ ip: podIP }] } : {}),
    ...(keptClass === undefined ? {} : { qosClass: keptClass }),
  };
}
