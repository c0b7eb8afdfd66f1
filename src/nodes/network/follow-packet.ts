import { formatRoute, isLoopback, rangeContains, type Route } from '../../linux/kernel/net/index.ts';
import type { NetNamespace } from './net-namespace.ts';
import type { Arrival, Hop, Packet, Trace, Translation, Verdict } from './packet.ts';
import { newRecord } from './packet-record.ts';
import type { Fate, Router, Sender, Topology } from './topology.ts';

/** Makes a packet with the source address that Linux would choose. */
export function newPacket(
  topology: Topology,
  { node, namespace }: Sender,
  protocol: Packet['protocol'],
  destinationIp: string,
  destinationPort: number,
  sourcePort = protocol === 'ICMP' ? 0 : (namespace ?? node.namespace).ephemeralPort(),
): Packet {
  let sourceIp = namespace?.ip ?? topology.machineIp;
  if (isLoopback(destinationIp)) sourceIp = '127.0.0.1';
  else if (namespace === node.namespace) sourceIp = topology.routeTo(node, destinationIp).sourceIp;
  return { protocol, sourceIp, sourcePort, destinationIp, destinationPort };
}

/**
 * The way of one packet: out of its pod, then on each node through the Service rules and along a route, and into the
 * receiver. It takes no time and sends nothing. The caller owes the translation its onClose.
 */
export function follow(topology: Topology, sender: Sender, packet: Packet, trace?: Trace): Fate {
  const { recorder } = topology;
  const isProgram = !sender.isCheck && (sender.owner !== '' || sender.namespace === undefined);
  if (trace === undefined && isProgram && recorder?.wants(packet)) {
    const hops: Hop[] = [];
    const fate = follow(topology, sender, packet, (hop) => hops.push(hop));
    recorder.add(newRecord(topology, sender, packet, fate, hops));
    return fate;
  }
  const walk = new Walk(topology, sender, packet, trace);
  const pod = sender.namespace?.pod === undefined ? undefined : sender.namespace;
  if (pod !== undefined && (isLoopback(packet.destinationIp) || packet.destinationIp === pod.ip))
    return walk.deliver(pod, 'lo');
  if (pod !== undefined) walk.leave(pod);
  for (;;) {
    const rule = walk.translate();
    if (rule === 'reject') return walk.end('refused');
    if (rule === 'drop') return walk.end('dropped');
    if (pod !== undefined && walk.node === sender.node && !walk.allows('Egress')) return walk.end('dropped');
    const route = walk.route();
    if (route.device === 'lo') return walk.deliver(walk.node.namespace, 'INPUT');
    if (route.device === 'cni0') return walk.enterPod(route);
    if (!walk.cross(route)) return walk.lose(route);
  }
}

/** The port on which flannel's vxlan devices talk to each other. */
const vxlanPort = 8472;

/** A packet on its way. Each method is one step, and tells the trace about it. */
class Walk {
  node: Router;
  private packet: Packet;
  private translation: Translation | undefined;
  private isTranslated = false;
  private mustMasquerade = false;
  private nodeCount = 1;
  /** The packet before this node has masqueraded it. Linux filters first. */
  private unmasked: Packet | undefined;
  private readonly topology: Topology;
  private readonly client: Arrival['client'];
  private readonly isQuestion: boolean;
  private readonly trace: Trace | undefined;

  constructor(
    topology: Topology,
    { node, namespace, isQuestion = false }: Sender,
    packet: Packet,
    trace: Trace | undefined,
  ) {
    this.topology = topology;
    this.node = node;
    this.packet = packet;
    this.trace = trace;
    this.isQuestion = isQuestion;
    this.client = namespace === undefined ? 'outside' : namespace.pod === undefined ? 'node' : 'pod';
  }

  leave(pod: NetNamespace): void {
    if (this.trace === undefined) return;
    this.tell('eth0');
    this.tell(pod.veth);
    this.tell('cni0');
  }

  /** Asks the node's Service rules, and then its host ports. A packet is translated only once. */
  translate(): Translation['kind'] | undefined {
    if (this.isTranslated) return undefined;
    const { destinationIp, protocol, destinationPort } = this.packet;
    // Node ports also answer on the node's loopback (route_localnet), unless a program listens there.
    const isToNode = isLoopback(destinationIp)
      ? !this.node.namespace.accepts(protocol, destinationPort, true)
      : this.topology.namespaces.get(destinationIp) === this.node.namespace;
    const translation = this.translationOf({ client: this.client, isToNode, isQuestion: this.isQuestion });
    this.translation = translation;
    if (translation?.kind === 'forward') this.redirect(translation, translation.masquerade);
    else if (translation === undefined && isToNode) this.mapHostPort();
    return translation?.kind;
  }

  allows(direction: 'Egress' | 'Ingress'): boolean {
    const { filter, namespaces } = this.topology;
    if (filter === undefined) return true;
    const packet = this.unmasked ?? this.packet;
    const { sourceIp, destinationIp } = packet;
    return filter.allows(packet, namespaces.get(sourceIp), namespaces.get(destinationIp), direction, this.trace);
  }

  /** Finds the route. A masqueraded packet gets the address of the route's device. */
  route(): Route {
    const before = this.packet;
    const { destinationIp } = before;
    if (isLoopback(destinationIp)) return { destination: '127.0.0.0/8', device: 'lo', sourceIp: '127.0.0.1' };
    const route = this.topology.routeTo(this.node, destinationIp);
    if (!this.mustMasquerade) return route;
    this.mustMasquerade = false;
    // Two senders may use the same port. For UDP, the port is all that tells their answers apart.
    const sourcePort = before.protocol === 'UDP' ? this.node.namespace.ephemeralPort() : before.sourcePort;
    this.packet = { ...before, sourceIp: route.sourceIp, sourcePort };
    this.unmasked = before;
    const by = this.translation?.kind === 'forward' ? this.translation.masqueradedBy : undefined;
    if (by !== undefined) this.trace?.({ node: this.node.name, ...by, before, after: this.packet });
    return route;
  }

