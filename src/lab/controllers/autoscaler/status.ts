import {
  type ClusterAutoscaler,
  configMaps,
  formatTime,
  type ObjectReference,
  type OwnerReference,
} from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';

/** The name of the only node group: the Machines that the autoscaler has made. */
export const groupName = 'lab';

/** The ConfigMap that says what the autoscaler does. */
export const statusMap = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  namespace: 'kube-system',
  name: 'cluster-autoscaler-status',
} as const satisfies ObjectReference;

/** How many nodes are registered, and how many of them are ready. */
export interface NodeCounts {
  readonly total: number;
  readonly ready: number;
}

export interface Status {
  readonly spec: ClusterAutoscaler['spec'];
  readonly cluster: NodeCounts;
  readonly group: NodeCounts;
  /** How many Machines the group has. */
  readonly target: number;
  readonly unneeded: number;
}

/** Kubernetes: cluster-autoscaler, clusterstate/api, ClusterAutoscalerStatus. */
export function statusText({ spec, cluster, group, target, unneeded }: Status): string {
  const health = ({ total, ready }: NodeCounts) => `  health:
    status: Healthy
    nodeCounts:
      registered:
        total: ${total}
        ready: ${ready}`;
  const activity = `  scaleUp:
    status: ${target > group.total ? 'InProgress' : 'NoActivity'}
  scaleDown:
    status: ${unneeded > 0 ? `CandidatesPresent\n    candidates: ${unneeded}` : 'NoCandidates'}`;
  return `autoscalerStatus: Running
clusterWide:
${health(cluster)}
${activity}
nodeGroups:
- name: ${groupName}
${health(group)}
    cloudProviderTarget: ${target}
    minSize: ${spec.minSize ?? 0}
    maxSize: ${spec.maxSize}
${activity}
`;
}

/** Writes the ConfigMap. Resolves with the reference for its events. */
export async function writeStatus(
  client: Client,
  ownerReferences: readonly OwnerReference[],
  text: string,
  nowMs: number,
): Promise<ObjectReference> {
  const { apiVersion, kind, namespace, name } = statusMap;
  const metadata = {
    namespace,
    name,
    annotations: { 'cluster-autoscaler.kubernetes.io/last-updated': formatTime(nowMs) },
    ownerReferences,
  };
  const data = { status: `time: "${formatTime(nowMs)}"\n${text}` };
  const options = { type: 'application/apply-patch+yaml', fieldManager: 'cluster-autoscaler', force: true } as const;
  const written = await client.resource(configMaps).patch(metadata, { apiVersion, kind, metadata, data }, options);
  return { ...statusMap, uid: written.metadata.uid };
}
