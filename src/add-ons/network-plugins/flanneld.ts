import { decodeText, encodeText, messageOf } from '../../base/index.ts';
import { nodes, pods } from '../../kubernetes/api/index.ts';
import { folderName, type Process, type Program } from '../../linux/kernel/index.ts';
import { text } from '../../images/apps/index.ts';
import { type AddOnContext, defineAddOn } from '../shared/define-add-on.ts';
import { connectInCluster } from '../shared/in-cluster.ts';
import { containsRange } from './ranges.ts';

/** Flannel's daemon. It checks its node's podCIDR against its own settings, and writes the file that its plugin reads. */
export const flanneld: Program = defineAddOn({
  name: 'flanneld',
  flags: {
    'kube-subnet-mgr': 'false',
    'net-config-path': '/etc/kube-flannel/net-conf.json',
    'subnet-file': '/run/flannel/subnet.env',
    'healthz-port': '0',
  },
  withoutEffect:
    /^(?:ip-.*|iface.*|iptables-.*|public-ip.*|kube-a.*|kubeconfig-file|healthz-ip|set-node-network-unavailable|subnet-lease-renew-margin|v)$/,
  async start(context) {
    const { process, flags, log } = context;
    if (flags['kube-subnet-mgr'] !== 'true') throw new Error("the lab's flanneld needs --kube-subnet-mgr");
    const { network, backend } = readSettings(process, flags['net-config-path']);
    if (process.system.host.kernelModules?.has('br_netfilter') === false)
      throw new Error(
        'Failed to check br_netfilter: stat /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory',
      );
    const subnet = await readPodCidr(context);
    if (!containsRange(network, subnet))
      throw leaseError(
        `subnet "${network}" specified in the flannel net config doesn't contain "${subnet}" PodCIDR of this node`,
      );

    const path = process.path(flags['subnet-file']);
    const values = { NETWORK: network, SUBNET: subnet.replace('.0/', '.1/'), MTU: backend === 'vxlan' ? 1450 : 1500 };
    const lines = Object.entries(values).map(([name, value]) => `FLANNEL_${name}=${value}\n`);
    process.system.files.makeFolders(folderName(path));
    process.system.files.writeFile(path, encodeText(lines.join('')));
    log(`Wrote subnet file to ${path}. The lab's simulated network carries the packets of ${subnet}.`);
    if (flags['healthz-port'] !== '0') context.listen(flags['healthz-port'], () => text('flanneld is running'));
    return undefined;
  },
});

const leaseError = (cause: string): Error => new Error(`Error registering network: failed to acquire lease: ${cause}`);

function readSettings(process: Process, path: string): { readonly network: string; readonly backend: unknown } {
  try {
    const json = decodeText(process.system.files.readFile(process.path(path)));
    const { Network: network, Backend } = JSON.parse(json) as { Network?: unknown; Backend?: { Type?: unknown } };
    if (typeof network !== 'string') throw new Error('please define a correct Network parameter in the flannel config');
    return { network, backend: Backend?.Type };
  } catch (error) {
    throw new Error(`Failed to create SubnetManager: ${path}: ${messageOf(error)}`);
  }
}

async function readPodCidr(context: AddOnContext): Promise<string> {
  const { client } = connectInCluster(context);
  const [given, name, namespace] = ['NODE_NAME', 'POD_NAME', 'POD_NAMESPACE'].map((key) =>
    context.process.variable(key),
  );
  const nodeName = given || (name && namespace && (await client.resource(pods).get({ name, namespace })).spec.nodeName);
  if (!nodeName)
    throw new Error('Failed to create SubnetManager: env variables POD_NAME and POD_NAMESPACE must be set');
  // Older manifests allow only to list nodes.
  const [node] = (await client.resource(nodes).list({ fieldSelector: `metadata.name=${nodeName}` })).items;
  if (!node?.spec.podCIDR) throw leaseError(`node "${nodeName}" pod cidr not assigned`);
  return node.spec.podCIDR;
}
