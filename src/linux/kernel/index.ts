// Differences from the original, beyond those in the manual:
// - The enforced capabilities are CHOWN, DAC_OVERRIDE, DAC_READ_SEARCH, FOWNER, KILL, NET_BIND_SERVICE, NET_RAW,
//   SETGID, SETUID, SYS_PTRACE, SYS_ADMIN (for `hostname`) and SYS_TIME (only `date` shows the new time).
// - The effective sysctls are `net.ipv4.ip_unprivileged_port_start` and `net.ipv4.ping_group_range`. `sysctl -w`
//   changes only this pod.
// - Folders can always be listed and entered.
// - `hostPID` lists the node's processes. Outside its own pod, a container can't signal them, and `/proc/PID` has only
//   `cmdline` and `comm`.
export type { AccessObserver, DatabaseServer, DatabaseTrouble } from './access-observer.ts';
export { computerPathAt, DirectVolume } from './files/direct-volume.ts';
export { mayRead, mayWrite } from './files/file-rights.ts';
export { FileSystem } from './files/file-system.ts';
export {
  contentStamp,
  createFileNode,
  createFolderNode,
  createGeneratedFile,
  createGeneratedFolder,
  fileBytes,
  FileError,
  type FileNode,
  type FileSystemNode,
  type FolderNode,
  isSameNode,
  nodeBelow,
  type OpenMode,
  setOwner,
  specialFileError,
  unlessFileError,
} from './files/inodes.ts';
export { imageVolumesFile, mountsByPath, pathPrefixes } from './files/mount-paths.ts';
export type { Mount } from './files/mount-spec.ts';
export { deviceMount, fileMount, readOnlyMount, toMountPoint } from './files/mounts.ts';
export { baseName, folderName, joinPath, resolvePath } from './files/path.ts';
export { around, fileSystemTypeAt, kernelRelease, type Machine, procMount, sysMount } from './files/proc.ts';
export { Volume, type VolumePool, type VolumeWatcher } from './files/volume.ts';
export type { MountPoint } from './files/walk-path.ts';
export { beforeRead } from './process/before-read.ts';
export { capabilityNames, type Privileges, type User } from './process/capabilities.ts';
export { noteCause, reportDifference } from './process/difference-warning.ts';
export { NodeProcesses } from './process/node-processes.ts';
export {
  DeviceFile,
  FunctionOutput,
  OpenFile,
  SocketEnd,
  StreamInput,
  StreamOutput,
  isDescriptorNode,
  type PendingRead,
} from './process/open-file.ts';
export { openPath } from './process/open-path.ts';
export type { OriginalCommand, OriginalImage } from './process/original-image.ts';
export type { OutputObserver } from './process/output-observer.ts';
export { PodKernel } from './process/pod-kernel.ts';
export {
  MemoryLimitError,
  Process,
  ProcessKilled,
  type ProcessSpec,
  type Program,
  readAllBytesMax,
} from './process/process.ts';
export { profiles } from './process/profile.ts';
export { spawnChild } from './process/run-child.ts';
export { parseSignal, type SignalName, signalNumbers } from './process/signals.ts';
export {
  type Executable,
  findInImage,
  type FindResult,
  ProcessLimitError,
  ProcessTable,
  programMark,
  System,
  type SystemHost,
} from './process/system.ts';
export { Terminal } from './process/terminal.ts';
export { refusedProgram, untrustedLabText, withTrustHold } from './process/trust.ts';
export type { TypedPathVerdict } from './process/typed-path.ts';
export type { ContainerStats, MachineStats, SteadyUse } from './process/usage.ts';
export { containerUser, mayReadFile, maySearch, maySignal, namedUser, rootUser, type RunAs } from './process/user.ts';
