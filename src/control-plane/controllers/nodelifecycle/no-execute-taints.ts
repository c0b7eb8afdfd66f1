import { nodes, type Node, type Taint, taintNotReady, taintUnreachable } from '../../../kubernetes/api/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { unlessGone } from '../../../kubernetes/client/index.ts';
import { isSameTaint, swapTaints } from '../shared/taints.ts';
import { readyCondition } from './node-health.ts';
import { evictionRate, ZoneLimiter, nodesByZone, type ZoneState, zoneState } from './zones.ts';
import { count } from '../shared/metrics.ts';

const notReady: Taint = { key: taintNotReady, effect: 'NoExecute' };
const unreachable: Taint = { key: taintUnreachable, effect: 'NoExecute' };

/** Taints nodes that are not ready, at a limited rate. Kubernetes: handleDisruption and doNoExecuteTaintingPass. */
export class NoExecuteTainter {
  private readonly context: ControllerContext;
  private readonly limiters = new Map<string, ZoneLimiter>();
  allZonesDown = false;

  constructor(context: ControllerContext) {
    this.context = context;
  }

  /** Takes all nodes. Calls onRecovery if every zone was down, and one is back now. */
  async taint(all: readonly Node[], onRecovery: () => void): Promise<void> {
    const zones = nodesByZone(all);
    const allDown = zones.size > 0 && [...zones.values()].every((members) => stateOf(members) === 'FullDisruption');
    if (this.allZonesDown && !allDown) onRecovery();
    this.allZonesDown = allDown;
    for (const [zone, members] of zones) {
      const rate = evictionRate(stateOf(members), members.length);
      for (const node of members) if (!needsNoTaint(node)) await this.taintNode(node, zone, rate);
    }
  }

  private async taintNode(node: Node, zone: string, rate: number): Promise<void> {
    const { client, clock, onError } = this.context;
    const status = readyCondition(node)?.status ?? 'True';
    const wanted = status === 'True' || this.allZonesDown ? [] : [status === 'False' ? notReady : unreachable];
    const other = [notReady, unreachable].filter((taint) => !wanted.includes(taint));
    const has = (taint: Taint) => node.spec.taints?.some((each) => isSameTaint(each, taint)) === true;
    // Only a node's first taint waits for its turn. One taint replaces the other at once.
    if (!other.some(has)) {
      if (wanted.every(has)) return;
      const limiter = this.limiters.get(zone) ?? new ZoneLimiter();
      this.limiters.set(zone, limiter);
      if (!limiter.tryTake(rate, clock.elapsedMs())) return;
      count(this.context, 'node_collector_evictions_total', { zone });
    }
    await unlessGone(swapTaints(client.resource(nodes), node, wanted, other, clock.nowMs())).catch((error: unknown) =>
      onError(node.metadata.name, error),
    );
  }
}

const needsNoTaint = (node: Node) => node.spec.taints === undefined && readyCondition(node)?.status === 'True';

function stateOf(nodesOfZone: readonly Node[]): ZoneState {
  const readyCount = nodesOfZone.filter((node) => readyCondition(node)?.status === 'True').length;
  return zoneState(readyCount, nodesOfZone.length - readyCount);
}
