export {
  defaultProxyConfigText,
  type ProxyConfig,
  parseProxyConfig,
  proxyConfigWarnings,
  upgradedProxyConfigText,
} from './config.ts';
export * from './kube-proxy.ts';
export { emptyRuleTable, type RuleTable, updateRuleTable } from './rule-table.ts';
export * from './service-catalog.ts';
export { compileService } from './service-ports.ts';
