import type { ClusterDialer } from '../../kubernetes/client/index.ts';
import { parseIpv4 } from '../../formats/index.ts';
import { isLoopback, NetworkError, notFoundError, type PodNetwork } from '../../linux/kernel/net/index.ts';
import { createIpam, type Ipam } from './ipam.ts';
import { NetNamespace } from './net-namespace.ts';
import type { Packet, PodIdentity } from './packet.ts';
import type { Cni, PortMapping } from './cni.ts';
import { type NetworkParts, PodView } from './pod-view.ts';
import { NodeRules } from './proxy/node-rules.ts';
import type { RuleTable } from './proxy/rule-table.ts';
import { resolverConfig } from './dns/resolver.ts';
import { dnsPodIp, type Router } from './topology.ts';

export interface NetworkNodeOptions {
  readonly name: string;
  readonly internalIp: string;
  /** e.g. 10.244.1.0/24 */
  readonly podCidr: string;
}

/** A node with its bridge and the network namespaces of its pods. Kubernetes: CNI's bridge plug-in. */
export class NetworkNode implements Router {
  readonly name: string;
  readonly internalIp: string;
  podCidr: string;
  bridgeIp: string;
  /** Why the node's network plugin can give a pod no address now. Unset if the node needs no plugin. */
  pluginProblem: (() => string | undefined) | undefined;
  readonly namespace: NetNamespace;
  readonly translator: NodeRules;
  /** The node's own network namespace, for components on the node and for hostNetwork pods. */
  readonly host: PodNetwork;
  /** The node's /etc/hosts for `host`, once the node's files are in use. Names are in lower case. */
  resolveHost: ((name: string) => string | undefined) | undefined;
  /** Connects from the node. The kubelet's probes use it to reach pods. */
  readonly dialer: ClusterDialer;
  /** For the container runtime. */
  readonly cni: Cni = { add: (sandbox) => this.addSandbox(sandbox), remove: (id) => this.removeSandbox(id) };
  /** The network namespaces of its pods, by sandbox. */
  private readonly sandboxes = new Map<string, NetNamespace>();
  /** What the programs of its pods see, by sandbox. */
  private readonly views = new Map<string, { readonly uid: string | undefined; readonly view: PodNetwork }>();
  /** By sandbox, for those that have host ports. */
  private readonly hostPorts = new Map<string, { readonly ip: string; readonly mappings: readonly PortMapping[] }>();
  private ipam: Ipam;
  private readonly parts: NetworkParts;
  private readonly onRules: (table: RuleTable) => void;

  constructor(options: NetworkNodeOptions, parts: NetworkParts, onRules: (table: RuleTable) => void) {
    const { name, internalIp, podCidr } = options;
    this.name = name;
    this.internalIp = internalIp;
    this.podCidr = podCidr;
    this.parts = parts;
    this.onRules = onRules;
    this.ipam = createIpam(podCidr, dnsPodIp);
    this.bridgeIp = this.ipam.gatewayIp;
    this.namespace = new NetNamespace(internalIp, name);
    this.translator = new NodeRules({
      name,
      ip: internalIp,
      clusterCidr: parts.topology.pods,
      serviceCidr: parts.topology.services,
      world: parts.world,
      hasAddress: (ip) => parts.topology.namespaces.get(ip) === this.namespace,
    });
    const sender = { node: this, namespace: this.namespace, owner: '' };
    const resolver = resolverConfig([`nameserver ${parts.topology.machineIp}`], '', parts);
    this.host = new PodView(parts, sender, name, resolver, { get: (host) => this.resolveHost?.(host) });
    const system = { ...sender, origin: 'system' } as const;
    // A node's resolver knows no names of the cluster.
    this.dialer = {
      dial: (host, port) =>
        isLoopback(host) || parseIpv4(host) !== undefined
          ? parts.wire.connect(system, host, port)
          : Promise.reject(notFoundError(host)),
    };
    parts.topology.add(this);
  }

  get rules(): RuleTable {
    return this.translator.table;
  }

  /** Replaces this node's Service rules in one step. Kubernetes: kube-proxy's iptables-restore. */
  setRules(table: RuleTable): void {
    this.translator.setTable(table);
    this.onRules(table);
  }

