import {
  canonicalQuantity,
  formatTime,
  type NewObject,
  type Node,
  type NodeCondition,
  type NodeStatus,
  type ObjectReference,
  type Taint,
} from '../../../kubernetes/api/index.ts';
import type { ImageState } from '../../containers/index.ts';
import { evictionMemoryBytes, type Pressure } from '../eviction/thresholds-and-ranking.ts';

/** A node as described in the cluster's spec. */
export interface NodeSettings {
  readonly name: string;
  readonly internalIp: string;
  readonly podCidr: string;
  /** The number of CPUs, without fractions. */
  readonly cpu: number;
  readonly memoryBytes: number;
  /** Default 110. */
  readonly maxPods?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly Taint[];
}

/** The Kubernetes version whose kubelet this one behaves like. */
export const kubeletVersion = 'v1.36.0';
/** The size of the node's disk. Pods may fill only a part of it: see eviction/thresholds-and-ranking.ts. */
const ephemeralStorageBytes = 20 * 1024 ** 3;
/** Kubernetes: nodeStatusMaxImages. */
const imagesMax = 50;

/**
 * The resources of the node, written as the API server writes them. Otherwise the status would look changed after each
 * write.
 */
function nodeCapacity(node: NodeSettings): Readonly<Record<string, string>> {
  return {
    cpu: String(node.cpu),
    'ephemeral-storage': kibibytes(ephemeralStorageBytes),
    memory: kibibytes(node.memoryBytes),
    pods: String(node.maxPods ?? 110),
  };
}

/** The part of the node's resources that pods may use. */
export function nodeAllocatable(node: NodeSettings): Readonly<Record<string, string>> {
  return { ...nodeCapacity(node), memory: kibibytes(Math.max(0, node.memoryBytes - evictionMemoryBytes)) };
}

function kibibytes(bytes: number): string {
  return canonicalQuantity(`${Math.floor(bytes / 1024)}Ki`);
}

type Verdict = readonly [status: string, reason: string, message: string];

/** The kubelet's conditions while all is well. */
const healthy: Readonly<Record<Pressure | 'Ready', Verdict>> = {
  MemoryPressure: ['False', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'],
  DiskPressure: ['False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'],
  PIDPressure: ['False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'],
  Ready: ['True', 'KubeletReady', 'kubelet is posting ready status'],
};

const underPressure: Readonly<Record<Pressure, Verdict>> = {
  MemoryPressure: ['True', 'KubeletHasInsufficientMemory', 'kubelet has insufficient memory available'],
  DiskPressure: ['True', 'KubeletHasDiskPressure', 'kubelet has disk pressure'],
  PIDPressure: ['True', 'KubeletHasInsufficientPID', 'kubelet has insufficient PID available'],
};

export interface NodeFacts {
  readonly networkProblem?: string | undefined;
  readonly volumesInUse?: readonly string[];
  readonly pressures: readonly Pressure[];
  readonly settings: NodeSettings;
  readonly machineId: string;
  readonly bootId: string;
  readonly runtimeVersion: string;
  readonly images: readonly ImageState[];
}

/**
 * The status of a node. Keeps conditions that others have written (NetworkUnavailable, …).
 * Kubernetes: kubelet/nodestatus, setters.
 */
export function buildNodeStatus(facts: NodeFacts, before: NodeStatus | undefined, nowMs: number): NodeStatus {
  const time = formatTime(nowMs);
  const conditions = Object.entries(healthy).map(([type, usual]): NodeCondition => {
    const pressure = facts.pressures.find((each) => each === type);
    const problem = type === 'Ready' ? facts.networkProblem : undefined;
    const verdict: Verdict = problem === undefined ? usual : ['False', 'KubeletNotReady', problem];
    const [status, reason, message] = pressure === undefined ? verdict : underPressure[pressure];
    const old = before?.conditions?.find((condition) => condition.type === type);
    const lastTransitionTime = (old?.status === status ? old.lastTransitionTime : undefined) ?? time;
    return { type, status, lastHeartbeatTime: time, lastTransitionTime, reason, message };
  });
  const othersConditions = (before?.conditions ?? []).filter(({ type }) => !Object.hasOwn(healthy, type));
  const capacity = nodeCapacity(facts.settings);
  // Extended resources that an administrator has added. Kubernetes: nodestatus.MachineInfo keeps them too.
  const others = Object.fromEntries(
    Object.entries(before?.capacity ?? {}).filter(([name]) => !Object.hasOwn(capacity, name)),
  );
  const { volumesInUse: _before, ...kept } = before ?? {};
  return {
    ...kept,
    ...(facts.volumesInUse?.length ? { volumesInUse: facts.volumesInUse } : {}),
    capacity: { ...capacity, ...others },
    allocatable: { ...nodeAllocatable(facts.settings), ...others },
    conditions: [...othersConditions, ...conditions],
    addresses: [
      { type: 'InternalIP', address: facts.settings.internalIp },
      { type: 'Hostname', address: facts.settings.name },
    ],
    daemonEndpoints: { kubeletEndpoint: { Port: 10250 } },
    nodeInfo: {
      machineID: facts.machineId.replaceAll('-', ''),
      systemUUID: facts.machineId,
      bootID: facts.bootId,
      kernelVersion: 'simulated',
      osImage: 'Drydock (simulated node)',
      containerRuntimeVersion: `drydock://${facts.runtimeVersion}`,
      kubeletVersion,
      kubeProxyVersion: '',
      operatingSystem: 'linux',
      architecture: 'amd64',
    },
    images: [...facts.images]
      .sort((a, b) => b.sizeBytes - a.sizeBytes)
      .slice(0, imagesMax)
      .map((image) => ({ names: [image.id, ...image.tags], sizeBytes: image.sizeBytes })),
  };
}

/** The same status with a new sign of life. It shares all other parts, which makes it cheap to store. */
export function withHeartbeats(status: NodeStatus, nowMs: number): NodeStatus {
  const lastHeartbeatTime = formatTime(nowMs);
  const conditions = (status.conditions ?? []).map((condition) =>
    Object.hasOwn(healthy, condition.type) ? { ...condition, lastHeartbeatTime } : condition,
  );
  return { ...status, conditions };
}

/** The Node object that a kubelet registers. Kubernetes: kubelet_node_status.go, initialNode. */
export function newNode(facts: NodeFacts, nowMs: number): NewObject<Node> {
  const { settings } = facts;
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: settings.name,
      labels: nodeLabels(settings),
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: {
      ...(settings.podCidr !== '' && { podCIDR: settings.podCidr, podCIDRs: [settings.podCidr] }),
      ...(settings.taints === undefined || settings.taints.length === 0 ? {} : { taints: settings.taints }),
    },
    status: buildNodeStatus(facts, undefined, nowMs),
  };
}

/** The labels that a kubelet gives to its node. */
export function nodeLabels(settings: NodeSettings): Readonly<Record<string, string>> {
  return {
    'beta.kubernetes.io/arch': 'amd64',
    'beta.kubernetes.io/os': 'linux',
    'kubernetes.io/arch': 'amd64',
    'kubernetes.io/hostname': settings.name,
    'kubernetes.io/os': 'linux',
    ...settings.labels,
  };
}

/** A reference to a node, for events. Its uid is the node's name. Kubernetes: kubelet.go, nodeRef. */
export function nodeReference(name: string): ObjectReference {
  return { kind: 'Node', name, uid: name };
}
