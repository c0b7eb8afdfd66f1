import { addTo } from '../../base/index.ts';
import { formatIpv4, type Ipv4Range, parseIpv4, rangesContain } from '../../formats/index.ts';
import { type LabelSelector, selectorOf, type Service } from '../../kubernetes/api/index.ts';
import type { IpAddressPool } from '../../kubernetes/api/metallb/index.ts';

type Labels = Readonly<Record<string, string>> | undefined;

/** A valid IPAddressPool. */
export interface Pool {
  readonly name: string;
  readonly spec: NonNullable<IpAddressPool['spec']>;
  readonly ranges: readonly Ipv4Range[];
}

/** A Service's address, or why it has none, in MetalLB's words. */
export type Allocation = { readonly ip: string; readonly pool: string } | { readonly problem: string };

/**
 * Gives each Service an address. A Service keeps its present one while that is allowed, so a restart changes nothing.
 * The others get the lowest free one, in their order. MetalLB: internal/allocator.
 */
export function allocate(
  all: readonly Service[],
  pools: readonly Pool[],
  labelsOf: (namespace: string) => Labels,
): ReadonlyMap<Service, Allocation> {
  const allocator = new Allocator(pools, labelsOf);
  const allocations = new Map<Service, Allocation>();
  for (const service of all) {
    const ip = service.status?.loadBalancer?.ingress?.[0]?.ip;
    const kept =
      ip !== undefined && ip === (requestedAddress(service) ?? ip) ? allocator.claim(service, ip) : undefined;
    if (kept !== undefined && 'ip' in kept) allocations.set(service, kept);
  }
  const requesting = all.filter((service) => requestedAddress(service) !== undefined);
  for (const service of [...requesting, ...all]) {
    if (allocations.has(service)) continue;
    const ip = requestedAddress(service);
    allocations.set(service, ip === undefined ? allocator.claimAny(service) : allocator.claim(service, ip));
  }
  return allocations;
}

class Allocator {
  private readonly pools: readonly Pool[];
  private readonly labelsOf: (namespace: string) => Labels;
  private readonly users = new Map<number, Service[]>();

  constructor(pools: readonly Pool[], labelsOf: (namespace: string) => Labels) {
    // Pools for certain Services come first, by their priority.
    const rank = ({ spec }: Pool): number =>
      spec.serviceAllocation ? spec.serviceAllocation.priority || 2 ** 40 : 2 ** 41;
    this.pools = pools.toSorted((a, b) => rank(a) - rank(b));
    this.labelsOf = labelsOf;
  }

  claim(service: Service, ip: string): Allocation {
    if (service.spec.loadBalancerIP && annotationOf(service, 'loadBalancerIPs'))
      return { problem: 'service can not have both metallb.io/loadBalancerIPs and svc.Spec.LoadBalancerIP' };
    const address = parseIpv4(ip);
    if (address === undefined)
      return { problem: `invalid requested loadbalancer IPs: "${ip}" is not one IPv4 address` };
    const pool = this.pools.find(({ ranges }) => rangesContain(ranges, ip));
    if (pool === undefined || isAvoided(pool, address)) return { problem: `["${ip}"] is not allowed in config` };
    const wanted = annotationOf(service, 'address-pool') ?? pool.name;
    if (wanted !== pool.name)
      return {
        problem: `requested loadBalancer IP(s) ["${ip}"] is not compatible with requested address pool ${wanted}`,
      };
    if (!this.serves(pool, service)) return { problem: `pool ${pool.name} not compatible for ip assignment` };
    const other = this.rivalOf(service, address);
    if (other !== undefined)
      return { problem: `can't change sharing key for "${keyOf(service)}", address also in use by ${keyOf(other)}` };
    addTo(this.users, address, service);
    return { ip, pool: pool.name };
  }

  claimAny(service: Service): Allocation {
    const wanted = annotationOf(service, 'address-pool');
    const pools = this.pools.filter((pool) =>
      wanted === undefined ? pool.spec.autoAssign !== false && this.serves(pool, service) : pool.name === wanted,
    );
    for (const pool of pools)
      for (const { first, last } of pool.ranges)
        for (let address = first; address <= last; address++)
          if (!isAvoided(pool, address) && this.rivalOf(service, address) === undefined)
            return this.claim(service, formatIpv4(address));
    if (wanted === undefined) return { problem: 'no available IPs' };
    return { problem: pools.length === 0 ? `unknown pool "${wanted}"` : `no available IPs in pool ${wanted}` };
  }

  private rivalOf(service: Service, address: number): Service | undefined {
    return this.users.get(address)?.find((other) => !mayShare(service, other));
  }

  private serves({ spec }: Pool, { metadata: { namespace = '', labels } }: Service): boolean {
    const { namespaces = [], namespaceSelectors = [], serviceSelectors = [] } = spec.serviceAllocation ?? {};
    const isForAllNamespaces = namespaces.length + namespaceSelectors.length === 0;
    const isForNamespace =
      isForAllNamespaces || namespaces.includes(namespace) || anyMatches(namespaceSelectors, this.labelsOf(namespace));
    return isForNamespace && (serviceSelectors.length === 0 || anyMatches(serviceSelectors, labels));
  }
}

const keyOf = ({ metadata }: Service): string => `${metadata.namespace}/${metadata.name}`;

const anyMatches = (selectors: readonly LabelSelector[], labels: Labels): boolean =>
  selectors.some((selector) => selectorOf(selector).matches(labels));

const isAvoided = ({ spec }: Pool, address: number): boolean =>
  spec.avoidBuggyIPs === true && [0, 255].includes(address % 256);

function annotationOf({ metadata: { annotations } }: Service, name: string): string | undefined {
  return annotations?.[`metallb.io/${name}`] || annotations?.[`metallb.universe.tf/${name}`] || undefined;
}

function requestedAddress(service: Service): string | undefined {
  return service.spec.loadBalancerIP || annotationOf(service, 'loadBalancerIPs')?.trim();
}

function mayShare(one: Service, other: Service): boolean {
  const key = annotationOf(one, 'allow-shared-ip');
  if (key === undefined || key !== annotationOf(other, 'allow-shared-ip')) return false;
  return !one.spec.ports?.some((a) => other.spec.ports?.some((b) => a.port === b.port && a.protocol === b.protocol));
}
