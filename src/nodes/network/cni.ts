import type { PodNetwork } from '../../linux/kernel/net/index.ts';

/** Which port of the node leads to which port of a pod. */
export interface PortMapping {
  /** Default: every address of the node. */
  readonly hostIp?: string | undefined;
  readonly hostPort: number;
  readonly containerPort: number;
  readonly protocol: string;
}

/** The CNI as the container runtime calls it: creates and removes the network namespace of a sandbox. */
export interface Cni {
  /** ADD: gives the pod an IP from its node's CIDR. Throws a NetworkError if no address is left. */
  add(sandbox: {
    readonly sandboxId: string;
    readonly namespace: string;
    readonly name: string;
    readonly uid?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly hostname: string;
    /** The hostname with its domain. The pod knows this name even if the DNS does not. */
    readonly fullName?: string | undefined;
    readonly hostNetwork: boolean;
    readonly dnsSearches: readonly string[];
    readonly hostAliases: readonly { readonly ip: string; readonly hostnames: readonly string[] }[];
    /** In place of hostAliases, for an /etc/hosts that can change. Names are in lower case. */
    readonly hosts?: { get(name: string): string | undefined };
    readonly portMappings?: readonly PortMapping[];
  }): PodNetwork;
  /** DEL: closes listeners, resets connections and frees the IP. Idempotent. */
  remove(sandboxId: string): void;
}
