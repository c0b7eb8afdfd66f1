export { isIn, readUserKubeconfig, type UserPlaces } from './contexts.ts';
export { type ClusterSearch, findLocalClusters, type LocalCluster, localTools } from './local-clusters.ts';
export { dockerEndpointOf, findDocker, type ProgramPlace, type RealDocker } from './real-docker.ts';
export { type Command, findRealProgram, realEnvironment } from './real-programs.ts';
