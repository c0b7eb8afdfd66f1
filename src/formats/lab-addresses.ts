import { parseIpv4 } from './ipv4.ts';

/** The API server's path that upgrades to a TCP connection into the lab. Its parameters are `ip` and `port`. */
export const labDialPath: string = '/lab.drydock.dev/dial';

/** The status codes with which that path reports a failed connection. */
export const labDialStatus = {
  notInLab: 421,
  container: 409,
  ECONNREFUSED: 502,
  EHOSTUNREACH: 410,
  ETIMEDOUT: 504,
} as const;

/** What a fixed range of the lab's addresses is for. */
export type LabAddressKind = 'node' | 'pod' | 'service';

const ranges: readonly (readonly [LabAddressKind, network: string, prefixLength: number])[] = [
  ['node', '172.18.0.0', 16],
  ['pod', '10.224.0.0', 11], // also in the largest lab
  ['service', '10.96.0.0', 12],
];

/** Which of the lab's ranges has this address. On the real network it may be anybody's, so it must not be dialled there. */
export function labAddressKind(host: string): LabAddressKind | undefined {
  const address = parseIpv4(embeddedIpv4(host));
  if (address === undefined) return undefined;
  return ranges.find(([, network, length]) => (address ^ (parseIpv4(network) as number)) >>> (32 - length) === 0)?.[0];
}

/** True for the name of a node, or an address in the nodes' network. */
export function isNodeHost(host: string): boolean {
  return /^node-[1-9]\d*$/.test(host) || labAddressKind(host) === 'node';
}

/** The IPv4 address inside `::ffff:10.0.0.1`, or a wildcard DNS name such as `web.10.0.0.1.nip.io`. Other hosts stay. */
export function embeddedIpv4(host: string): string {
  const wildcard = /(?:^|[.-])(\d{1,3}(?:[.-]\d{1,3}){3})\.(?:nip|sslip)\.io\.?$/.exec(host)?.[1];
  if (wildcard !== undefined) return wildcard.replaceAll('-', '.');
  const url = `http://[${host.replace(/^\[|\]$/g, '')}]`;
  const groups = URL.canParse(url) ? /^\[::ffff:(\w+):(\w+)\]$/.exec(new URL(url).hostname)?.slice(1) : undefined;
  const words = groups?.map((group) => Number.parseInt(group, 16));
  return words?.flatMap((word) => [word >> 8, word & 255]).join('.') ?? host;
}

/** IPv4 addresses as numbers. Both ends belong to it. */
export interface Ipv4Range {
  readonly first: number;
  readonly last: number;
}

/** The file in the lab's folder that lists the ranges of MetalLB's pools, as JSON. */
export const addressPoolsFile: string = 'address-pools.json';

/** True if the host is an address in one of the ranges. */
export function rangesContain(ranges: readonly Ipv4Range[], host: string): boolean {
  const address = parseIpv4(host) ?? parseIpv4(embeddedIpv4(host));
  return address !== undefined && ranges.some(({ first, last }) => first <= address && address <= last);
}
