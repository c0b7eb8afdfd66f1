import type { PolicyDecision } from '../../kubernetes/api/index.ts';
import {
  type ByteDuplex,
  type Disposable,
  DisposableStore,
  Emitter,
  type Listen,
  toDisposable,
} from '../../base/index.ts';
import type { ClusterDialer } from '../../kubernetes/client/index.ts';
import { ComputerPorts, type World } from '../../platform/index.ts';
import { formatIpv4, parseIpv4, defaultBlocks, parseCorefile } from '../../formats/index.ts';
import {
  connectError,
  type DnsAnswer,
  type DnsType,
  isLoopback,
  notFoundError,
  type PodNetwork,
} from '../../linux/kernel/net/index.ts';
import { DnsServer } from './dns/dns-server.ts';
import { resolveName, type ServiceView } from './dns/cluster-zone.ts';
import { NetNamespace } from './net-namespace.ts';
import { NetworkNode, type NetworkNodeOptions } from './network-node.ts';
import { createNodePortGateway, type NodePortGateway, type NodePortProblem } from './node-port-gateway.ts';
import type { AddressOwner, Hop, Packet, PacketFilter, PacketRecord, PacketRecorder } from './packet.ts';
import { follow, newPacket } from './follow-packet.ts';
import { type NetworkParts, PodView } from './pod-view.ts';
import { resolverConfig } from './dns/resolver.ts';
import { newRecord } from './packet-record.ts';
import { emptyRuleTable } from './proxy/rule-table.ts';
import type { ProxiedPort } from './proxy/service-ports.ts';
import { type Backend, dnsPodIp, type Router, Topology } from './topology.ts';
import type { Trouble } from './delay-and-loss.ts';
import { type Flow, type HttpFlow, type PodCall, Wire } from './wire.ts';

export interface NetworkOptions {
  readonly world: Pick<World, 'clock' | 'random' | 'sockets'>;
  readonly clusterCidr: string;
  readonly serviceCidr: string;
  /** Whether node ports are also opened on the real machine's loopback. Default true. */
  readonly exposeNodePorts?: boolean;
  /** Default: ports that the network shares with nothing else in the lab. */
  readonly computerPorts?: ComputerPorts;
  /** After this time, a connection to an address that no pod has fails. Default: as in Linux. */
  readonly arpTimeoutMs?: number | undefined;
}

/** Creates the network of one cluster. CNI adds the pods later, and kube-proxy the rules. */
export function createNetwork(options: NetworkOptions): Network {
  return new Network(options);
}

/** The data plane of the whole cluster: each node's CNI, the links between nodes, the Service rules and the DNS. */
export class Network implements ClusterDialer, Disposable {
  readonly clusterDomain = 'cluster.local';
  /** The Service IP of the cluster DNS: the tenth of the range, as with kubeadm. */
  readonly dnsIp: string;
  /** Reports every connection attempt, as soon as its outcome is known. */
  readonly onFlow: Listen<Flow>;
  /** Reports only the attempts that fail. To listen here costs a healthy cluster nothing. */
  readonly onFailedFlow: Listen<Flow>;
  /** Reports plain HTTP requests to pods that get a status from 400 on, or whose client gives up. */
  readonly onFailedRequest: Listen<HttpFlow>;
  /** Reports those that get a status below 500. While nobody listens, they are not parsed. */
  readonly onAnsweredRequest: Listen<HttpFlow>;
  /** Reports names that pods do not find, ports that they open only on loopback, and the errors that an ingress controller sends. */
  readonly onPodCall: Listen<PodCall>;
  /** Reports a pod that has opened or closed a TCP port. */
  readonly onPortChange: Listen<Pick<NetNamespace, 'pod' | 'openPorts'>>;
  /** Reports each node port that could not be opened on the real machine. */
  readonly onNodePortProblem: Listen<NodePortProblem>;
  readonly computerPorts: ComputerPorts;
  private readonly topology: Topology;
  private readonly wire: Wire;
  private readonly parts: NetworkParts;
  private readonly nodesByName = new Map<string, NetworkNode>();
  private readonly store = new DisposableStore();
  private readonly gateway: NodePortGateway | undefined;
  private readonly dnsPod = new NetNamespace(dnsPodIp, 'node-1', {
    namespace: 'kube-system',
    name: 'coredns',
    labels: { 'k8s-app': 'kube-dns' },
  });
  private dnsBlocks = defaultBlocks();
  /** What each running DNS server knows. */
  private readonly dnsViews = new Map<NetNamespace, ServiceView>();
  private standIn: Disposable | undefined;