  /** Takes the packet to the next node. Returns false if the route leads to none. */
  cross(route: Route): boolean {
    const next = this.topology.nodeAt(route.via ?? this.packet.destinationIp);
    if (next === undefined) return false;
    if (this.trace !== undefined) this.tellCrossing(this.trace, route, next);
    this.node = next;
    this.nodeCount++;
    this.unmasked = undefined;
    return true;
  }

  enterPod(route: Route): Fate {
    const pod = this.topology.namespaces.get(this.packet.destinationIp);
    if (pod === undefined) return this.lose(route);
    if (this.trace !== undefined) this.tell('cni0', formatRoute(route));
    if (!this.allows('Ingress')) return this.end('dropped');
    if (this.trace !== undefined) this.tell(pod.veth);
    return this.deliver(pod, 'eth0');
  }

  deliver(receiver: NetNamespace, place: string): Fate {
    const { protocol, destinationIp, destinationPort } = this.packet;
    const isOpen = receiver.accepts(protocol, destinationPort, isLoopback(destinationIp));
    this.tell(place, isOpen ? undefined : 'nothing listens on this port', isOpen ? 'delivered' : 'refused');
    return this.end(isOpen ? 'delivered' : 'refused', receiver);
  }

  /** Nobody has the address. The lab is offline, so that is also true of every address outside. */
  lose(route: Route): Fate {
    const address = this.packet.destinationIp;
    // Without a rule, a packet for a Service address leaves through the default route and nobody answers.
    const verdict = rangeContains(this.topology.services, address) ? 'dropped' : 'unreachable';
    if (this.trace !== undefined) this.tell(route.device, formatRoute(route), verdict);
    return this.end(
      verdict,
      undefined,
      rangeContains(this.topology.pods, address) ? this.topology.unreachableAfterMs : 0,
    );
  }

  end(verdict: Verdict, receiver?: NetNamespace, delayMs = 0): Fate {
    const { packet, translation, nodeCount } = this;
    return { verdict, packet, translation, receiver, nodeCount, delayMs };
  }

  /**
   * While the DNS runs, its address leads to it even if the node's rules lead to no pod, as at the start.
   * A Service that selects other pods is a mistake of the user, and has its usual effect.
   */
  private translationOf(arrival: Arrival): Translation | undefined {
    const { node, packet, trace } = this;
    const { dns } = this.topology;
    if (packet.destinationIp !== dns?.ip || packet.destinationPort !== 53 || !dns.isSelected())
      return node.translator.translate(packet, arrival, trace);
    const hops: Hop[] = [];
    const translation = node.translator.translate(packet, arrival, trace && ((hop) => hops.push(hop)));
    const target = translation?.kind === 'forward' ? this.topology.namespaces.get(translation.ip) : undefined;
    const [pod] = dns.pods;
    if (target !== undefined || pod === undefined) {
      for (const hop of hops) trace?.(hop);
      return translation;
    }
    const { ip } = pod;
    const after = { ...packet, destinationIp: ip };
    trace?.({ node: node.name, place: 'PREROUTING', before: packet, after, rule: "the lab's own way to CoreDNS" });
    return { kind: 'forward', servicePortName: 'kube-system/kube-dns:dns', ip, port: 53, masquerade: false };
  }

  /** Kubernetes: CNI's portmap plug-in. */
  private mapHostPort(): void {
    const before = this.packet;
    const target = this.node.hostPortFor(before);
    if (target === undefined) return;
    this.redirect(target, isLoopback(before.sourceIp) || before.sourceIp === target.ip);
    this.trace?.({ node: this.node.name, place: 'CNI-HOSTPORT-DNAT', before, after: this.packet });
  }

  private redirect({ ip, port }: { readonly ip: string; readonly port: number }, masquerade: boolean): void {
    this.packet = { ...this.packet, destinationIp: ip, destinationPort: port };
    this.isTranslated = true;
    this.mustMasquerade = masquerade;
  }

  private tell(place: string, rule?: string, verdict?: Verdict): void {
    const { packet } = this;
    this.trace?.({
      node: this.node.name,
      place,
      before: packet,
      after: packet,
      ...(rule === undefined ? {} : { rule }),
      ...(verdict === undefined ? {} : { verdict }),
    });
  }

  private tellCrossing(trace: Trace, route: Route, next: Router): void {
    const { node, packet } = this;
    const rule = formatRoute(route);
    if (route.device !== 'flannel.1') {
      trace({ node: node.name, place: 'eth0', before: packet, after: packet, rule });
      trace({ node: next.name, place: 'eth0', before: packet, after: packet });
      return;
    }
    const outer: Packet = {
      protocol: 'UDP',
      sourceIp: node.internalIp,
      sourcePort: 49_152 + (packet.sourcePort % 16_384), // Linux takes a hash of the inner packet
      destinationIp: next.internalIp,
      destinationPort: vxlanPort,
    };
    trace({ node: node.name, place: 'flannel.1', before: packet, after: outer, rule });
    trace({ node: node.name, place: 'eth0', before: outer, after: outer });
    trace({ node: next.name, place: 'eth0', before: outer, after: outer });
    trace({ node: next.name, place: 'flannel.1', before: outer, after: packet });
  }
}
