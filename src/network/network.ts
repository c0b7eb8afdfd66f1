import type { PolicyDecision } from '../api/index.ts';
import { type ByteDuplex, type Disposable, DisposableStore, Emitter, type Listen } from '../base/index.ts';
import type { ClusterDialer } from '../client/index.ts';
import type { World } from '../world/index.ts';
import { formatIpv4, isLoopback, parseIpv4 } from './address.ts';
import { defaultBlocks, parseCorefile } from './corefile.ts';
import type { DnsAnswer, DnsType } from './dns-message.ts';
import { DnsServer } from './dns-server.ts';
import { resolveName, type ServiceView } from './dns.ts';
import { connectError, notFoundError } from './errors.ts';
import { NetNamespace } from './net-namespace.ts';
import { BridgedNode, type NetworkNode, type NetworkNodeOptions } from './network-node.ts';
import { createNodePortGateway, type NodePortGateway, type NodePortProblem } from './node-port-gateway.ts';
import type { AddressOwner, Hop, Packet, PacketFilter, PacketRecord, PacketRecorder } from './packet.ts';
import { follow, newPacket } from './path.ts';
import { dnsPodIp, type NetworkParts, PodView } from './pod-view.ts';
import { resolverConfig } from './resolver.ts';
import { newRecord } from './recording.ts';
import { emptyRuleTable } from './proxy/rule-table.ts';
import { type Backend, type Router, Topology } from './topology.ts';
import type { Trouble } from './trouble.ts';
import { type Flow, Wire } from './wire.ts';

export interface NetworkOptions {
  readonly world: Pick<World, 'clock' | 'random' | 'sockets'>;
  readonly clusterCidr: string;
  readonly serviceCidr: string;
  /** Default cluster.local. */
  readonly clusterDomain?: string;
  /** The Service IP of the cluster DNS. Default: the tenth address of serviceCidr, as with kubeadm. */
  readonly dnsIp?: string;
  /** Whether node ports are also opened on the real machine's loopback. Default true. */
  readonly exposeNodePorts?: boolean;
  /** The address under which pods see the real machine (kind: the container network's gateway). Default 172.18.0.1. */
  readonly machineIp?: string;
}

/** The data plane of the whole cluster: each node's CNI, the links between nodes, the Service rules and the DNS. */
export interface Network extends ClusterDialer, Disposable {
  readonly clusterDomain: string;
  readonly dnsIp: string;
  readonly serviceCidr: string;
  /** The address under which pods see the real machine. */
  readonly machineIp: string;
  /** Connects a node. The API server's own connections start from the first node. */
  addNode(node: NetworkNodeOptions): NetworkNode;
  /** Removes a node with its addresses, and resets its connections. Idempotent. */
  removeNode(name: string): void;
  node(name: string): NetworkNode | undefined;
  readonly nodes: readonly NetworkNode[];
  /** Opens a connection from the first node; host is an IP or a fully qualified name of the cluster's DNS. */
  dial(host: string, port: number): Promise<ByteDuplex>;
  /** Connects to a node port like a client outside of the cluster. */
  dialNodePort(port: number): Promise<ByteDuplex>;
  /** Starts the cluster DNS in its pod. undefined stops it, and every name fails. Kubernetes: CoreDNS. */
  serveDns(view: ServiceView | undefined, log?: (line: string) => void): void;
  /** Gives the DNS another Corefile. If it has a problem, returns that, and the old one stays. */
  configureDns(corefile: string): string | undefined;
  /** Reads the answer for a name of the cluster, without a packet. */
  query(name: string, type: DnsType): DnsAnswer;
  /** Changes how packets for pods travel between nodes. Open connections go on. */
  setBackend(backend: Backend): void;
  /** Breaks something, in place of what was broken before. undefined repairs everything. */
  setTrouble(trouble: Trouble | undefined): void;
  /** Sets the filter that each packet of a pod must pass. undefined lets all pass. */
  setFilter(filter: PacketFilter | undefined): void;
  /** The policies that would drop a packet between two addresses now. Service rules are not asked. */
  denialOf(packet: Packet): PolicyDecision | undefined;
  /** Sets who keeps the ways of packets. */
  setRecorder(recorder: PacketRecorder): void;
  /**
   * Follows one packet from the pod or node that has sourceIp. No program gets it. From
   * any other address, it comes from outside to the node that has ip. Returns undefined if there is no such node.
   */
  tracePacket(sourceIp: string, protocol: Packet['protocol'], ip: string, port: number): PacketRecord | undefined;
  /** Says whose address this is now. Returns undefined if nobody has it. */
  ownerOf(ip: string): AddressOwner | undefined;
  /** The TCP ports on which programs listen at this address. */
  openPortsOf(ip: string): readonly number[];
  /** Reports every connection attempt, as soon as its outcome is known. */
  readonly onFlow: Listen<Flow>;
  /** Reports each node port that could not be opened on the real machine. */
  readonly onNodePortProblem: Listen<NodePortProblem>;
}

