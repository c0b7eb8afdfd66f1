import { encodeText } from '../../base/index.ts';
import type { Process, Program } from '../../linux/kernel/index.ts';
import { defineAddOn } from '../shared/define-add-on.ts';

const stateFolder = '/var/lib/calico';
const nameFile = `${stateFolder}/nodename`;
const defaultConfig = '{"name": "k8s-pod-network", "cniVersion": "0.3.1", "plugins": [{"type": "calico"}]}';
const probeFlags = { 'felix-live': 'false', 'felix-ready': 'false', 'bird-live': 'false', 'bird-ready': 'false' };

const nodeNameOf = (process: Process, variable: string): string =>
  process.variable(variable) || process.system.spec.kernel.hostname;

/** Copies Calico's plugin and its network configuration to the node, whose folders are mounted below /host. */
export const calicoInstall: Program = defineAddOn({
  name: "Calico's install-cni",
  flags: {},
  withoutEffect: /^$/,
  async start({ process, log }) {
    const { files } = process.system;
    const config = (process.variable('CNI_NETWORK_CONFIG') || defaultConfig)
      .replaceAll('__KUBERNETES_NODE_NAME__', nodeNameOf(process, 'KUBERNETES_NODE_NAME'))
      .replaceAll('__CNI_MTU__', process.variable('CNI_MTU') || '1500')
      .replaceAll('__KUBECONFIG_FILEPATH__', '/etc/cni/net.d/calico-kubeconfig');
    JSON.parse(config); // an invalid one must not reach the node
    const path = process.path(`/host/etc/cni/net.d/${process.variable('CNI_CONF_NAME') || '10-calico.conflist'}`);
    files.writeFile('/host/opt/cni/bin/calico', files.readFile('/opt/cni/bin/calico'), 0o755);
    files.writeFile(path, encodeText(`${config}\n`), 0o600);
    log(`Created ${path}`);
    return process.variable('SLEEP') === 'false' ? 0 : undefined;
  },
});

/** Calico's daemon, and with flags its probes and hooks. */
export const calicoNode: Program = defineAddOn({
  name: 'calico-node',
  flags: { ...probeFlags, init: 'false', shutdown: 'false' },
  withoutEffect: /^(?:best-effort|skip-cgroup)$/,
  async start({ process, flags, log }) {
    const { files } = process.system;
    if (flags.init === 'true' || flags.shutdown === 'true') {
      log('A simulated node has nothing to mount or to shut down.');
      return 0;
    }
    if (Object.entries(flags).some(([name, value]) => name in probeFlags && value === 'true')) {
      if (files.find(nameFile) === undefined) throw new Error(`calico/node is not ready: ${nameFile} is missing`);
      return 0;
    }
    files.makeFolders(stateFolder);
    files.writeFile(nameFile, encodeText(nodeNameOf(process, 'NODENAME')));
    log(
      `Wrote ${nameFile}. The lab's simulated network carries the packets, and enforces Kubernetes' NetworkPolicies.`,
    );
    log(
      "The CALICO_ and FELIX_ variables have no effect, nor do Calico's own kinds, such as IPPool and GlobalNetworkPolicy.",
    );
    return undefined;
  },
});
