export { ingressRefusal } from './ingress-webhook.ts';
export { objectPortabilityRules } from './object-rules.ts';
export { type ClusterLookup, findDifferences, hasPortabilityRule, type PortabilityRules } from './portability-rule.ts';
export { containerDifferences } from './container-differences.ts';
