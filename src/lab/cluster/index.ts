export { type Cluster, startCluster } from './cluster.ts';
export type { ClusterSpec } from './cluster-spec.ts';
export { type ClusterHost, startHost } from './host.ts';
export type { HostOptions } from './host-options.ts';
export { DamagedDataError } from './open-in-order.ts';
export { startFurtherApiServer } from './further-api-server.ts';
export { NewerDataError } from './format-version.ts';
