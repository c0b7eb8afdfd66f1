import type { AddressOwner, Hop, Packet, PacketRecord } from './packet.ts';
import type { Fate, Sender, Topology } from './topology.ts';

/** Puts together what is known of a packet. A way that is cut ends at the last hop before the cut. */
export function newRecord(
  topology: Topology,
  sender: Sender,
  packet: Packet,
  fate: Fate,
  way: readonly Hop[],
): PacketRecord {
  const isForDns = topology.dns?.pods.some(({ ip }) => ip === fate.packet.destinationIp);
  const trouble = isForDns ? undefined : topology.trouble; // no cut hits the DNS
  const cut = way.findIndex(({ node }, index) => {
    const next = way[index + 1]?.node ?? node;
    return next !== node && trouble?.linkDelayMs(node, next) === Number.POSITIVE_INFINITY;
  });
  const last = way[cut];
  const { destinationIp } = fate.packet;
  const servicePortName = fate.translation?.servicePortName ?? missedPortOf(topology, fate);
  const isToDns = packet.destinationIp === topology.dns?.ip;
  return {
    packet,
    sender: plainOwner(sender.namespace),
    ...(sender.calledName !== undefined && { calledName: sender.calledName }),
    servicePortName,
    isToService: servicePortName !== undefined && (isToDns || servicePortAt(topology, packet) !== undefined),
    destinationIp,
    receiver: plainOwner(fate.receiver ?? topology.namespaces.get(destinationIp)),
    hops:
      last === undefined ? way : [...way.slice(0, cut), { ...last, rule: `the link to ${way[cut + 1]?.node} is cut` }],
    verdict: last === undefined ? fate.verdict : 'dropped',
  };
}

/** The port of a Service that a lost packet was for, if other nodes have the rule that its own node lacks. */
function missedPortOf(topology: Topology, { verdict, packet }: Fate): string | undefined {
  return verdict === 'dropped' ? servicePortAt(topology, packet) : undefined;
}

/** The port of a Service that has the packet's address and port, in the rules of any node. */
function servicePortAt(topology: Topology, packet: Packet): string | undefined {
  for (const { rules } of topology.routers) {
    const found = rules.byIp
      .get(packet.destinationIp)
      ?.find(({ port, protocol }) => port === packet.destinationPort && protocol === packet.protocol);
    if (found !== undefined) return found.name;
  }
  return undefined;
}

/** A copy, so that a record does not keep the sockets of a pod in memory. */
const plainOwner = (owner: AddressOwner | undefined) => owner && { nodeName: owner.nodeName, pod: owner.pod };
