import {
  type Namespace,
  type Node,
  type PersistentVolumeClaim,
  quantityMilliValue,
  quantityValue,
  type ResourceQuota,
  type Service,
} from '../../../kubernetes/api/index.ts';
import { amounts, conditions, info, oneOf, statesOf } from './kube-state-shared.ts';

const rolePrefix = 'node-role.kubernetes.io/';

export const clusterStates = [
  statesOf<Node>('v1/Node/nodes', {
    info: [
      'The software and the addresses of the node.',
      ({ spec, status: { nodeInfo, addresses } = {} }) =>
        info({
          kernel_version: nodeInfo?.kernelVersion,
          os_image: nodeInfo?.osImage,
          container_runtime_version: nodeInfo?.containerRuntimeVersion,
          kubelet_version: nodeInfo?.kubeletVersion,
          provider_id: spec?.providerID,
          pod_cidr: spec?.podCIDR,
          system_uuid: nodeInfo?.systemUUID,
          internal_ip: addresses?.find(({ type }) => type === 'InternalIP')?.address,
        }),
    ],
    role: [
      'The roles of the node.',
      ({ metadata: { labels = {} } }) =>
        Object.keys(labels).flatMap((key) =>
          key.startsWith(rolePrefix) ? [[{ role: key.slice(rolePrefix.length) }, 1] as const] : [],
        ),
    ],
    spec_taint: [
      'The taints of the node.',
      ({ spec }) => (spec?.taints ?? []).map(({ key, value, effect }) => [{ key, value, effect }, 1]),
    ],
    spec_unschedulable: ['1 if the node is cordoned.', ({ spec }) => spec?.unschedulable === true],
    status_allocatable: ['What pods can request.', ({ status }) => amounts(status?.allocatable)],
    status_capacity: ['What the node has.', ({ status }) => amounts(status?.capacity)],
    status_condition: ['The conditions of the node.', ({ status }) => conditions(status?.conditions)],
  }),
  statesOf<Namespace>('v1/Namespace/namespaces', {
    status_phase: ['The phase of the namespace.', ({ status }) => oneOf('phase', 'Active Terminating', status?.phase)],
  }),
  statesOf<ResourceQuota>('v1/ResourceQuota/resourcequotas', {
    '': [
      'What the quota allows, and what is used.',
      ({ status }) =>
        (['hard', 'used'] as const).flatMap((type) =>
          Object.entries(status?.[type] ?? {}).map(
            ([resource, amount]) => [{ resource, type }, quantityMilliValue(amount) / 1000] as const,
          ),
        ),
    ],
  }),
  statesOf<Service>('v1/Service/services', {
    info: [
      'The address of the Service.',
      ({ metadata, spec }) => info({ uid: metadata.uid, cluster_ip: spec.clusterIP, external_name: spec.externalName }),
    ],
    spec_type: ['The type of the Service.', ({ metadata, spec }) => info({ uid: metadata.uid, type: spec.type })],
  }),
  statesOf<PersistentVolumeClaim>('v1/PersistentVolumeClaim/persistentvolumeclaims', {
    info: [
      'The class and the volume of the claim.',
      ({ spec }) =>
        info({ storageclass: spec.storageClassName, volumename: spec.volumeName, volumemode: spec.volumeMode }),
    ],
    resource_requests_storage_bytes: [
      'The size that the claim asks for.',
      ({ spec }) => quantityValue(spec.resources?.requests?.['storage'] ?? '0'),
    ],
    status_phase: ['The phase of the claim.', ({ status }) => oneOf('phase', 'Lost Bound Pending', status?.phase)],
  }),
];
