// Differences from the original, beyond those in the manual:
// - /var/log/pods and /var/log/containers show the containers' logs, read-only; a file is truncated after 128 KiB.
// - A node without `nfs-kernel-server` shares a folder below `/tmp`, `/srv` or `/mnt` if it is empty at its first
//   mount. Every other NFS volume leads to a simulated server, on which every path exists. In both cases, the pod gets
//   a `StandIn` event.
// - A subPath may not contain a symlink. Only the scheduler enforces ReadWriteOncePod.
// - The lab's CSI driver refuses block volumes, selectors and data sources with an event. There are no snapshots, no
//   CSIStorageCapacity and no inline CSI volumes. Parameters, mount options, allowed topologies and
//   VolumeAttributesClasses don't change a volume.
export * from './kubelet.ts';
export { type StaticPod, staticPodId } from './node/static-pods.ts';
export { defaultDns } from './pod/sandbox-config.ts';
export type { FilePod } from './static/file-pods.ts';
export type { FilePodState } from './static/file-pod-state.ts';
export type { ManifestProblem } from './static/read-manifests.ts';
export { kubeletVersion, nodeAllocatable, nodeLabels, type NodeSettings } from './node/node-status.ts';
export { type Pressure, pressures } from './eviction/thresholds-and-ranking.ts';
export { nodeFiles } from './volumes/node-files.ts';
export type { NfsAnswer } from './volumes/stored-volumes.ts';
export { httpGet } from './probes/http-get.ts';
export { AccessLog } from './pod/access-log.ts';
export type { ContainerChange } from './pod/node-context.ts';
