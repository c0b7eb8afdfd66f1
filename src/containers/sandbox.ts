import type { ByteDuplex } from '../base/index.ts';
import { type Cni, NetworkError, type PodNetwork } from '../network/index.ts';
import type { Container } from './container.ts';
import type { ContainerConfig, PodSandboxConfig } from './cri.ts';
import { FileSystem, type MountPoint } from './files/file-system.ts';
import { deviceMount, fileMount, readOnlyPart, toMountPoint } from './files/mounts.ts';
import { createFolderNode, FileError, type FolderNode } from './files/nodes.ts';
import { sysMount, type Machine, procMount } from './files/proc.ts';
import { Volume } from './files/volume.ts';
import { PodKernel } from './process/pod-kernel.ts';
import type { ProcessTable } from './process/process-table.ts';
import { System, type SystemHost } from './process/system.ts';
import { rootUser } from './process/user.ts';

/** What the containers of one pod share. */
export interface Sandbox {
  readonly id: string;
  readonly config: PodSandboxConfig;
  readonly network: PodNetwork;
  readonly kernel: PodKernel;
  containers: readonly Container[];
  /** Only if the containers share their processes. */
  processes: ProcessTable | undefined;
  sharedFolders: Map<string, Volume> | undefined;
  hostsFile: MountPoint | undefined;
  isStopped: boolean;
}

/** Makes an empty sandbox with its address. Throws NetworkError if the node has none left. */
export function openSandbox(id: string, config: PodSandboxConfig, cni: Cni): Sandbox {
  const network = cni.add({
    sandboxId: id,
    namespace: config.namespace,
    name: config.name,
    uid: config.uid,
    labels: config.labels,
    hostname: config.hostname,
    fullName: config.fullName,
    hostNetwork: config.hostNetwork,
    dnsSearches: config.dnsSearches,
    hostAliases: config.hostAliases,
    portMappings: config.portMappings,
  });
  return {
    id,
    config,
    network,
    kernel: new PodKernel(config),
    containers: [],
    processes: undefined,
    sharedFolders: undefined,
    hostsFile: undefined,
    isStopped: false,
  };
}

/** Connects to a port on the pod's loopback. Rejects with a NetworkError in containerd's words. */
export async function connectToPort(sandbox: Sandbox, port: number): Promise<ByteDuplex> {
  try {
    return await sandbox.network.connect('127.0.0.1', port);
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    const reason = error.code === 'ECONNREFUSED' ? 'connection refused' : error.message;
    throw new NetworkError(
      error.code,
      `failed to connect to localhost:${port} inside namespace "${sandbox.id}", IPv4: dial tcp4 127.0.0.1:${port}: connect: ${reason}`,
    );
  }
}

/** The files of a container: its image, what the runtime adds, and its mounts. */
export function containerFiles(
  system: System,
  sandbox: Sandbox,
  config: ContainerConfig,
  node: {
    readonly machine: Machine;
    readonly openLogs: () => Volume;
    readonly imageRoots: ReadonlyMap<string, FolderNode> | undefined;
  },
): FileSystem {
  const nowMs = system.nowMs();
  sandbox.hostsFile ??= fileMount(hostsText(sandbox), { readOnly: false, source: 'hosts' });
  const mounts = new Map<string, MountPoint>([
    ['/dev', deviceMount],
    ['/proc', procMount(system, node.machine)],
    ['/sys', sysMount(system, node.machine)],
    ['/etc/hosts', sandbox.hostsFile],
    ['/etc/hostname', fileMount(`${sandbox.config.hostname}\n`, { readOnly: false, source: 'hostname' })],
    ['/etc/resolv.conf', fileMount(sandbox.network.resolvConf, { readOnly: false, source: 'resolv.conf' })],
    [config.terminationMessagePath, fileMount('', { readOnly: false, source: 'termination-log', mode: 0o666 })],
  ]);
  for (const mount of config.mounts) {
    const path = mount.containerPath.replace(/\/+$/, '') || '/';
    const imageRoot = node.imageRoots?.get(mount.image ?? '');
    mounts.set(
      path,
      imageRoot
        ? readOnlyPart(imageRoot, mount.subPath, 'overlay')
        : toMountPoint(
            mount.isNodeLogs ? { ...mount, volume: node.openLogs() } : mount,
            (name) => watched(sharedFolder(sandbox, name), system),
            nowMs,
          ),
    );
  }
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
  root.readOnly = config.readOnlyRootFilesystem;
  files.user = system.spec.user;
  return files;
}

/** A table whose first process is the pod's pause container. */
export function pauseProcesses(host: SystemHost, { id, kernel, network }: Sandbox): ProcessTable {
  const imageRoot = createFolderNode(undefined);
  const system = new System(host, {
    containerId: id,
    kernel,
    network,
    user: { ...rootUser, uid: 65535, gid: 65535, groups: [65535] },
    privileges: undefined,
    sharedTable: undefined,
    memoryLimitBytes: undefined,
    coresMax: 1,
    imageRoot,
    mountPaths: [],
    makeFiles: () => new FileSystem(new Volume(imageRoot), new Map(), () => 0),
  });
  const pause = system.spawn(() => 'resident', {
    args: ['/pause'],
    environment: new Map(),
    workingFolder: '/',
    files: [],
  });
  pause.signal = () => undefined; // containers can't end their pod
  return system.table;
}

/** Lets the node know when a volume grows, and names the container when it is full. */
function watched(volume: Volume, system: System): Volume {
  volume.onGrowth = (isFull) => (isFull ? system.noteLimit('files') : system.host.onGrowth());
  return volume;
}

function sharedFolder(sandbox: Sandbox, name: string): Volume {
  const folders = (sandbox.sharedFolders ??= new Map());
  let volume = folders.get(name);
  if (volume === undefined) {
    volume = new Volume();
    folders.set(name, volume);
  }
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
