import type { ByteDuplex } from '../base/index.ts';
import type { World } from '../world/index.ts';
import { isLoopback, parseIpv4 } from './address.ts';
import type { DnsAnswer, DnsRecord } from './dns.ts';
import type { NetNamespace } from './net-namespace.ts';
import type { Sender } from './path.ts';
import type { PodConnection, PodListener, PodNetwork } from './pod-network.ts';
import { formatResolvConf, lookupAddresses, type ResolverConfig } from './resolver.ts';
import type { Topology } from './topology.ts';
import type { Wire } from './wire.ts';

/** What the nodes and pods of one network share. */
export interface NetworkParts {
  readonly world: Pick<World, 'clock' | 'random'>;
  readonly topology: Topology;
  readonly wire: Wire;
  readonly clusterDomain: string;
  readonly dnsIp: string;
  query(name: string, type: DnsRecord['type']): DnsAnswer;
}

/** The network as the programs of one pod see it. */
export class PodView implements PodNetwork {
  readonly ip: string;
  readonly hostname: string;
  private readonly parts: NetworkParts;
  private readonly sender: Sender & { readonly namespace: NetNamespace };
  private readonly resolver: ResolverConfig;
  /** What /etc/hosts says, by name in lower case. */
  private readonly aliases: ReadonlyMap<string, string>;

  constructor(
    parts: NetworkParts,
    sender: PodView['sender'],
    hostname: string,
    resolver: ResolverConfig,
    aliases: ReadonlyMap<string, string>,
  ) {
    this.ip = sender.namespace.ip;
    this.hostname = hostname;
    this.parts = parts;
    this.sender = sender;
    this.resolver = resolver;
    this.aliases = aliases;
  }

  get resolvConf(): string {
    return formatResolvConf(this.resolver);
  }

  get nameservers(): readonly string[] {
    return this.resolver.nameservers;
  }

  listen(
    port: number,
    onConnection: (connection: PodConnection) => void,
    options?: { readonly loopbackOnly?: boolean },
  ): PodListener {
    return this.sender.namespace.listen(this.sender.owner, port, onConnection, options?.loopbackOnly ?? false);
  }

  async connect(host: string, port: number): Promise<ByteDuplex> {
    return this.parts.wire.connect(this.sender, this.addressesOf(host)[0] ?? host, port);
  }

  async lookup(name: string): Promise<readonly string[]> {
    return this.addressesOf(name);
  }

  query(name: string, type: DnsRecord['type']): DnsAnswer {
    // Every other nameserver is outside the cluster, and the lab is offline.
    return this.nameservers.includes(this.parts.dnsIp)
      ? this.parts.query(name, type)
      : { rcode: 'NXDOMAIN', answers: [] };
  }

  private addressesOf(name: string): readonly string[] {
    if (isLoopback(name)) return [name === 'localhost' ? '127.0.0.1' : name];
    if (parseIpv4(name) !== undefined) return [name];
    const alias = name === this.hostname ? this.ip : this.aliases.get(name.toLowerCase());
    if (alias !== undefined) return [alias];
    return lookupAddresses(this.resolver, name, (fqdn) => this.query(fqdn, 'A'));
  }
}
