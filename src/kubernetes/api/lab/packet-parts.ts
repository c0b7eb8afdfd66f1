import type { PolicyDirection } from '../networking/policy-verdict.ts';

/** One end of a packet's way. A question needs only one name or the address. */
export interface PacketEnd {
  readonly service?: string;
  readonly pod?: string;
  readonly namespace?: string;
  readonly node?: string;
  readonly address?: string;
}

/** What stands on a packet. An address is like 10.244.1.5:80. */
export interface PacketHeader {
  readonly protocol: string;
  readonly source: string;
  readonly destination: string;
}

/** The NetworkPolicies that have decided about a packet, at the sender (Egress) or at the receiver (Ingress). */
export interface PolicyDecision {
  readonly direction: PolicyDirection;
  readonly namespace: string;
  readonly policies: readonly string[];
}

/** One step on the way of a packet. */
export interface PacketHop {
  readonly node: string;
  /** An interface, a chain of rules, or NetworkPolicy. */
  readonly place: string;
  readonly before: PacketHeader;
  readonly after: PacketHeader;
  readonly rule?: string;
  readonly policy?: PolicyDecision;
}

/** `svc/default/web`, `default/web-0`, `node/node-1`, or the address. */
export function packetEndText({ service, pod, namespace, node, address = '' }: PacketEnd): string {
  if (service !== undefined) return `svc/${namespace}/${service}`;
  if (pod !== undefined) return `${namespace}/${pod}`;
  return node === undefined ? address : `node/${node}`;
}

/** `10.244.0.5:40000 → 10.96.0.20:80` */
export const packetHeaderText = ({ source, destination }: PacketHeader): string => `${source} → ${destination}`;
