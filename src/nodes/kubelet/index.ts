export * from './kubelet.ts';
export type { StaticPod } from './node/static-pods.ts';
export { kubeletVersion, nodeAllocatable, nodeLabels, type NodeSettings } from './node/node-status.ts';
export { type Pressure, pressures } from './eviction/thresholds-and-ranking.ts';
