// Differences from the original, beyond those in the manual:
// - The canary chains and KUBE-FIREWALL are missing.
// - IPVS has no `lblc`, `lblcr`, `mh`, `fo` and `ovf`.
// - Counters count only the first packet of each connection.
export {
  defaultProxyConfigText,
  type ProxyConfig,
  parseProxyConfig,
  proxyConfigDifferences,
} from './config.ts';
export * from './kube-proxy.ts';
export { emptyRuleTable, type RuleTable, updateRuleTable } from './rule-table.ts';
export * from './service-catalog.ts';
export { compileService } from './service-ports.ts';
export { routedPods } from './usable-endpoints.ts';
