import type { ByteDuplex } from '../../../base/index.ts';
import type { ErrorResponse } from '../../../formats/index.ts';
import type { DnsMessage, DnsType } from './dns-message.ts';
import type { Interfaces } from './links.ts';
import type { ShownRules } from './shown-rules.ts';
import type { DatagramHandlers, DatagramSocket, PodConnection, PodListener, SocketState } from './sockets.ts';

/** One pod's network namespace. Programs in its containers listen and connect through it. */
export interface PodNetwork {
  readonly ip: string;
  readonly hostname: string;
  /**
   * Listens on a port of the pod, on all its addresses (pod IP and localhost) or only on `address`.
   * port 0 picks a free one. Throws a NetworkError EADDRINUSE if the port is in use, or EADDRNOTAVAIL.
   */
  listen(
    port: number,
    onConnection: (connection: PodConnection) => void,
    options?: { readonly address?: string | undefined },
  ): PodListener;
  /**
   * Connects to host (an IP, localhost, or a name that the cluster DNS or /etc/hosts knows) through the Service rules.
   * Rejects with a NetworkError: ENOTFOUND, ECONNREFUSED, EHOSTUNREACH, ETIMEDOUT. onResolved is called when the
   * host's address is known. sourceIp must be an address of `interfaces()`; by default the route decides. The caller
   * checks that sourcePort is free; by default it is an ephemeral port. A proxy names its client as `IP:PORT`, so that
   * the lab can tell which pod has got a request.
   */
  connect(
    host: string,
    port: number,
    onResolved?: () => void,
    sourceIp?: string,
    sourcePort?: number,
    client?: string,
  ): Promise<ByteDuplex>;
  /** The same network for a lesson's checks, whose traffic the lab does not record. */
  forChecks?(): PodNetwork;
  /** Connects to the loopback address for a client outside of the pod. */
  forwardPort?(port: number): Promise<ByteDuplex>;
  /** Looks up a name's addresses, with the pod's search domains (ndots:5). Rejects with a NetworkError ENOTFOUND. */
  lookup(name: string): Promise<readonly string[]>;
  /**
   * Asks a nameserver for a full name, without search domains and without /etc/hosts. Rejects with a NetworkError:
   * ECONNREFUSED, EHOSTUNREACH, ETIMEDOUT, or ENOTFOUND if the text can't be a name.
   */
  query(name: string, type: DnsType, options?: QueryOptions): Promise<DnsReply>;
  /** The full names that a look-up of this name tries, in order. */
  searchNames(name: string): readonly string[];
  /** Opens a UDP socket; port 0 picks a free one. Throws a NetworkError EADDRINUSE. */
  bindUdp(port: number, handlers: DatagramHandlers): DatagramSocket;
  /** Sends an ICMP echo request. Says how long the answer takes and how many routers it passes; undefined: none comes. */
  ping(ip: string): { readonly delayMs: number; readonly routerCount: number } | undefined;
  /** nginx tells here of a request that has gone wrong, or that is traced. */
  reportResponse?(response: ErrorResponse, clientIp: string, clientPort?: number): void;
  /** A program that tries the search domains by itself tells here whether the name exists. */
  reportLookup?(name: string, isKnown: boolean): void;
  /** What `ip` shows. */
  interfaces(): Interfaces;
  /** What `ss` shows. */
  sockets(): readonly SocketState[];
  /** What went through eth0. Undefined: this network does not count. */
  readonly traffic?: Traffic;
  /** Addresses of the nameservers. */
  readonly nameservers: readonly string[];
  /** The text of /etc/resolv.conf. */
  readonly resolvConf: string;
  /** The Service rules. Only the namespace of a node has any. */
  readonly rules?: ShownRules | undefined;
}

/** The bytes that programs wrote into TCP connections. Headers and datagrams are not counted. */
export interface Traffic {
  readonly receivedBytes: number;
  readonly sentBytes: number;
}

export interface QueryOptions {
  /** Default: the pod's nameservers, one after the other. */
  readonly server?: string | undefined;
  readonly port?: number | undefined;
  readonly timeoutMs?: number | undefined;
  readonly overTcp?: boolean;
  /** Offers EDNS with this size. */
  readonly udpBytes?: number;
}

/** The answer of a nameserver, and how it came. */
export interface DnsReply extends DnsMessage {
  readonly server: string;
  readonly overTcp: boolean;
  readonly bytes: number;
}