/** Creates the network of one cluster. CNI adds the pods later, and kube-proxy the rules. */
export function createNetwork(options: NetworkOptions): Network {
  return new ClusterNetwork(options);
}

class ClusterNetwork implements Network, NetworkParts {
  readonly clusterDomain: string;
  readonly dnsIp: string;
  readonly serviceCidr: string;
  readonly world: NetworkOptions['world'];
  readonly topology: Topology;
  readonly wire: Wire;
  readonly onFlow: Listen<Flow>;
  private readonly nodesByName = new Map<string, BridgedNode>();
  private readonly store = new DisposableStore();
  private readonly nodePortProblems = this.store.add(new Emitter<NodePortProblem>());
  private readonly gateway: NodePortGateway | undefined;
  private readonly dnsPod = new NetNamespace(dnsPodIp, 'node-1', { namespace: 'kube-system', name: 'coredns-node-1' });
  private dnsBlocks = defaultBlocks();
  private dns: { readonly view: ServiceView; readonly server: DnsServer } | undefined;
  readonly onNodePortProblem = this.nodePortProblems.event;

  constructor(options: NetworkOptions) {
    this.world = options.world;
    this.serviceCidr = options.serviceCidr;
    this.topology = new Topology(options.machineIp ?? '172.18.0.1', options.clusterCidr, options.serviceCidr);
    this.wire = new Wire(this.topology, options.world);
    this.onFlow = this.store.add(this.wire.flows).event;
    this.clusterDomain = options.clusterDomain ?? 'cluster.local';
    this.dnsIp = options.dnsIp ?? formatIpv4(this.topology.services.first + 10);
    if (options.exposeNodePorts ?? true) {
      this.gateway = this.store.add(
        createNodePortGateway({
          sockets: options.world.sockets,
          connect: (port) => this.dialNodePort(port),
          onProblem: (problem) => this.nodePortProblems.fire(problem),
        }),
      );
    }
  }

  get machineIp(): string {
    return this.topology.machineIp;
  }

  get nodes(): readonly NetworkNode[] {
    return [...this.nodesByName.values()];
  }

  node(name: string): NetworkNode | undefined {
    return this.nodesByName.get(name);
  }

  addNode(options: NetworkNodeOptions): NetworkNode {
    this.removeNode(options.name);
    const node = new BridgedNode(options, this, (table) => this.gateway?.setTable(options.name, table));
    this.nodesByName.set(node.name, node);
    return node;
  }

  removeNode(name: string): void {
    const node = this.nodesByName.get(name);
    if (node === undefined) return;
    this.nodesByName.delete(name);
    this.gateway?.setTable(name, emptyRuleTable);
    node.unplug();
  }

  dial(host: string, port: number): Promise<ByteDuplex> {
    const node = this.nodesByName.values().next().value;
    if (node === undefined) return Promise.reject(connectError('EHOSTUNREACH', host, port));
    if (isLoopback(host) || parseIpv4(host) !== undefined) return node.dialer.dial(host, port);
    const address = this.query(host, 'A').answers.find((record) => record.type === 'A')?.address;
    return address === undefined ? Promise.reject(notFoundError(host)) : node.dialer.dial(address, port);
  }

