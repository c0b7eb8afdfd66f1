/** The annotation topology-mode: Auto. Each zone gets endpoints by its share of the CPUs. Kubernetes: topologycache. */
import {
  type Endpoint,
  isNodeReady,
  labelZone,
  type Node,
  quantityMilliValue,
  type Service,
} from '../../../kubernetes/api/index.ts';

/** An endpoint may get this much more traffic than with an even spread. */
const overloadMax = 1.2;

/** True if the Service asks for these hints. They take the place of those of trafficDistribution. */
export function wantsZoneHints({ metadata: { annotations } }: Service): boolean {
  const mode =
    annotations?.['service.kubernetes.io/topology-aware-hints'] ?? annotations?.['service.kubernetes.io/topology-mode'];
  return mode === 'Auto' || mode === 'auto';
}

/** Gives each ready endpoint of the groups a zone to serve. Returns why it can't, and then changes nothing. */
export function addZoneHints(
  groups: Iterable<{ readonly endpoints: Map<string, Endpoint> }>,
  nodes: Iterable<Node>,
): string | undefined {
  const shares = zoneShares(nodes);
  if (typeof shares === 'string') return shares;
  const ready = [...groups]
    .flatMap(({ endpoints }) => [...endpoints].map(([key, endpoint]) => ({ endpoints, key, endpoint })))
    .filter(({ endpoint }) => endpoint.conditions?.ready === true)
    .sort((a, b) => (a.key < b.key ? -1 : 1));
  const counts = `(${ready.length} endpoints, ${shares.size} zones)`;
  if (ready.length < shares.size) return `Insufficient number of endpoints ${counts}`;
  const needed = [...shares.values()].reduce((sum, share) => sum + Math.ceil((share * ready.length) / overloadMax), 0);
  if (needed > ready.length)
    return `Unable to allocate minimum required endpoints to each zone without exceeding overload threshold ${counts}`;
  if (ready.some(({ endpoint }) => !endpoint.zone)) return 'One or more endpoints do not have a zone specified';
  const zoneFor = lending(
    shares,
    ready.map(({ endpoint }) => endpoint),
  );
  for (const { endpoints, key, endpoint } of ready)
    endpoints.set(key, { ...endpoint, hints: { forZones: [{ name: zoneFor(endpoint.zone ?? '') }] } });
  return undefined;
}

/** Only ready nodes count, and not those of the control plane. */
function zoneShares(nodes: Iterable<Node>): ReadonlyMap<string, number> | string {
  const cpus = new Map<string, number>();
  let total = 0;
  for (const node of nodes) {
    const { labels = {} } = node.metadata;
    if (!isNodeReady(node) || 'node-role.kubernetes.io/control-plane' in labels) continue;
    const zone = labels[labelZone];
    const cpu = quantityMilliValue(node.status?.allocatable?.['cpu'] ?? '0');
    if (!zone || cpu === 0)
      return 'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes';
    cpus.set(zone, (cpus.get(zone) ?? 0) + cpu);
    total += cpu;
  }
  return cpus.size < 2 ? 'Nodes only ready in one zone' : new Map([...cpus].map(([zone, cpu]) => [zone, cpu / total]));
}

/** Plans which zones lend endpoints to others. The result takes an endpoint's zone, and says which one it serves. */
function lending(shares: ReadonlyMap<string, number>, endpoints: readonly Endpoint[]): (zone: string) => string {
  const surplus = new Map([...shares].map(([zone, share]) => [zone, -share * endpoints.length]));
  for (const { zone = '' } of endpoints) surplus.set(zone, (surplus.get(zone) ?? 0) + 1);
  const zones = [...surplus].sort().map(([name, count]) => ({ name, count, lendsTo: [] as string[] }));
  for (;;) {
    const giver = zones.reduce((best, zone) => (zone.count > best.count ? zone : best));
    const taker = zones.reduce((best, zone) => (zone.count < best.count ? zone : best));
    if (Math.min(giver.count, -taker.count) < 0.5 || Math.max(giver.count, -taker.count) < 1) break;
    giver.count--;
    taker.count++;
    giver.lendsTo.push(taker.name);
  }
  const byName = new Map(zones.map(({ name, lendsTo }) => [name, lendsTo]));
  return (zone) => byName.get(zone)?.pop() ?? zone;
}
