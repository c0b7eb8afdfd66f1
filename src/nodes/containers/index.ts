export * from './cri.ts';
export { untrustedText } from './process/trust.ts';
export { fetchNodeVersion } from './nodejs/node-versions.ts';
export { capabilityNames, type Privileges } from './process/capabilities.ts';
export { createRuntime, loadNodeShell } from './create-runtime.ts';
export type { RuntimeOptions, RuntimeSpec } from './runtime-spec.ts';
export {
  type Image,
  type ImageConfig,
  type ImageSpec,
  type Layer,
  type LayerEntry,
  buildImage,
} from './images/image.ts';
export { nameOfFormerDigest } from './images/former-digests.ts';
export { type ImageRegistry, createRegistry } from './images/image-registry.ts';
export type { ImageStore } from './images/image-service.ts';
export { catalog as imageCatalog } from './images/catalog/catalog.ts';
export { diskBytesMax, Disks, type LabDisk } from './disks/disks.ts';
// What Docker needs besides the CRI.
export { Journal } from './disks/journal.ts';
export type { Container } from './container.ts';
export { FileSystem } from './files/file-system.ts';
export { toMountPoint } from './files/mounts.ts';
export {
  createFileNode,
  createFolderNode,
  FileError,
  type FileSystemNode,
  fileBytes,
  type FolderNode,
} from './files/inodes.ts';
export { baseName, folderName, joinPath, resolvePath } from './files/path.ts';
export { kernelRelease } from './files/proc.ts';
export { Volume } from './files/volume.ts';
export { ContainerLog } from './logs/container-log.ts';
export type { LogStream } from './logs/log-records.ts';
export { parseSignal, type SignalName } from './process/signals.ts';
export { containerUser } from './process/user.ts';
export { hasPattern, matchesPattern } from './shell/glob-pattern.ts';
export { formatLogTime } from './strftime.ts';
// A shell on a node.
export { SystemJournal } from './logs/system-journal.ts';
export type { KubeletVerb, NodeAccess, RuntimeAccess } from './node-shell/node-access.ts';
export type { NodeProcesses } from './process/node-processes.ts';
// What the lab's terminal is made of.
export { computerPathAt, DirectVolume } from './files/direct-volume.ts';
export { createGeneratedFolder, unlessFileError } from './files/inodes.ts';
export { deviceMount, readOnlyMount } from './files/mounts.ts';
export type { MountPoint } from './files/walk-path.ts';
export { toNode } from './images/image.ts';
export { type OpenFile, StreamInput, StreamOutput } from './process/open-file.ts';
export { beforeRead } from './process/before-read.ts';
export { openPath } from './process/open-path.ts';
export { PodKernel } from './process/pod-kernel.ts';
export type { Process, Program } from './process/process.ts';
export { System } from './process/system.ts';
export type { TypedPathVerdict, TypedWord } from './process/typed-path.ts';
export { Terminal } from './process/terminal.ts';
export { lazyProgram } from './programs/lazy-program.ts';
export { execCommand } from './programs/other-commands.ts';
export { programs as labPrograms } from './programs/programs.ts';
export { serveTool } from './programs/tool-calls.ts';
export { builtins } from './shell/builtins/builtins.ts';
export { InteractiveShell, type ShellListener } from './shell/interactive-shell.ts';
export { Shell } from './shell/shell.ts';