  /** Gives the node another range for its pods. None may have an address now. */
  renumber(podCidr: string): void {
    const { topology } = this.parts;
    topology.remove(this);
    this.podCidr = podCidr;
    this.ipam = createIpam(podCidr, dnsPodIp);
    this.bridgeIp = this.ipam.gatewayIp;
    this.translator.setClusterCidr(topology.pods);
    topology.add(this);
  }

  /** How many pod addresses are in use. */
  get podIpsUsed(): number {
    return this.ipam.usedCount;
  }

  hostPortFor({
    protocol,
    destinationIp,
    destinationPort,
  }: Omit<Packet, 'sourceIp' | 'sourcePort'>): ReturnType<Router['hostPortFor']> {
    for (const { ip, mappings } of this.hostPorts.values()) {
      for (const { hostIp = '0.0.0.0', ...mapping } of mappings) {
        if (mapping.protocol !== protocol || mapping.hostPort !== destinationPort) continue;
        if (hostIp === '0.0.0.0' || hostIp === destinationIp) return { ip, port: mapping.containerPort };
      }
    }
    return undefined;
  }

  /** True if a program of the node, or a pod's `hostPort`, has this TCP port. */
  servesPort(port: number): boolean {
    const target = { protocol: 'TCP', destinationIp: this.internalIp, destinationPort: port } as const;
    return this.namespace.accepts('TCP', port, false) || this.hostPortFor(target) !== undefined;
  }

  /** The network as a pod's programs see it, with the pod's resolver. Undefined if the pod has no sandbox here. */
  podNetworkOf(uid: string): PodNetwork | undefined {
    return [...this.views.values()].findLast((each) => each.uid === uid)?.view;
  }

  /** Takes the node and its pods off the network, and resets their connections. */
  unplug(): void {
    this.parts.topology.remove(this);
    for (const id of [...this.sandboxes.keys()]) this.removeSandbox(id);
    this.namespace.endAll();
  }

  private addSandbox(sandbox: Parameters<Cni['add']>[0]): PodNetwork {
    const { parts } = this;
    const namespace = sandbox.hostNetwork ? this.namespace : this.newNamespace(sandbox);
    this.sandboxes.set(sandbox.sandboxId, namespace);
    const mappings = sandbox.hostNetwork ? [] : (sandbox.portMappings ?? []);
    if (mappings.length > 0) this.hostPorts.set(sandbox.sandboxId, { ip: namespace.ip, mappings });
    const aliases = new Map(
      sandbox.hostAliases.flatMap(({ ip, hostnames }) => hostnames.map((name) => [name.toLowerCase(), ip] as const)),
    );
    if (!sandbox.hostNetwork && sandbox.fullName !== undefined) aliases.set(sandbox.fullName, namespace.ip);
    const view = new PodView(
      parts,
      { node: this, namespace, owner: sandbox.sandboxId },
      sandbox.hostNetwork ? this.name : sandbox.hostname,
      resolverConfig(sandbox.dnsSearches, sandbox.namespace, parts),
      sandbox.hosts ?? (aliases.size === 0 ? undefined : aliases),
    );
    this.views.set(sandbox.sandboxId, { uid: sandbox.uid, view });
    return view;
  }

  private newNamespace(pod: PodIdentity): NetNamespace {
    const problem = this.pluginProblem?.();
    if (problem !== undefined) throw new Error(`failed to setup network for sandbox: ${problem}`);
    const ip = this.ipam.allocate();
    if (ip === undefined)
      throw new NetworkError(
        'EADDRINUSE',
        `failed to allocate for range 0: no IP addresses available in range set: ${this.podCidr}`,
      );
    const { name, uid, labels } = pod;
    const namespace = new NetNamespace(
      ip,
      this.name,
      { namespace: pod.namespace, name, uid, labels },
      this.parts.wire.portChanges,
    );
    this.parts.topology.namespaces.set(ip, namespace);
    return namespace;
  }

  private removeSandbox(sandboxId: string): void {
    const namespace = this.sandboxes.get(sandboxId);
    if (namespace === undefined) return;
    this.sandboxes.delete(sandboxId);
    this.views.delete(sandboxId);
    this.hostPorts.delete(sandboxId);
    namespace.end(sandboxId);
    if (namespace === this.namespace) return;
    const { namespaces } = this.parts.topology;
    if (namespaces.get(namespace.ip) === namespace) namespaces.delete(namespace.ip);
    namespace.endAll();
    this.ipam.release(namespace.ip);
  }
}
