// MetalLB's kinds. Their definitions come with its manifest.
import { serverText } from '../../../base/index.ts';
import { type Ipv4Range, parseIpv4 } from '../../../formats/index.ts';
import { type KubernetesObject, type LabelSelector, parseCidr, parseIp, type ResourceRef } from '../index.ts';

/** Addresses for Services of the type LoadBalancer. */
export interface IpAddressPool extends KubernetesObject {
  readonly spec?: {
    readonly addresses?: readonly string[];
    readonly autoAssign?: boolean;
    readonly avoidBuggyIPs?: boolean;
    readonly serviceAllocation?: {
      readonly priority?: number;
      readonly namespaces?: readonly string[];
      readonly namespaceSelectors?: readonly LabelSelector[];
      readonly serviceSelectors?: readonly LabelSelector[];
    };
  };
}

/** Makes the addresses of pools reachable from outside of the cluster. Without a list or a selector, it is for all. */
export interface L2Advertisement extends KubernetesObject {
  readonly spec?: {
    readonly ipAddressPools?: readonly string[];
    readonly ipAddressPoolSelectors?: readonly LabelSelector[];
  };
}

const common = { group: 'metallb.io', version: 'v1beta1', namespaced: true };

/** The resource of IPAddressPool. */
export const ipAddressPools: ResourceRef<IpAddressPool> = {
  ...common,
  kind: 'IPAddressPool',
  resource: 'ipaddresspools',
};

/** The resource of L2Advertisement. */
export const l2Advertisements: ResourceRef<L2Advertisement> = {
  ...common,
  kind: 'L2Advertisement',
  resource: 'l2advertisements',
};

const rangesMax = 32;
/** The private addresses, without those of the lab's Services and pods. Others would hide real servers from the terminal. */
const allowedRanges = ['10.0.0.0-10.95.255.255', '10.112.0.0-10.223.255.255', '172.16.0.0/12', '192.168.0.0/16'];

/** The IPv4 ranges of a pool, or what is wrong with it. The lab has no IPv6, so those ranges are left out. */
export function readPoolRanges({ metadata: { name }, spec }: IpAddressPool): readonly Ipv4Range[] | string {
  const addresses = Array.isArray(spec?.addresses) ? spec.addresses.map(String) : [];
  if (addresses.length === 0) return 'pool has no prefixes defined';
  if (addresses.length > rangesMax) return serverText('a pool of the lab has at most {0} ranges', rangesMax);
  const allowed = allowedRanges.map((text) => parseRange(text) as Ipv4Range);
  const ranges: Ipv4Range[] = [];
  for (const text of addresses.filter((each) => !isIpv6Range(each))) {
    const range = parseRange(text);
    if (typeof range === 'string') return `invalid CIDR "${text}" in pool "${name}": ${range}`;
    if (!allowed.some(({ first, last }) => first <= range.first && range.last <= last))
      return serverText(
        '"{0}" must be inside one of the private ranges that the lab has free: {1}',
        text,
        allowedRanges.join(', '),
      );
    ranges.push(range);
  }
  return ranges;
}

function isIpv6Range(text: string): boolean {
  return text.includes('-')
    ? text.split('-').every((end) => parseIp(end.trim())?.family === 6)
    : parseCidr(text)?.ip.family === 6;
}

/** MetalLB: config.ParseCIDR. */
function parseRange(text: string): Ipv4Range | string {
  const dash = text.indexOf('-');
  if (dash < 0) {
    const [address, bits] = [parseIpv4(text.split('/')[0] ?? ''), parseCidr(text)?.prefixBits];
    if (address === undefined || bits === undefined) return `invalid CIDR "${text}"`;
    const size = 2 ** (32 - bits);
    const first = address - (address % size);
    return { first, last: first + size - 1 };
  }
  const [start, end] = [text.slice(0, dash).trim(), text.slice(dash + 1).trim()];
  const [first, last] = [parseIpv4(start), parseIpv4(end)];
  if (first === undefined) return `invalid IP range "${text}": invalid start IP "${start}"`;
  if (last === undefined) return `invalid IP range "${text}": invalid end IP "${end}"`;
  return first > last
    ? `invalid IP range "${text}": start IP "${start}" is after the end IP "${end}"`
    : { first, last };
}
