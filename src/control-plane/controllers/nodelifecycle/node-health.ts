import { formatTime, type Node, type NodeCondition, parseOptionalTime } from '../../../kubernetes/api/index.ts';
import type { Clock } from '../../../platform/index.ts';

/** Kubernetes: --node-monitor-grace-period (50 s since 1.32) and --node-startup-grace-period. */
export const graceMs = 50_000;
const startupGraceMs = 60_000;

/**
 * What is known of one node's life. The watches keep it up to date, so that the monitor need not read a healthy node.
 * Kubernetes: nodeHealthData and tryUpdateNodeHealth.
 */
export class NodeHealth {
  node!: Node;
  /** The status of its condition Ready. */
  ready: string | undefined;
  /** True if it is Ready and has no taint. */
  isUntroubled = false;
  /**
   * When the monitor saw its last sign of life. Undefined before the first look. The time is Clock.elapsedMs, because
   * kubelets' clocks are not trusted and the wall clock may jump.
   */
  probeMs: number | undefined;
  /** True if its heartbeat or its Lease has changed since the monitor's last look. */
  hasNews = false;
  private heartbeat: string | undefined;

  constructor(node: Node) {
    this.see(node);
  }

  /** Takes the newest version of the node. */
  see(node: Node): void {
    const condition = readyCondition(node);
    this.node = node;
    this.ready = condition?.status;
    this.isUntroubled = this.ready === 'True' && node.spec.taints === undefined;
    this.hasNews ||= condition?.lastHeartbeatTime !== this.heartbeat;
    this.heartbeat = condition?.lastHeartbeatTime;
  }

  /** The monitor's look. Returns true if the node has been silent for too long. */
  probe(clock: Clock): boolean {
    const elapsedMs = clock.elapsedMs();
    if (this.probeMs === undefined) {
      const createdMs = this.ready === undefined ? parseOptionalTime(this.node.metadata.creationTimestamp) : undefined;
      this.probeMs = elapsedMs - (createdMs === undefined ? 0 : clock.nowMs() - createdMs);
    } else if (this.hasNews) this.probeMs = elapsedMs;
    this.hasNews = false;
    return elapsedMs > this.probeMs + (this.ready === undefined ? startupGraceMs : graceMs);
  }
}

/** The node's condition Ready. A plain loop, because `find` is slow on frozen arrays. It is usually the last one. */
export function readyCondition(node: Node): NodeCondition | undefined {
  const conditions = node.status?.conditions ?? [];
  for (let at = conditions.length - 1; at >= 0; at--) if (conditions[at]?.type === 'Ready') return conditions[at];
  return undefined;
}

const kubeletConditions = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'] as const;

/** The conditions of a node that is silent. Returns the same list if they already say so. */
export function unknownConditions(node: Node, nowMs: number): readonly NodeCondition[] {
  const conditions = node.status?.conditions ?? [];
  const now = formatTime(nowMs);
  let changed = false;
  const next = conditions.map((condition) => {
    if (!kubeletConditions.includes(condition.type as 'Ready') || condition.status === 'Unknown') return condition;
    changed = true;
    return {
      ...condition,
      status: 'Unknown',
      reason: 'NodeStatusUnknown',
      message: 'Kubelet stopped posting node status.',
      lastTransitionTime: now,
    };
  });
  for (const type of kubeletConditions) {
    if (conditions.some((condition) => condition.type === type)) continue;
    changed = true;
    next.push({
      type,
      status: 'Unknown',
      reason: 'NodeStatusNeverUpdated',
      message: 'Kubelet never posted node status.',
      lastHeartbeatTime: node.metadata.creationTimestamp,
      lastTransitionTime: now,
    });
  }
  return changed ? next : conditions;
}
