import type { ByteDuplex, Disposable } from '../base/index.ts';
import type { DnsAnswer, DnsRecord } from './dns.ts';

/** One pod's network namespace. Programs in its containers listen and connect through it. */
export interface PodNetwork {
  readonly ip: string;
  readonly hostname: string;
  /**
   * Listens on a port of the pod, on all its addresses (pod IP and localhost) or, with loopbackOnly, on localhost.
   * port 0 picks a free one. Throws a NetworkError EADDRINUSE if another program in this pod uses the port.
   */
  listen(
    port: number,
    onConnection: (connection: PodConnection) => void,
    options?: { readonly loopbackOnly?: boolean },
  ): PodListener;
  /**
   * Connects to host (an IP, localhost, or a name that the cluster DNS or /etc/hosts knows) through the Service rules.
   * Rejects with a NetworkError: ENOTFOUND, ECONNREFUSED, EHOSTUNREACH, ETIMEDOUT.
   */
  connect(host: string, port: number): Promise<ByteDuplex>;
  /** Looks up a name's addresses, with the pod's search domains (ndots:5). Rejects with a NetworkError ENOTFOUND. */
  lookup(name: string): Promise<readonly string[]>;
  /** Asks the pod's nameserver for a full name, without search domains and without /etc/hosts. */
  query(name: string, type: DnsRecord['type']): DnsAnswer;
  /** Addresses of the nameservers. */
  readonly nameservers: readonly string[];
  /** The text of /etc/resolv.conf. */
  readonly resolvConf: string;
}

export interface PodConnection extends ByteDuplex {
  readonly remoteIp: string;
  readonly remotePort: number;
}

export interface PodListener extends Disposable {
  readonly port: number;
}

/** A connection, a look-up or a listen failed. The codes are those of Linux and Node.js. */
export class NetworkError extends Error {
  readonly code: 'EADDRINUSE' | 'ENOTFOUND' | 'ECONNREFUSED' | 'EHOSTUNREACH' | 'ETIMEDOUT' | 'ECONNRESET';
  constructor(code: NetworkError['code'], message: string) {
    super(message);
    this.name = 'NetworkError';
    this.code = code;
  }
}

/** The CNI as the container runtime calls it: creates and removes the network namespace of a sandbox. */
export interface Cni {
  /** ADD: gives the pod an IP from its node's CIDR. Throws a NetworkError if no address is left. */
  add(sandbox: {
    readonly sandboxId: string;
    readonly namespace: string;
    readonly name: string;
    readonly hostname: string;
    /** The hostname with its domain. The pod knows this name even if the DNS does not. */
    readonly fullName?: string | undefined;
    readonly hostNetwork: boolean;
    readonly dnsSearches: readonly string[];
    readonly hostAliases: readonly { readonly ip: string; readonly hostnames: readonly string[] }[];
  }): PodNetwork;
  /** DEL: closes listeners, resets connections and frees the IP. Idempotent. */
  remove(sandboxId: string): void;
}
