import { defaultProxyConfig, type ProxyConfig } from './config.ts';
import { byName, PortIndex } from './port-index.ts';
import type { ProxiedPort } from './service-ports.ts';

/** What kube-proxy makes its rules from. Nodes share a table, so each change creates a new table. */
export interface RuleTable {
  readonly config: ProxyConfig;
  /** The zone of each node. Empty until an endpoint has hints. */
  readonly zones: ReadonlyMap<string, string>;
  readonly byService: PortIndex<string>;
  /** By cluster IP, external IP and load balancer's IP. */
  readonly byIp: PortIndex<string>;
  readonly byNodePort: PortIndex<number>;
  readonly byHealthCheckPort: PortIndex<number>;
}

/** A table without Services. */
export const emptyRuleTable: RuleTable = {
  config: defaultProxyConfig,
  zones: new Map(),
  byService: new PortIndex(),
  byIp: new PortIndex(),
  byNodePort: new PortIndex(),
  byHealthCheckPort: new PortIndex(),
};

/** Returns a new table with the ports of the changed Services. A deleted Service has none. */
export function updateRuleTable(table: RuleTable, changes: ReadonlyMap<string, readonly ProxiedPort[]>): RuleTable {
  const removed = [...changes.keys()].flatMap((key) => table.byService.get(key) ?? []);
  const added = [...changes.values()].flat();
  if (removed.length + added.length === 0) return table;
  return {
    ...table,
    byService: table.byService.changed(removed, added, (port) => [port.serviceKey]),
    byIp: table.byIp.changed(removed, added, (port) => [port.clusterIp, ...port.externalIps, ...port.loadBalancerIps]),
    byNodePort: table.byNodePort.changed(removed, added, (port) => [port.nodePort]),
    byHealthCheckPort: table.byHealthCheckPort.changed(removed, added, (port) => [port.healthCheckNodePort]),
  };
}

/** The ports whose rules may match a destination, or without one, all ports. They are in the order of their rules. */
export function portsAt(table: RuleTable, to?: { readonly ip: string; readonly port: number }): readonly ProxiedPort[] {
  if (to === undefined) return [...table.byService].flatMap(([, ports]) => ports).sort(byName);
  const byIp = table.byIp.get(to.ip);
  const byPort = table.byNodePort.get(to.port) ?? table.byHealthCheckPort.get(to.port);
  return byIp && byPort ? [...new Set([...byIp, ...byPort])].sort(byName) : (byIp ?? byPort ?? []);
}
