// Kubernetes: cmd/kubeadm/app/images.
import { messageOf } from '../../../../base/index.ts';
import { dnsDeployment, proxyDaemonSet } from '../../../../kubernetes/api/index.ts';
import type { Process } from '../../../../linux/kernel/index.ts';
import { type Command, defineSubcommand, printResult } from '../../../../linux/lib/index.ts';
import { componentManifest } from '../../component-manifests.ts';
import { componentNames } from '../../control-planes/index.ts';
import { globalFlags, KubeadmError, type KubeadmHost, runtimeFlags } from './host.ts';
import { imageFlags, readInitSettings } from './init-settings.ts';

/** The images that the control plane and the two add-ons run. */
export function clusterImages(): readonly string[] {
  const pods = [
    ...componentNames.map((name) => componentManifest(name, 1)),
    proxyDaemonSet().spec?.template,
    dnsDeployment().spec?.template,
  ];
  return [...pods.flatMap((pod) => pod?.spec?.containers[0]?.image ?? []), 'registry.k8s.io/pause:3.10.1'];
}

/** Puts an image on the node. Rejects with KubeadmError. */
export async function pullImage({ node }: KubeadmHost, process: Process, image: string): Promise<void> {
  const problem =
    node.os.runtimeProblem() ?? (await process.block(node.images.pullImage(image).then(() => undefined, messageOf)));
  if (problem !== undefined) throw new KubeadmError(`failed to pull image "${image}": ${problem}`);
}

/** The subcommands of `kubeadm config images`. */
export function imageCommands(host: KubeadmHost): Readonly<Record<string, Command>> {
  return {
    list: defineSubcommand({
      summary: 'List the images, which are all built into the lab',
      flags: { ...globalFlags, ...imageFlags },
      async run(process, flags) {
        await readInitSettings(process, flags);
        return printResult(process, clusterImages().join('\n'));
      },
    }),
    pull: defineSubcommand({
      summary: 'Pull the images to this machine',
      flags: { ...globalFlags, ...runtimeFlags, ...imageFlags },
      async run(process, flags) {
        await readInitSettings(process, flags);
        for (const image of clusterImages()) {
          await pullImage(host, process, image);
          await process.print(`[config/images] Pulled ${image}\n`);
        }
        return 0;
      },
    }),
  };
}
