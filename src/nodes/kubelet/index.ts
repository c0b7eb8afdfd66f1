export * from './kubelet.ts';
export { type StaticPod, staticPodId } from './node/static-pods.ts';
export { kubeletVersion, nodeAllocatable, nodeLabels, type NodeSettings } from './node/node-status.ts';
export { type Pressure, pressures } from './eviction/thresholds-and-ranking.ts';
export { nodeFiles } from './volumes/node-files.ts';
export { httpGet } from './probes/http-get.ts';
