export { type Cluster, startCluster } from './cluster.ts';
export type { ClusterSpec } from './cluster-spec.ts';
export { folderKubeconfig } from './folder-kubeconfig.ts';
export { type ClusterHost, DamagedDataError, type HostOptions, startHost } from './host.ts';
export { startFurtherApiServer } from './further-api-server.ts';
