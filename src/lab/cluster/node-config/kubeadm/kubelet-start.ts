// Kubernetes: cmd/kubeadm/app/phases/kubelet.
import { serverText } from '../../../../base/index.ts';
import { nodeConfigs, nodes } from '../../../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../../../kubernetes/client/index.ts';
import type { Process } from '../../../../linux/kernel/index.ts';
import { joinFiles } from '../kubelet/default-files.ts';
import { KubeadmError, type KubeadmHost, poll, writeFiles } from './host.ts';

const registrationWaitMs = 30_000;
const advice = serverText("\nhint: see 'systemctl status kubelet' and 'journalctl -u kubelet'");

/** Writes the kubelet's settings and starts it. Rejects at once if it fails; the original waits for four minutes. */
export async function startKubelet(host: KubeadmHost, process: Process): Promise<void> {
  const { cluster, node } = host;
  for (const file of joinFiles(node)) {
    const content = file.path.endsWith('.env') ? 'environment file with flags' : 'configuration';
    await process.print(`[kubelet-start] Writing kubelet ${content} to file "${file.path}"\n`);
    writeFiles(host, process, [file]);
  }
  await node.disk.volume.sync?.();
  await cluster.emptyMachines?.setMember(node.name, true);

  await process.print('[kubelet-start] Starting the kubelet\n');
  await node.kubelet.restart();
  // A read tells the watchers at once. Otherwise the graph would show the new Node with a stopped kubelet.
  await cluster.labClient.resource(nodeConfigs).list();
  const { state, message } = node.kubelet.status();
  if (state !== 'Running')
    throw new KubeadmError(
      serverText(
        "the kubelet is not running: {0}{1}\nhint: remove the cause, run 'kubeadm reset', and try again.",
        message,
        advice,
      ),
    );
}

/** Resolves when the kubelet has created its Node. */
export async function waitForNode(host: KubeadmHost, process: Process, client: Client): Promise<void> {
  const read = () => unlessGone(client.resource(nodes).get({ name: host.node.name }));
  if ((await poll(host, process, registrationWaitMs, read)) === undefined)
    throw new KubeadmError(`the kubelet has not registered the node${advice}`);
}
