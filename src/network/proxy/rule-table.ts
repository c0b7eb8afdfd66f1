import { defaultProxyConfig, type ProxyConfig } from './config.ts';
import type { ProxiedPort } from './service-ports.ts';

type Index<Key> = ReadonlyMap<Key, readonly ProxiedPort[]>;

/** What kube-proxy makes its rules from. Nodes share a table, so each change creates a new table. */
export interface RuleTable {
  readonly config: ProxyConfig;
  /** The zone of each node. Empty until an endpoint has hints. */
  readonly zones: ReadonlyMap<string, string>;
  readonly byService: Index<string>;
  /** By cluster IP, external IP and load balancer's IP. */
  readonly byIp: Index<string>;
  readonly byNodePort: Index<number>;
  readonly byHealthCheckPort: Index<number>;
}

/** A table without Services. */
export const emptyRuleTable: RuleTable = {
  config: defaultProxyConfig,
  zones: new Map(),
  byService: new Map(),
  byIp: new Map(),
  byNodePort: new Map(),
  byHealthCheckPort: new Map(),
};

/**
 * Returns a new table with the ports of the changed Services. A deleted Service has none. Copies each map at most once,
 * and compiles no unchanged Service.
 */
export function updateRuleTable(table: RuleTable, changes: Index<string>): RuleTable {
  const removed = [...changes.keys()].flatMap((key) => table.byService.get(key) ?? []);
  const added = [...changes.values()].flat();
  if (removed.length + added.length === 0) return table;
  const update = <Key>(old: Index<Key>, keysOf: (port: ProxiedPort) => readonly (Key | undefined)[]): Index<Key> => {
    const lists = new Map<Key, Set<ProxiedPort>>();
    const listsOf = (port: ProxiedPort) =>
      keysOf(port)
        .filter((key) => key !== undefined)
        .map((key) => lists.get(key) ?? (lists.set(key, new Set(old.get(key))).get(key) as Set<ProxiedPort>));
    for (const port of removed) for (const list of listsOf(port)) list.delete(port);
    for (const port of added) for (const list of listsOf(port)) list.add(port);
    if (lists.size === 0) return old;
    const index = new Map(old);
    for (const [key, list] of lists) {
      if (list.size === 0) index.delete(key);
      else index.set(key, [...list].sort(byName));
    }
    return index;
  };
  return {
    ...table,
    byService: update(table.byService, (port) => [port.serviceKey]),
    byIp: update(table.byIp, (port) => [port.clusterIp, ...port.externalIps, ...port.loadBalancerIps]),
    byNodePort: update(table.byNodePort, (port) => [port.nodePort]),
    byHealthCheckPort: update(table.byHealthCheckPort, (port) => [port.healthCheckNodePort]),
  };
}

/** The ports whose rules may match a destination, or without one, all ports. They are in the order of their rules. */
export function portsAt(table: RuleTable, to?: { readonly ip: string; readonly port: number }): readonly ProxiedPort[] {
  if (to === undefined) return [...table.byService.values()].flat().sort(byName);
  const byIp = table.byIp.get(to.ip);
  const byPort = table.byNodePort.get(to.port) ?? table.byHealthCheckPort.get(to.port);
  return byIp && byPort ? [...new Set([...byIp, ...byPort])].sort(byName) : (byIp ?? byPort ?? []);
}

const byName = (a: ProxiedPort, b: ProxiedPort) => (a.name < b.name ? -1 : 1);