  constructor({
    world,
    clusterCidr,
    serviceCidr,
    exposeNodePorts = true,
    computerPorts,
    arpTimeoutMs,
  }: NetworkOptions) {
    const { store, clusterDomain } = this;
    this.computerPorts = computerPorts ?? new ComputerPorts(world);
    this.topology = new Topology(clusterCidr, serviceCidr, arpTimeoutMs);
    this.wire = new Wire(this.topology, world);
    this.dnsIp = formatIpv4(this.topology.services.first + 10);
    this.parts = { world, topology: this.topology, wire: this.wire, clusterDomain, dnsIp: this.dnsIp };
    const problems = store.add(new Emitter<NodePortProblem>());
    this.onNodePortProblem = problems.event;
    this.onFlow = store.add(this.wire.flows).event;
    this.onFailedFlow = store.add(this.wire.failedFlows).event;
    this.onFailedRequest = store.add(this.wire.failedRequests).event;
    this.onAnsweredRequest = store.add(this.wire.answeredRequests).event;
    this.onPodCall = store.add(this.wire.podCalls).event;
    this.onPortChange = store.add(this.wire.portChanges).event;
    if (!exposeNodePorts) return;
    this.gateway = store.add(
      createNodePortGateway({
        computerPorts: this.computerPorts,
        clock: world.clock,
        connect: (port, isCheck) => this.dialNodePort(port, isCheck),
        onProblem: (problem) => problems.fire(problem),
      }),
    );
  }

  /** The address under which pods see the real machine. */
  get machineIp(): string {
    return this.topology.machineIp;
  }

  get nodes(): readonly NetworkNode[] {
    return [...this.nodesByName.values()];
  }

  node(name: string): NetworkNode | undefined {
    return this.nodesByName.get(name);
  }

  /** Connects a node. The API server's own connections start from the first node. */
  addNode(options: NetworkNodeOptions): NetworkNode {
    this.removeNode(options.name);
    const node = new NetworkNode(options, this.parts, (table) => this.gateway?.setTable(options.name, table));
    this.nodesByName.set(node.name, node);
    return node;
  }

  /** Removes a node with its addresses, and resets its connections. Idempotent. */
  removeNode(name: string): void {
    const node = this.nodesByName.get(name);
    if (node === undefined) return;
    this.nodesByName.delete(name);
    this.gateway?.setTable(name, emptyRuleTable);
    node.unplug();
  }

  /** Opens a connection from the first node; host is an IP or a fully qualified name of the cluster's DNS. */
  dial(host: string, port: number, origin?: 'system' | 'check'): Promise<ByteDuplex> {
    const node = this.nodesByName.values().next().value;
    if (node === undefined) return Promise.reject(connectError('EHOSTUNREACH', host, port));
    const own = (origin === 'check' && node.host.forChecks?.()) || node.host;
    const connect = (ip: string): Promise<ByteDuplex> =>
      origin === 'system' ? node.dialer.dial(ip, port) : own.connect(ip, port);
    if (isLoopback(host) || parseIpv4(host) !== undefined) return connect(host);
    const address = this.query(host, 'A').answers.find((record) => record.type === 'A')?.address;
    return address === undefined ? Promise.reject(notFoundError(host)) : connect(address);
  }