  dialNodePort(port: number): Promise<ByteDuplex> {
    // The machine acts as the load balancer in front of the nodes: it picks a node that has an endpoint.
    const candidates = [...this.nodesByName.values()].filter((node) => node.rules.byNodePort.has(port));
    const has = (isReady: boolean) => (node: BridgedNode) =>
      node.rules.byNodePort
        .get(port)
        ?.some(({ isExternalLocal, endpoints }) =>
          endpoints.some((each) => !isExternalLocal || (each.nodeName === node.name && each.isReady === isReady)),
        );
    const node = candidates.find(has(true)) ?? candidates.find(has(false)) ?? candidates[0];
    if (node === undefined) return Promise.reject(connectError('ECONNREFUSED', '127.0.0.1', port));
    return this.wire.connect({ node, namespace: undefined, owner: '' }, node.internalIp, port);
  }

  serveDns(view: ServiceView | undefined, log?: (line: string) => void): void {
    const { topology, dnsPod: namespace, nodesByName } = this;
    this.dns?.server.dispose();
    namespace.endAll();
    this.dns = topology.dns = undefined;
    topology.namespaces.delete(namespace.ip);
    if (view === undefined) return;
    topology.namespaces.set(namespace.ip, namespace);
    topology.dns = { ip: this.dnsIp, pod: namespace };
    const sender = {
      namespace,
      owner: '',
      /** It sends only after a question, and that came from a node. */
      get node() {
        return topology.nodeAt(namespace.ip) ?? (nodesByName.values().next().value as Router);
      },
    };
    const pod = new PodView(this, sender, 'coredns', resolverConfig([], '', this), new Map());
    this.dns = { view, server: new DnsServer(pod, this.world.clock, { view, log, blocks: () => this.dnsBlocks }) };
  }

  configureDns(corefile: string): string | undefined {
    const parsed = parseCorefile(corefile);
    if ('problem' in parsed) return parsed.problem;
    this.dnsBlocks = parsed.blocks;
    return undefined;
  }

  query(name: string, type: DnsType): DnsAnswer {
    return this.dns === undefined
      ? { rcode: 'NXDOMAIN', answers: [] }
      : resolveName(this.dns.view, this.clusterDomain, name, type);
  }

  setBackend(backend: Backend): void {
    this.topology.backend = backend;
  }

  setTrouble(trouble: Trouble | undefined): void {
    this.topology.trouble = trouble;
    this.wire.troubles.set(trouble);
  }

  setFilter(filter: PacketFilter | undefined): void {
    this.topology.filter = filter;
  }

  denialOf(packet: Packet): PolicyDecision | undefined {
    const [from, to] = [this.ownerOf(packet.sourceIp), this.ownerOf(packet.destinationIp)];
    let last: Hop | undefined;
    const drops = (direction: 'Egress' | 'Ingress') =>
      this.topology.filter?.allows(packet, from, to, direction, (hop) => (last = hop)) === false;
    return from !== to && (drops('Egress') || drops('Ingress')) ? last?.policy : undefined;
  }

  setRecorder(recorder: PacketRecorder): void {
    this.topology.recorder = recorder;
  }

  tracePacket(sourceIp: string, protocol: Packet['protocol'], ip: string, port: number): PacketRecord | undefined {
    const { topology } = this;
    const node = topology.nodeAt(sourceIp) ?? topology.nodeAt(ip);
    if (node === undefined) return undefined;
    const sender = { node, namespace: topology.namespaces.get(sourceIp), owner: '', isQuestion: true };
    const packet = newPacket(topology, sender, protocol, ip, port);
    const hops: Hop[] = [];
    const fate = follow(topology, sender, packet, (hop) => hops.push(hop));
    return newRecord(topology, sender, packet, fate, hops);
  }

  ownerOf(ip: string): AddressOwner | undefined {
    return this.topology.namespaces.get(ip);
  }

  openPortsOf(ip: string): readonly number[] {
    return this.topology.namespaces.get(ip)?.openPorts ?? [];
  }

  dispose(): void {
    this.setTrouble(undefined);
    this.serveDns(undefined);
    for (const name of [...this.nodesByName.keys()]) this.removeNode(name);
    this.store.dispose();
  }
}
