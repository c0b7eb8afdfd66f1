import type { ContainerConfig } from './cri.ts';
import {
  deviceMount,
  FileError,
  fileMount,
  FileSystem,
  type FolderNode,
  imageVolumesFile,
  type Machine,
  type MountPoint,
  mountsByPath,
  procMount,
  readOnlyMount,
  resolvePath,
  sysMount,
  type System,
  toMountPoint,
  unlessFileError,
  Volume,
} from '../../linux/kernel/index.ts';
import type { Sandbox } from './sandbox.ts';
import { decodeText } from '../../base/index.ts';
import { observeFiles } from './observe-files.ts';

/** The files of a container: its image, what the runtime adds, and its mounts. */
export function containerFiles(
  system: System,
  sandbox: Sandbox,
  config: ContainerConfig,
  node: {
    readonly machine: Machine;
    readonly openLogs: () => Volume;
    readonly imageRoots: ReadonlyMap<string, FolderNode> | undefined;
    readonly imageVolumes: readonly string[];
    readonly volumesHideMounts: boolean;
  },
): FileSystem {
  const nowMs = system.nowMs();
  sandbox.hostsFile ??= fileMount('hosts', hostsText(sandbox));
  const mounts = new Map<string, MountPoint>([
    ['/dev', deviceMount],
    ['/proc', procMount(system, node.machine)],
    ['/sys', sysMount(system, node.machine)],
    ['/etc/hosts', sandbox.hostsFile],
    ['/etc/hostname', fileMount('hostname', `${sandbox.config.hostname}\n`)],
    ['/etc/resolv.conf', fileMount('resolv.conf', sandbox.network.resolvConf)],
    [config.terminationMessagePath, fileMount('termination-log', '', 0o666)],
  ]);
  const given = new Map(mountsByPath(system.spec.imageRoot, config.mounts));
  for (const [path, mount] of given) {
    const imageRoot = node.imageRoots?.get(mount.image ?? '');
    mounts.set(
      path,
      imageRoot
        ? readOnlyMount(imageRoot, 'overlay', mount.subPath)
        : toMountPoint(
            mount.isNodeLogs ? { ...mount, volume: node.openLogs() } : mount,
            (name) => watched(sharedFolder(sandbox, name), system),
            nowMs,
            () => isStarting(system, sandbox),
          ),
    );
  }
  if (node.volumesHideMounts && config.layer === undefined)
    mountVolumesWithin([...given.keys()], mounts, system, node.imageVolumes);
  const root = config.layer ?? watched(new Volume(system.spec.imageRoot), system);
  const files = new FileSystem(root, mounts, () => system.nowMs());
  for (const path of mounts.keys()) {
    const parent = path.slice(0, path.lastIndexOf('/'));
    try {
      if (parent !== '') files.makeFolders(parent);
    } catch (error) {
      // Inside a read-only mount, where upstream can't reach it either.
      if (!(error instanceof FileError)) throw error;
    }
  }
  if (config.readOnlyRootFilesystem) mountImageVolumes(files, mounts, system, node.imageVolumes);
  root.readOnly = config.readOnlyRootFilesystem;
  files.user = system.spec.user;
  if (system.spec.observer !== undefined) observeFiles(files, system, system.spec.observer, given);
  return files;
}

/** A program without a port counts as started after this time. */
const startMs = 30_000;

function isStarting(system: System, { containers, network }: Sandbox): boolean {
  const createdAtMs = containers.find(({ id }) => id === system.spec.id)?.state.createdAtMs ?? 0;
  return (
    system.nowMs() - createdAtMs < startMs &&
    !network.sockets().some(({ protocol, remote }) => protocol === 'TCP' && remote === undefined)
  );
}

/** The VOLUMEs of an image stay writable on a read-only root. containerd: volumeMounts. */
function mountImageVolumes(
  files: FileSystem,
  mounts: Map<string, MountPoint>,
  system: System,
  own: readonly string[],
): void {
  for (const path of own) unlessFileError(() => files.makeFolders(resolvePath('/', path)));
  for (const path of volumePathsOf(files, own)) {
    const found = unlessFileError(() => files.find(path));
    if (found?.node.kind === 'folder' && found.volume === files.rootVolume)
      mounts.set(found.path, copyOfFolder(found.node, system));
  }
}

/** A VOLUME below a mount hides that part of the mount. Only a mount at its very path takes its place. */
function mountVolumesWithin(
  given: readonly string[],
  mounts: Map<string, MountPoint>,
  system: System,
  own: readonly string[],
): void {
  const image = new FileSystem(new Volume(system.spec.imageRoot));
  for (const path of volumePathsOf(image, own)) {
    const found = unlessFileError(() => image.find(path));
    if (found?.node.kind !== 'folder' || mounts.has(found.path)) continue;
    if (given.some((above) => found.path.startsWith(`${above}/`)))
      mounts.set(found.path, copyOfFolder(found.node, system));
  }
}

/** Those of a lab's image, and `own` of a built one. Outer ones come first. */
function volumePathsOf(files: FileSystem, own: readonly string[]): readonly string[] {
  const list = unlessFileError(() => decodeText(files.readFile(imageVolumesFile).subarray(0, 1024))) ?? '';
  return [...list.split('\n'), ...own.map((path) => resolvePath('/', path))].filter((path) => path.length > 1).sort();
}

function copyOfFolder(folder: FolderNode, system: System): MountPoint {
  const volume = watched(new Volume(folder), system);
  volume.root = volume.ownFolder(folder);
  return { node: volume.root, volume, readOnly: false, source: 'overlay' };
}

/** Lets the node know when a volume grows, and names the container when it is full. */
function watched(volume: Volume, system: System): Volume {
  volume.onGrowth = (isFull) => (isFull ? system.noteLimit('files') : system.host.onGrowth?.());
  return volume;
}

function sharedFolder(sandbox: Sandbox, name: string): Volume {
  const volume = sandbox.sharedFolders?.get(name) ?? new Volume();
  (sandbox.sharedFolders ??= new Map()).set(name, volume);
  return volume;
}

/** Kubernetes: kubelet_pods.go, managedHostsFileContent. */
function hostsText(sandbox: Sandbox): string {
  const { hostname, fullName } = sandbox.config;
  const lines = [
    `# Kubernetes-managed hosts file${sandbox.config.hostNetwork ? ' (host network)' : ''}.`,
    '127.0.0.1\tlocalhost',
    '::1\tlocalhost ip6-localhost ip6-loopback',
    'fe00::0\tip6-localnet',
    'fe00::0\tip6-mcastprefix',
    'fe00::1\tip6-allnodes',
    'fe00::2\tip6-allrouters',
    [sandbox.network.ip, ...(fullName === undefined ? [hostname] : [fullName, fullName.split('.')[0]])].join('\t'),
  ];
  if (sandbox.config.hostAliases.length > 0) {
    lines.push('', '# Entries added by HostAliases.');
    for (const alias of sandbox.config.hostAliases) lines.push(`${alias.ip}\t${alias.hostnames.join('\t')}`);
  }
  return `${lines.join('\n')}\n`;
}
