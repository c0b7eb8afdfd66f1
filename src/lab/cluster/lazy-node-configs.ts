import { findAddOnProgram, type LabServices } from '../../add-ons/index.ts';
import { decodeText } from '../../base/index.ts';
import { mayWriteApplications } from '../../control-plane/apiserver/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { lazyProgram } from '../../linux/lib/index.ts';
import type { StaticPod } from '../../nodes/kubelet/index.ts';
import type { ConfigHooks } from './boot-machine.ts';
import { componentNames } from './control-planes/index.ts';
import type { ClusterAccess } from './node-config/types.ts';
import type { NodeConfigs } from './node-config/node-configs.ts';
import type { MachineAccess, OpenedNode } from './node-config/opened-node.ts';
import { nodeSettings } from './node-settings.ts';

/** Names the nodes that must read their files before they boot, one a line. It is beside the nodes' disks. */
const changedNodesFile = 'changed-nodes.txt';
const configPaths = [
  '/etc/kubernetes/',
  '/etc/containerd/',
  '/etc/default/',
  '/etc/fstab/',
  '/etc/systemd/',
  '/usr/lib/systemd/',
  '/var/lib/kubelet/config.yaml/',
  '/var/lib/kubelet/kubeadm-flags.env/',
  '/var/lib/kubelet/pki/',
  '/var/lib/etcd/',
  '/root/.kube/',
];

/** Loads the code for the nodes' configuration files when the first node needs it. */
export class LazyNodeConfigs {
  loaded: NodeConfigs | undefined;
  private readonly cluster: ClusterAccess;
  private readonly machines: MachineAccess;
  private readonly labServices: LabServices;
  private changedAtStart: readonly string[] = [];

  constructor(cluster: ClusterAccess, machines: MachineAccess) {
    this.cluster = cluster;
    this.machines = machines;
    this.labServices = labServicesOf(cluster);
  }

  /** Opens the nodes whose files were changed, and all empty machines. A changed one that can't be opened runs with the defaults. */
  async openChanged(): Promise<void> {
    const { volumesDisk, log, emptyMachines, nodes } = this.cluster.spec;
    const report = (error: unknown) => void log?.(`the configuration of a node can't be read: ${String(error)}`);
    const bytes = await volumesDisk?.read(changedNodesFile).catch(report);
    this.changedAtStart = (bytes && decodeText(bytes).match(/^node-[1-9]\d{0,3}$/gm)) ?? [];
    for (const name of this.changedAtStart) await this.open(name).catch(report);
    for (let index = 0; emptyMachines && index < nodes; index++) await this.open(nodeSettings(index).name);
  }

  get(name: string): OpenedNode | undefined {
    return this.loaded?.opened.get(name);
  }

  open(name: string): Promise<OpenedNode> {
    const loading = import('./node-config/node-configs.ts');
    this.cluster.machineClock.holdFor?.(loading);
    return loading.then(({ NodeConfigs }) => {
      this.loaded ??= new NodeConfigs(this.cluster, this.machines, changedNodesFile, this.changedAtStart);
      return this.loaded.open(name);
    });
  }

  /** An empty machine must not boot with the defaults. If this returns true, it calls `boot` once the machine is opened. */
  opensFirst(name: string, boot: () => void): boolean {
    const { emptyMachines, log } = this.cluster.spec;
    if (!emptyMachines || this.get(name) !== undefined) return false;
    this.open(name).then(boot, (error: unknown) => log?.(`${name} can't be started: ${String(error)}`));
    return true;
  }

  async openIfExists(name: string): Promise<void> {
    if (this.machines.has(name)) await this.open(name);
  }

  /** Tutorials run etcdctl in etcd's pod. */
  withExec(name: string, pod: StaticPod): StaticPod {
    if (pod.name !== 'etcd') return pod;
    const exec: StaticPod['exec'] = async (...request) => {
      const loading = import('./node-config/etcd/exec-built-in.ts');
      this.cluster.machineClock.holdFor?.(loading);
      const [node, { execInBuiltInEtcd }] = await Promise.all([this.open(name), loading]);
      const runtime = this.machines.running(name)?.runtimeAccess;
      if (runtime === undefined) throw new Error(`${name} is off`);
      return execInBuiltInEtcd({ node, runtime }, ...request);
    };
    return { ...pod, exec };
  }

  hooksOf(node: string): ConfigHooks {
    return {
      clusterProgram: (name) => this.program(node, name),
      addOnProgram: (name) => findAddOnProgram(name, this.labServices),
      hooks: {
        beforeHostPath: (path) => this.beforeHostPath(node, path),
        askNfsServer: async (source) => {
          const host = source.server.toLowerCase();
          const ip = /^[\d.]+$/.test(host) ? host : (await this.open(node)).resolveHost(host);
          const server = this.machines.find(ip ?? '');
          return server === undefined ? undefined : (await this.open(server)).answerMount(node, source);
        },
        onFilePodsChanged: () => void this.get(node)?.staticPods.readStates(),
      },
    };
  }

  /** Opens a node if a volume at this path can see its configuration. */
  private beforeHostPath(name: string, path: string): Promise<void> | undefined {
    const folder = `/${path}/`.replace(/\/(?:\.?\/)+/g, '/');
    const isVisible = configPaths.some((config) => config.startsWith(folder) || folder.startsWith(config));
    return isVisible && this.get(name) === undefined ? this.open(name).then(() => undefined) : undefined;
  }

  /** The program of a control-plane image, for a container on this node. */
  private program(node: string, name: string): Program | undefined {
    const opened = this.get(node);
    if (opened !== undefined || !componentNames.some((each) => each === name)) return opened?.programs.get(name);
    return lazyProgram(async () => (await this.open(node)).programs.get(name) as Program);
  }
}

function labServicesOf({ planes, spec, labClient }: ClusterAccess): LabServices {
  return {
    labClient,
    repoServer: spec.repoServer,
    served: () => planes.apiServer.resources,
    async reviewToken(token) {
      const verdict = await planes.apiServer.authenticateToken(token);
      if (!verdict.done) return undefined;
      return {
        name: verdict.user.name,
        mayWriteApplications: mayWriteApplications(planes.apiServer.authorize, verdict.user),
      };
    },
  };
}
