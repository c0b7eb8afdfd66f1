import { formatIpv4 } from '../../formats/index.ts';
import {
  arpTimeoutMs,
  type Cidr,
  parseCidr,
  rangeContains,
  type Route,
  type ShownRules,
} from '../../linux/kernel/net/index.ts';
import type { NetNamespace } from './net-namespace.ts';
import type { Packet, PacketFilter, PacketRecorder, Translation, Translator, Verdict } from './packet.ts';
import type { RuleTable } from './proxy/rule-table.ts';
import type { Trouble } from './delay-and-loss.ts';

/** The address of the DNS server that stands in for CoreDNS's pods: the last of the first node. */
export const dnsPodIp = '10.244.0.254';

/** How packets for pods travel between nodes: by plain routes, or wrapped in UDP. The names are flannel's. */
export type Backend = 'host-gw' | 'vxlan';

/** A node, as packets meet it. */
export interface Router {
  readonly name: string;
  readonly internalIp: string;
  readonly podCidr: string;
  /** The address of the bridge cni0. */
  readonly bridgeIp: string;
  readonly namespace: NetNamespace;
  readonly rules: RuleTable;
  readonly translator: Translator & ShownRules;
  /** Why the node's network plugin can give a pod no address now. */
  readonly pluginProblem?: (() => string | undefined) | undefined;
  /** The pod and its port behind a host port. */
  hostPortFor(packet: Packet): { readonly ip: string; readonly port: number } | undefined;
}

/** The nodes, who has which address, and the routes that follow from that. Kubernetes: the CNI plug-in's daemon. */
export class Topology {
  backend: Backend = 'host-gw';
  filter: PacketFilter | undefined;
  /** The address of the cluster DNS and its pods, while one of them runs. */
  dns: { readonly ip: string; readonly pods: readonly NetNamespace[]; isSelected(): boolean } | undefined;
  recorder: PacketRecorder | undefined;
  trouble: Trouble | undefined;
  /** The real machine. It is the default gateway of the nodes. kind: the gateway of the containers' network. */
  readonly machineIp = '172.18.0.1';
  /** After this time, a connection to an address that no pod has fails. */
  readonly unreachableAfterMs: number;
  readonly services: Cidr;
  pods: Cidr;
  /** The namespace behind each address of a pod or a node. */
  readonly namespaces = new Map<string, NetNamespace>();
  private readonly nodes = new Map<string, { readonly router: Router; readonly pods: Cidr }>();

  constructor(clusterCidr: string, serviceCidr: string, unreachableAfterMs: number = arpTimeoutMs) {
    this.unreachableAfterMs = unreachableAfterMs;
    this.pods = parseCidr(clusterCidr);
    this.services = parseCidr(serviceCidr);
  }

  setPodRange(clusterCidr: string): void {
    this.pods = parseCidr(clusterCidr);
  }

  add(router: Router): void {
    this.nodes.set(router.name, { router, pods: parseCidr(router.podCidr) });
    for (const ip of addressesOf(router)) this.namespaces.set(ip, router.namespace);
  }

  remove(router: Router): void {
    this.nodes.delete(router.name);
    for (const ip of addressesOf(router)) if (this.namespaces.get(ip) === router.namespace) this.namespaces.delete(ip);
  }

  /** The node that has this address, or whose pod has it. */
  nodeAt(ip: string): Router | undefined {
    return this.nodes.get(this.namespaces.get(ip)?.nodeName ?? '')?.router;
  }

  get routers(): readonly Router[] {
    return [...this.nodes.values()].map(({ router }) => router);
  }

  /** The routing table of a node. */
  routesOf(node: Router): readonly Route[] {
    const peers = [...this.nodes.values()].sort((a, b) => a.pods.first - b.pods.first);
    return [this.defaultRoute(node), ...peers.map(({ router }) => this.podRoute(node, router)), linkRoute(node)];
  }

  /** The line of its table that a node uses for an address. It is found without a search. */
  routeTo(node: Router, ip: string): Route {
    const namespace = this.namespaces.get(ip);
    if (namespace === node.namespace) return { destination: ip, device: 'lo', sourceIp: ip };
    if (namespace?.ip === ip && namespace.pod === undefined) return linkRoute(node);
    // Only the DNS outlives its node, as the rest of the control plane does. Then each node has it on its own bridge.
    const peer = this.nodeAt(ip) ?? (namespace === undefined ? this.nodeWithRange(ip) : node);
    if (peer !== undefined) return this.podRoute(node, peer);
    return rangeContains(parseCidr(nodeCidrOf(node)), ip) ? linkRoute(node) : this.defaultRoute(node);
  }

  private nodeWithRange(ip: string): Router | undefined {
    if (!rangeContains(this.pods, ip)) return undefined;
    for (const { router, pods } of this.nodes.values()) if (rangeContains(pods, ip)) return router;
    return undefined;
  }

  private defaultRoute(node: Router): Route {
    return { destination: 'default', via: this.machineIp, device: 'eth0', sourceIp: node.internalIp };
  }

  /** The way from a node to the pods of peer. */
  private podRoute(node: Router, peer: Router): Route {
    const destination = peer.podCidr;
    if (peer === node) return { destination, device: 'cni0', sourceIp: node.bridgeIp };
    return this.backend === 'vxlan'
      ? { destination, via: tunnelIpOf(peer), device: 'flannel.1', sourceIp: tunnelIpOf(node) }
      : { destination, via: peer.internalIp, device: 'eth0', sourceIp: node.internalIp };
  }
}

/** The address of a node's flannel.1: the first of its range. */
export function tunnelIpOf(node: Router): string {
  return node.podCidr.slice(0, node.podCidr.indexOf('/'));
}

function addressesOf(node: Router): readonly string[] {
  return [node.internalIp, node.bridgeIp, tunnelIpOf(node)];
}

/** All nodes are on one link, a /16. */
function nodeCidrOf(node: Router): string {
  return `${formatIpv4(parseCidr(`${node.internalIp}/16`).first)}/16`;
}

function linkRoute(node: Router): Route {
  return { destination: nodeCidrOf(node), device: 'eth0', sourceIp: node.internalIp };
}

/** Who sends a packet: a pod or a node, or the real machine through a node (then namespace is undefined). */
export interface Sender {
  readonly node: Router;
  readonly namespace: NetNamespace | undefined;
  /** The sandbox, for namespaces that several share. */
  readonly owner: string;
  /** See Arrival. */
  readonly isQuestion?: boolean;
  /** system: a probe or a webhook call, which is no request to an app. forward: a port-forward into this namespace. */
  readonly origin?: 'system' | 'forward';
  /** A lesson's check. Its packets travel like others, but only its answered requests are reported. */
  readonly isCheck?: boolean;
  /** The name that the program has looked up for this connection. */
  readonly calledName?: string;
  /** See Flow. */
  readonly client?: string | undefined;
}

/** What became of a packet. */
export interface Fate {
  readonly verdict: Verdict;
  /** The packet at the end of its way. */
  readonly packet: Packet;
  /** The Service rule that matched. */
  readonly translation: Translation | undefined;
  /** Where the packet arrived, also if nothing listens there. */
  readonly receiver: NetNamespace | undefined;
  /** How many nodes have routed the packet. */
  readonly nodeCount: number;
  /** For unreachable: how long the sender waits for that answer. */
  readonly delayMs: number;
}
