import type { ByteDuplex } from '../../base/index.ts';
import type { ErrorResponse } from '../../kubernetes/api/index.ts';
import type { World } from '../../platform/index.ts';
import { parseIpv4, isDnsName } from '../../formats/index.ts';
import {
  type DatagramHandlers,
  type DatagramSocket,
  type DnsReply,
  type DnsType,
  dnsTypes,
  type Interfaces,
  isFailedResponse,
  isLoopback,
  NetworkError,
  notFoundError,
  type PodConnection,
  type PodListener,
  type PodNetwork,
  type QueryOptions,
  type ShownRules,
  type SocketState,
  type Traffic,
} from '../../linux/kernel/net/index.ts';
import { askDns } from './dns/dns-client.ts';
import { interfacesOf } from './interfaces.ts';
import type { NetNamespace } from './net-namespace.ts';
import { candidateNames, formatResolvConf, lookupAddresses, optionOf, type ResolverConfig } from './dns/resolver.ts';
import type { Sender, Topology } from './topology.ts';
import type { Wire } from './wire.ts';
import { bindAddress, checkSource } from './bind-address.ts';

const unknownNamesMax = 16;

/** What the nodes and pods of one network share. */
export interface NetworkParts {
  readonly world: Pick<World, 'clock' | 'random'>;
  readonly topology: Topology;
  readonly wire: Wire;
  readonly clusterDomain: string;
  readonly dnsIp: string;
}

/** The network as the programs of one pod see it. */
export class PodView implements PodNetwork {
  readonly ip: string;
  readonly hostname: string;
  private questionCount = 0;
  /** The latest names whose last look-up has found nothing. Most pods have none. */
  private unknownNames: Set<string> | undefined;
  private readonly parts: NetworkParts;
  private readonly sender: Sender & { readonly namespace: NetNamespace };
  private readonly resolver: ResolverConfig;
  /** What /etc/hosts says, by name in lower case. */
  private readonly aliases: Pick<ReadonlyMap<string, string>, 'get'> | undefined;

