export { startNodeLifecycleController } from './node-monitor.ts';
export { startTaintEvictionController } from './taint-eviction.ts';
