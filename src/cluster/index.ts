export { type Cluster, type ClusterSpec, startCluster } from './cluster.ts';
export { folderKubeconfig } from './folder-kubeconfig.ts';
export { type ClusterHost, DamagedDataError, type HostOptions, startHost } from './host.ts';
export { startFurtherApiServer } from './further-api-server.ts';
