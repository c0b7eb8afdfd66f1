/** What a node can be short of, and which pod it gives up then. Pure. Kubernetes: kubelet/eviction, helpers.go. */
import {
  lastingContainers,
  type Pod,
  qosClass,
  quantityValue,
  taintMemoryPressure,
} from '../../../kubernetes/api/index.ts';
import { isStaticPod } from '../static/mirror-pods.ts';
import type { Rejection } from '../admission.ts';
import { bytesText, type Figure, type PodUse, sumOf, totalOf } from './pod-use.ts';

/** The types of the node's conditions. Memory comes first, as upstream reclaims it first. */
export const pressures = ['MemoryPressure', 'DiskPressure', 'PIDPressure'] as const;
export type Pressure = (typeof pressures)[number];

interface Signal {
  readonly resource: string;
  readonly figure: Figure;
  /** With less than this available, the node is under pressure. Kubernetes: --eviction-hard. */
  readonly threshold: number;
  /** What is available without pods. Undefined: the node's memory. */
  readonly capacity?: number;
}

/** The memory that upstream's kubelet keeps free: memory.available<100Mi. */
export const evictionMemoryBytes = 100 * 1024 ** 2;
/** A tenth of the node's disk. */
const evictionDiskBytes = 2 * 1024 ** 3;
/** What the pods of a node may write together. Their files are in this machine's memory, so the rest counts as taken. */
const podFilesBytesMax = 512 * 1024 ** 2;

const signals: Readonly<Record<Pressure, Signal>> = {
  MemoryPressure: { resource: 'memory', figure: 'memoryBytes', threshold: evictionMemoryBytes },
  DiskPressure: {
    resource: 'ephemeral-storage',
    figure: 'diskBytes',
    threshold: evictionDiskBytes,
    capacity: evictionDiskBytes + podFilesBytesMax,
  },
  PIDPressure: { resource: 'pids', figure: 'processes', threshold: 409, capacity: 4096 },
};

/** Pods with this priority or more are never evicted. Kubernetes: scheduling.SystemCriticalPriority. */
const criticalPriority = 2_000_000_000;

/** The name of the resource that is short. */
export const resourceOf = (pressure: Pressure): string => signals[pressure].resource;

/** How much of a resource is left, if that is too little. */
export function scarceRest(pressure: Pressure, uses: readonly PodUse[], memoryBytes: number): number | undefined {
  const { figure, threshold, capacity = memoryBytes } = signals[pressure];
  const rest = uses.reduce((left, use) => left - totalOf(use, figure), capacity);
  return rest < threshold ? Math.max(0, rest) : undefined;
}

/**
 * The pod to evict first: one that uses more than it requests, then the lowest priority, then the most above its request.
 * Kubernetes: rankMemoryPressure, rankDiskPressureFunc, rankPIDPressure.
 */
export function firstToEvict(pressure: Pressure, uses: readonly PodUse[]): PodUse | undefined {
  const { resource, figure } = signals[pressure];
  const ranked = uses
    .filter(({ pod }) => !isCritical(pod))
    .map((use) => ({
      use,
      priority: use.pod.spec.priority ?? 0,
      excess: totalOf(use, figure) - requestOf(use.pod, resource),
    }))
    .sort((a, b) => Number(b.excess > 0) - Number(a.excess > 0) || a.priority - b.priority || b.excess - a.excess);
  return ranked[0]?.use;
}

/** A request of the whole pod replaces those of its containers. */
function requestOf(pod: Pod, resource: string): number {
  const own = pod.spec.resources?.requests?.[resource];
  return own === undefined ? sumOf(lastingContainers(pod), 'requests', resource) : quantityValue(own);
}

/** What the evicted pod's status says. Kubernetes: evictionMessage. */
export function evictionMessage(pressure: Pressure, rest: number, { pod, containers }: PodUse): string {
  const { resource, figure, threshold } = signals[pressure];
  const text = figure === 'processes' ? String : bytesText;
  let message = `The node was low on resource: ${resource}. Threshold quantity: ${text(threshold)}, available: ${text(rest)}. `;
  for (const { name, resources } of figure === 'processes' ? [] : lastingContainers(pod)) {
    const [used, request] = [containers.get(name)?.[figure] ?? 0, resources?.requests?.[resource] ?? '0'];
    if (used > quantityValue(request))
      message += `Container ${name} was using ${text(used)}, request is ${request}, has larger consumption of ${resource}. `;
  }
  return message;
}

/** Why a node under pressure refuses a new pod, if it does. Kubernetes: managerImpl.Admit. */
export function refuseUnderPressure(pod: Pod, reported: readonly Pressure[]): Rejection | undefined {
  if (reported.length === 0 || isCritical(pod)) return undefined;
  const tolerates = pod.spec.tolerations?.some(
    ({ key, operator }) => operator === 'Exists' && (key === undefined || key === taintMemoryPressure),
  );
  if (reported.join() === 'MemoryPressure' && (tolerates === true || qosClass(pod) !== 'BestEffort')) return undefined;
  return { reason: 'Evicted', message: `The node had condition: [${reported.join(' ')}]. ` };
}

/** True if the kubelet never evicts this pod. */
export function isCritical(pod: Pod): boolean {
  return isStaticPod(pod) || (pod.spec.priority ?? 0) >= criticalPriority;
}
