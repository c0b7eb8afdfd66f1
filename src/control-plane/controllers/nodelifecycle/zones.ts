import { addTo } from '../../../base/index.ts';
import { labelRegion, labelZone, type Node } from '../../../kubernetes/api/index.ts';

/** How much of a zone is down. If it is much, pods are evicted more slowly, because the network may be the cause. */
export type ZoneState = 'Normal' | 'PartialDisruption' | 'FullDisruption';

/** Kubernetes: --node-eviction-rate, --secondary-node-eviction-rate, --unhealthy-zone-threshold, --large-cluster-size-threshold. */
const nodesPerSecond = 0.1;
const nodesPerSecondSecondary = 0.01;
const unhealthyFraction = 0.55;
const largeZoneNodes = 50;

/** Kubernetes: GetZoneKey. */
function zoneOf({ metadata }: Node): string {
  const { [labelRegion]: region = '', [labelZone]: zone = '' } = metadata.labels ?? {};
  return region === '' && zone === '' ? '' : `${region}:\u0000:${zone}`;
}

/** The nodes of each zone. */
export function nodesByZone(all: Iterable<Node>): Map<string, Node[]> {
  const zones = new Map<string, Node[]>();
  for (const node of all) addTo(zones, zoneOf(node), node);
  return zones;
}

/** Kubernetes: ComputeZoneState. */
export function zoneState(readyNodes: number, notReadyNodes: number): ZoneState {
  if (readyNodes === 0 && notReadyNodes > 0) return 'FullDisruption';
  if (notReadyNodes > 2 && notReadyNodes / (readyNodes + notReadyNodes) >= unhealthyFraction)
    return 'PartialDisruption';
  return 'Normal';
}

/** How many nodes per second may get a NoExecute taint. Kubernetes: setLimiterInZone. */
export function evictionRate(state: ZoneState, nodeCount: number): number {
  if (state !== 'PartialDisruption') return nodesPerSecond;
  return nodeCount > largeZoneNodes ? nodesPerSecondSecondary : 0;
}

/** Lets one node through at a time. The rate may change. */
export class ZoneLimiter {
  private lastMs = Number.NEGATIVE_INFINITY;

  /** Returns true at most once in 1/rate seconds, and never if rate is 0. */
  tryTake(rate: number, nowMs: number): boolean {
    if (rate === 0 || nowMs - this.lastMs < 1000 / rate) return false;
    this.lastMs = nowMs;
    return true;
  }
}