  /** Connects to a node port like a client outside of the cluster. */
  dialNodePort(port: number, isCheck = false): Promise<ByteDuplex> {
    const node = this.entryNode(({ rules }) => rules.byNodePort.get(port));
    if (node === undefined) return Promise.reject(connectError('ECONNREFUSED', '127.0.0.1', port));
    return this.dialNode(node, port, isCheck);
  }

  /** Connects to the address in a Service's status like a client outside of the cluster. */
  dialLoadBalancerIp(ip: string, port: number): Promise<ByteDuplex> {
    const node = this.entryNode(({ rules }) => rules.byIp.get(ip)?.filter((rule) => rule.port === port));
    if (node === undefined) return Promise.reject(connectError('EHOSTUNREACH', ip, port));
    return this.wire.connect({ node, namespace: undefined, owner: '' }, ip, port);
  }

  /** The machine acts as the load balancer in front of the nodes: it picks a node that has an endpoint. */
  private entryNode(rulesOn: (node: NetworkNode) => readonly ProxiedPort[] | undefined): NetworkNode | undefined {
    const candidates = this.nodes.filter((node) => rulesOn(node)?.length);
    const has = (isReady: boolean) => (node: NetworkNode) =>
      rulesOn(node)?.some(({ isExternalLocal, endpoints }) =>
        endpoints.some((each) => !isExternalLocal || (each.nodeName === node.name && each.isReady === isReady)),
      );
    return candidates.find(has(true)) ?? candidates.find(has(false)) ?? candidates[0];
  }

  /** Connects to a port of one node like a client outside of the cluster. */
  dialNode(node: NetworkNode, port: number, isCheck = false): Promise<ByteDuplex> {
    return this.wire.connect({ node, namespace: undefined, owner: '', isCheck }, node.internalIp, port);
  }

  /** Starts a server of the cluster DNS that needs no pod and no node. undefined stops it. */
  serveDns(view: ServiceView | undefined, log?: (line: string) => void): void {
    const { topology, parts, dnsPod: namespace, nodesByName } = this;
    this.standIn?.dispose();
    namespace.endAll();
    this.standIn = undefined;
    topology.namespaces.delete(namespace.ip);
    if (view === undefined) return;
    topology.namespaces.set(namespace.ip, namespace);
    const sender = {
      namespace,
      owner: '',
      /** It sends only after a question, and that came from a node. */
      get node() {
        return topology.nodeAt(namespace.ip) ?? (nodesByName.values().next().value as Router);
      },
    };
    const pod = new PodView(parts, sender, 'coredns', resolverConfig([], '', parts));
    this.standIn = this.serveDnsIn(pod, view, log);
  }

  /** Starts a server of the cluster DNS in a pod. Throws if a port is taken. Kubernetes: CoreDNS. */
  serveDnsIn(pod: PodNetwork, view: ServiceView, log?: (line: string) => void): Disposable {
    const { topology, dnsViews } = this;
    const namespace = topology.namespaces.get(pod.ip);
    const server = new DnsServer(pod, this.parts.world.clock, { view, log, blocks: () => this.dnsBlocks });
    if (namespace === undefined) return server;
    const isSelected = () =>
      Object.entries(view.service('kube-system', 'kube-dns')?.spec.selector ?? {}).every(
        ([key, value]) => key === 'k8s-app' && value === 'kube-dns',
      );
    const publish = () => {
      topology.dns = dnsViews.size === 0 ? undefined : { ip: this.dnsIp, pods: [...dnsViews.keys()], isSelected };
    };
    dnsViews.set(namespace, view);
    publish();
    return toDisposable(() => {
      server.dispose();
      dnsViews.delete(namespace);
      publish();
    });
  }

  /** Gives the DNS another Corefile. If it has a problem, returns that, and the old one stays. */
  configureDns(corefile: string): string | undefined {
    const parsed = parseCorefile(corefile);
    if ('problem' in parsed) return parsed.problem;
    this.dnsBlocks = parsed.blocks;
    return undefined;
  }

