import {
  type ContainerPort,
  type Node,
  type Pod,
  podCondition,
  requiredNodeAffinity,
} from '../../kubernetes/api/index.ts';
import { podRequests } from './pod/requests.ts';
import { sysctlsOf } from './pod/security-context.ts';

/** How much of a node its pods use. */
export interface NodeUsage {
  readonly pods: number;
  readonly milliCpu: number;
  readonly memoryBytes: number;
}

/** Why a node refuses a pod: the reason and message for its status and event. */
export interface Rejection {
  readonly reason: string;
  readonly message: string;
}

/**
 * Checks if the node has room for a pod. Returns undefined if it has. Kubernetes: kubelet/lifecycle,
 * predicateAdmitHandler, and InsufficientResourceError.
 */
export function admitPod(pod: Pod, usage: NodeUsage, capacity: NodeUsage): Rejection | undefined {
  const requests = podRequests(pod.spec);
  const checks = [
    { resource: 'pods', requested: 1, used: usage.pods, capacity: capacity.pods },
    { resource: 'cpu', requested: requests.milliCpu, used: usage.milliCpu, capacity: capacity.milliCpu },
    { resource: 'memory', requested: requests.memoryBytes, used: usage.memoryBytes, capacity: capacity.memoryBytes },
  ];
  const failed = checks.find((check) => check.requested > 0 && check.used + check.requested > check.capacity);
  return failed === undefined
    ? undefined
    : {
        reason: `OutOf${failed.resource}`,
        message: `Node didn't have enough resource: ${failed.resource}, requested: ${failed.requested}, used: ${failed.used}, capacity: ${failed.capacity}`,
      };
}

/** Refuses a pod if another one has one of its host ports. Kubernetes: AdmissionCheck, nodeports.Fits. */
export function admitHostPorts(pod: Pod, others: Iterable<{ readonly pod: Pod }>): Rejection | undefined {
  const wanted = hostPortsOf(pod);
  if (wanted.length === 0) return undefined;
  const taken = [...others].flatMap((other) => hostPortsOf(other.pod));
  if (!wanted.some((one) => taken.some((other) => isSamePort(one, other)))) return undefined;
  const message = "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports";
  return { reason: 'NodePorts', message };
}

/**
 * Refuses a pod that is not for Linux, or whose node selector or affinity does not match the node. Skips the second
 * check if a scheduler has placed the pod: it may know newer labels. Kubernetes: predicateAdmitHandler.
 */
export function admitOnNode(pod: Pod, node: Node | undefined): Rejection | undefined {
  if ((pod.spec.os?.name ?? 'linux') !== 'linux')
    return { reason: 'PodOSNotSupported', message: "Failed to admit pod as the OS field doesn't match node OS" };
  if (node === undefined || podCondition(pod, 'PodScheduled')?.status === 'True') return undefined;
  if (requiredNodeAffinity(pod)?.(node) !== false) return undefined;
  const message = "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector";
  return { reason: 'NodeAffinity', message };
}

/** The settings of the kernel that can't disturb other pods. Kubernetes: kubelet/sysctl, SafeSysctlAllowlist. */
const safeSysctls =
  /^(?:kernel\.shm_rmid_forced|net\.ipv4\.(?:ip_local_port_range|ip_local_reserved_ports|ip_unprivileged_port_start|ping_group_range|tcp_(?:syncookies|keepalive_(?:time|intvl|probes)|fin_timeout|[rw]mem)))$/;

/** Refuses a pod with an unsafe sysctl. */
export function admitSysctls(pod: Pod): Rejection | undefined {
  const unsafe = sysctlsOf(pod).find(([name]) => !safeSysctls.test(name));
  return unsafe && { reason: 'SysctlForbidden', message: `forbidden sysctl: "${unsafe[0]}" not allowlisted` };
}

const hostPortsOf = ({ spec }: Pod) =>
  spec.containers.flatMap(({ ports = [] }) => ports.filter(({ hostPort = 0 }) => hostPort > 0));

function isSamePort(a: ContainerPort, b: ContainerPort): boolean {
  const ips = [a.hostIP || '0.0.0.0', b.hostIP || '0.0.0.0'];
  return a.hostPort === b.hostPort && a.protocol === b.protocol && (ips[0] === ips[1] || ips.includes('0.0.0.0'));
}