  constructor(
    parts: NetworkParts,
    sender: PodView['sender'],
    hostname: string,
    resolver: ResolverConfig,
    aliases?: PodView['aliases'],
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

  get rules(): ShownRules | undefined {
    return this.sender.namespace.pod === undefined ? this.sender.node.translator : undefined;
  }

  get traffic(): Traffic {
    const { receivedBytes, sentBytes } = this.sender.namespace;
    return { receivedBytes, sentBytes };
  }

  get nameservers(): readonly string[] {
    return this.resolver.nameservers;
  }

  listen(
    port: number,
    onConnection: (connection: PodConnection) => void,
    options?: { readonly address?: string | undefined },
  ): PodListener {
    const listener = this.sender.namespace.listen(
      this.sender.owner,
      port,
      onConnection,
      this.localAddress(options?.address),
    );
    const { namespace } = this.sender;
    const { pod, ip } = namespace;
    if (pod !== undefined && port !== 0 && !namespace.accepts('TCP', port, false))
      this.parts.wire.podCalls.fire({ type: 'loopbackListener', pod, ip, port });
    return listener;
  }

  private localAddress(host: string | undefined): string {
    return bindAddress(host === this.hostname ? this.ip : host, (ip) => ip === this.ip);
  }

  bindUdp(port: number, given: DatagramHandlers): DatagramSocket {
    const handlers = { ...given, address: this.localAddress(given.address) };
    return this.parts.wire.bindUdp(this.sender, port, handlers);
  }

  ping(ip: string): ReturnType<PodNetwork['ping']> {
    return this.parts.wire.ping(this.sender, ip);
  }

  async connect(
    host: string,
    port: number,
    onResolved?: () => void,
    sourceIp?: string,
    sourcePort?: number,
    client?: string,
  ): Promise<ByteDuplex> {
    const ip = this.knownAddressOf(host) ?? (await this.lookup(host))[0] ?? host;
    onResolved?.();
    checkSource(sourceIp, ip, port);
    const named = host === ip ? this.sender : { ...this.sender, calledName: host };
    const sender = client === undefined ? named : { ...named, client };
    return this.parts.wire.connect(sender, ip, port, sourceIp, sourcePort);
  }

  forChecks(): PodNetwork {
    return new PodView(this.parts, { ...this.sender, isCheck: true }, this.hostname, this.resolver, this.aliases);
  }

  forwardPort(port: number): Promise<ByteDuplex> {
    return this.parts.wire.connect({ ...this.sender, origin: 'forward' }, '127.0.0.1', port);
  }

  async lookup(name: string): Promise<readonly string[]> {
    const known = this.knownAddressOf(name);
    if (known !== undefined) return [known];
    try {
      const addresses = await lookupAddresses(this.resolver, name, (fqdn) => this.query(fqdn, 'A'));
      this.unknownNames?.delete(name);
      return addresses;
    } catch (error) {
      if (error instanceof NetworkError && error.code === 'ENOTFOUND') this.reportUnknown(name);
      throw error;
    }
  }

  reportLookup(name: string, isKnown: boolean): void {
    if (isKnown) this.unknownNames?.delete(name);
    else this.reportUnknown(name);
  }

  reportResponse(response: ErrorResponse, clientIp: string, clientPort?: number): void {
    const isFailure = isFailedResponse(response.status, response.reason, response.block !== undefined);
    if (isFailure && this.sender.namespace.servesCheck(clientIp, clientPort)) return;
    const { pod } = this.sender.namespace;
    if (pod !== undefined)
      this.parts.wire.podCalls.fire({ type: 'errorResponse', pod, ip: this.ip, response, clientIp });
  }

  interfaces(): Interfaces {
    return interfacesOf(this.parts.topology, this.sender.node, this.sender.namespace);
  }

  sockets(): readonly SocketState[] {
    return this.sender.namespace.sockets();
  }

  searchNames(name: string): readonly string[] {
    return candidateNames(this.resolver, name);
  }

  async query(text: string, type: DnsType, options: QueryOptions = {}): Promise<DnsReply> {
    const name = text.endsWith('.') ? text.slice(0, -1) : text;
    if (!isDnsName(name)) throw notFoundError(text);
    let failure: unknown;
    // Ids only have to differ, and the world's random numbers stay the same with and without look-ups.
    const id = (++this.questionCount * 40_503) % 65_536;
    const { port = 53, overTcp = false, udpBytes } = options;
    const question = {
      id,
      isResponse: false,
      name,
      type: dnsTypes[type],
      rcode: 'NOERROR',
      answers: [],
      udpBytes,
    } as const;
    const timeoutMs = options.timeoutMs ?? Math.min(optionOf(this.resolver, 'timeout') || 5, 30) * 1000;
    for (const server of options.server === undefined ? this.nameservers : [options.server]) {
      try {
        return await askDns(this, this.parts.world.clock, question, { server, port, timeoutMs, overTcp });
      } catch (error) {
        failure = error;
      }
    }
    throw failure;
  }

  private reportUnknown(name: string): void {
    if (this.sender.isCheck) return;
    const { pod } = this.sender.namespace;
    if (pod === undefined || !isDnsName(name.replace(/\.$/, ''))) return;
    this.unknownNames ??= new Set();
    const names = this.unknownNames.add(name);
    if (names.size > unknownNamesMax) names.delete(names.values().next().value ?? '');
    this.parts.wire.podCalls.fire({ type: 'unknownName', pod, name, isKnownNow: () => !names.has(name) });
  }

  /** The address of a name that needs no nameserver. */
  private knownAddressOf(name: string): string | undefined {
    if (isLoopback(name)) return name === 'localhost' ? '127.0.0.1' : name;
    if (parseIpv4(name) !== undefined) return name;
    return name === this.hostname ? this.ip : this.aliases?.get(name.toLowerCase());
  }
}