  /** Reads the answer for a name of the cluster, without a packet. */
  query(name: string, type: DnsType): DnsAnswer {
    const [view] = this.dnsViews.values();
    return view === undefined ? { rcode: 'NXDOMAIN', answers: [] } : resolveName(view, this.clusterDomain, name, type);
  }

  /** Gives the pods another range, and each node its part of it. No pod may have an address now. */
  renumber(clusterCidr: string, podCidrOf: (node: string) => string): void {
    this.topology.setPodRange(clusterCidr);
    for (const node of this.nodes) node.renumber(podCidrOf(node.name));
  }

  /** Changes how packets for pods travel between nodes. Open connections go on. */
  setBackend(backend: Backend): void {
    this.topology.backend = backend;
  }

  /** What is broken now. Each change gives another object. */
  get trouble(): Trouble | undefined {
    return this.topology.trouble;
  }

  /** Breaks something, in place of what was broken before. undefined repairs everything. */
  setTrouble(trouble: Trouble | undefined): void {
    this.topology.trouble = trouble;
    this.wire.troubles.set(trouble);
  }

  /** Sets the filter that each packet of a pod must pass. undefined lets all pass. */
  setFilter(filter: PacketFilter | undefined): void {
    this.topology.filter = filter;
  }

  /** The policies that would drop a packet between two addresses now. Service rules are not asked. */
  denialOf(packet: Packet): PolicyDecision | undefined {
    const [from, to] = [this.ownerOf(packet.sourceIp), this.ownerOf(packet.destinationIp)];
    let last: Hop | undefined;
    const drops = (direction: 'Egress' | 'Ingress') =>
      this.topology.filter?.allows(packet, from, to, direction, (hop) => (last = hop)) === false;
    return from !== to && (drops('Egress') || drops('Ingress')) ? last?.policy : undefined;
  }

  /** Sets who keeps the ways of packets. */
  setRecorder(recorder: PacketRecorder): void {
    this.topology.recorder = recorder;
  }

  /**
   * Follows one packet from the pod or node that has sourceIp. No program gets it. From
   * any other address, it comes from outside to the node that has ip. Returns undefined if there is no such node.
   */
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

  /** The rule that a flow would match on its node now. */
  ruleOf({ servicePortName, sourceNode = '', ip, port, isUdp }: Flow): ProxiedPort | undefined {
    const node = this.nodesByName.get(sourceNode) ?? this.nodesByName.values().next().value;
    if (servicePortName === undefined)
      return node?.rules.byIp.get(ip)?.find((rule) => rule.port === port && rule.protocol === (isUdp ? 'UDP' : 'TCP'));
    return node?.rules.byService.get(servicePortName.replace(/:.*/, ''))?.find(({ name }) => name === servicePortName);
  }

  /** Says whose address this is now. Returns undefined if nobody has it. */
  ownerOf(ip: string): AddressOwner | undefined {
    return this.topology.namespaces.get(ip);
  }

  /** Each address that somebody has now. */
  get owners(): ReadonlyMap<string, AddressOwner> {
    return this.topology.namespaces;
  }

  /** The TCP ports on which programs listen at this address. */
  openPortsOf(ip: string): readonly number[] {
    return this.topology.namespaces.get(ip)?.openPorts ?? [];
  }

  /** True if a program at this address would accept a packet. isLocal: it comes over the loopback interface. */
  accepts({ destinationIp, protocol, destinationPort }: Packet, isLocal: boolean): boolean {
    return this.topology.namespaces.get(destinationIp)?.accepts(protocol, destinationPort, isLocal) === true;
  }

  dispose(): void {
    this.setTrouble(undefined);
    this.serveDns(undefined);
    for (const name of [...this.nodesByName.keys()]) this.removeNode(name);
    this.store.dispose();
  }
}
