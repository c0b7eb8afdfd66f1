export * from './custom-metrics.ts';
export * from './resource-metrics.ts';
export { type NodeMetrics, type PodMetrics, podUsage, type ResourceUsage, totalUsage } from './usage.ts';
