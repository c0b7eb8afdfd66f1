import { DisposableStore, toDisposable } from '../../../../base/index.ts';
import { formatIpv4 } from '../../../../formats/index.ts';
import { nodeNumber } from '../../../../kubernetes/api/index.ts';
import { parseCidr } from '../../../../linux/kernel/net/index.ts';
import type { LabDisk } from '../../../../nodes/containers/index.ts';
import { controlPlaneNode } from '../../node-settings.ts';
import { prefix } from '../../restore/keys.ts';
import { labFactsOf } from '../../restore/restore-objects.ts';
import { planRestore, writeChanges } from '../../restore/write.ts';
import type { ClusterAccess, ConfiguredNode, EmptyMachines, NodeConfigPart } from '../types.ts';
import { followNetworkPlugin } from './network-plugin.ts';

/** What `kubeadm init` has decided, and the machines that belong to its cluster. */
interface BuiltCluster {
  /** Empty without --pod-network-cidr. */
  readonly podSubnet: string;
  readonly members: readonly string[];
}

const labelName = 'kubeadm';
/** Calico's default. Flannel does not start without --pod-network-cidr. */
const fallbackPodRange = '192.168.0.0/16';

/** Reads how far the user has built the cluster. Call this before the machines boot. */
export async function openEmptyMachines(
  cluster: ClusterAccess,
  installAddOns: () => Promise<void>,
): Promise<EmptyMachines> {
  return new SavedMachines(cluster, await cluster.disks.open('node', controlPlaneNode), installAddOns);
}

class SavedMachines implements EmptyMachines {
  readonly installAddOns: () => Promise<void>;
  readonly part: NodeConfigPart = {
    attach: (node, network) => {
      const parts = new DisposableStore();
      this.running.add(node);
      parts.add(toDisposable(() => this.running.delete(node)));
      network.renumber(this.rangeOf(node.name));
      parts.add(followNetworkPlugin(this.cluster.machineClock, node, network));
      return parts;
    },
  };
  private readonly cluster: ClusterAccess;
  private readonly disk: LabDisk;
  private readonly running = new Set<ConfiguredNode>();
  private built: BuiltCluster | null;

  constructor(cluster: ClusterAccess, disk: LabDisk, installAddOns: () => Promise<void>) {
    this.cluster = cluster;
    this.disk = disk;
    this.installAddOns = installAddOns;
    this.built = JSON.parse(disk.label(labelName) ?? 'null') as BuiltCluster | null;
    cluster.planes.holds.awaitsInit = !this.isMember(controlPlaneNode);
    this.renumber();
  }

  get podSubnet(): string {
    return this.built?.podSubnet ?? '';
  }

  podCidrOf(name: string): string {
    return this.podSubnet && this.rangeOf(name);
  }

  isMember(name: string): boolean {
    return this.built?.members.includes(name) === true;
  }

  async setMember(name: string, isMember: boolean): Promise<void> {
    const others = this.built?.members.filter((member) => member !== name) ?? [];
    await this.save({ podSubnet: this.podSubnet, members: isMember ? [...others, name] : others });
  }

  async beginCluster(podSubnet: string): Promise<void> {
    const { planes, disks, spec, keyring, machineClock } = this.cluster;
    const active = [...this.running].filter(({ kubelet }) => kubelet.status().state === 'Running');
    for (const { kubelet } of active) await kubelet.stop();
    for (const { kubelet } of this.running) await kubelet.removeContainers();

    await planes.replace(async (store) => {
      const source = { revision: 0, items: [], hasSecrets: true };
      const lab = labFactsOf({ ...spec, encryption: keyring });
      const job = { store, source, lab, pause: () => machineClock.sleep(0) };
      const { changes } = await planRestore(job);
      await writeChanges(
        job,
        changes.filter(({ key }) => !key.startsWith(prefix.faults)),
      );
    });
    await disks.nodeSecrets.forgetKeys();
    await this.save({ podSubnet, members: [] });
    this.renumber();
    this.cluster.network.setBackend('host-gw');

    // A worker that was not reset now finds that its certificate is refused.
    for (const { kubelet, isControlPlane } of active) if (!isControlPlane) await kubelet.restart();
  }

  private async save(built: BuiltCluster): Promise<void> {
    this.built = built;
    this.cluster.planes.holds.awaitsInit = !this.isMember(controlPlaneNode);
    this.disk.setLabel(labelName, JSON.stringify(built));
    await this.disk.volume.sync?.();
  }

  private renumber(): void {
    this.cluster.network.renumber(this.podSubnet || fallbackPodRange, (name) => this.rangeOf(name));
  }

  private rangeOf(name: string): string {
    const { first } = parseCidr(this.podSubnet || fallbackPodRange);
    return `${formatIpv4(first + ((nodeNumber(name) ?? 1) - 1) * 256)}/24`;
  }
}
