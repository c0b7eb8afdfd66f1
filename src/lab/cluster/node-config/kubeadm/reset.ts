// Kubernetes: cmd/kubeadm/app/cmd/phases/reset.
import { serverText } from '../../../../base/index.ts';
import { type Process, unlessFileError } from '../../../../linux/kernel/index.ts';
import {
  type Command,
  defineSubcommand,
  flag,
  printResult,
  removeTree,
  scriptLinesOf,
} from '../../../../linux/lib/index.ts';
import { kubernetesFolder, pkiFolder } from '../credentials/layout.ts';
import { defaultDataFolder } from '../etcd/data-folder.ts';
import { manifestsFolder } from '../kubelet/default-files.ts';
import { emptyMachinesHint, globalFlags, KubeadmError, type KubeadmHost, runtimeFlags, wrapErrors } from './host.ts';

const commonFolders = [manifestsFolder, '/var/lib/kubelet', pkiFolder];
const kubeconfigs = ['admin', 'super-admin', 'kubelet', 'bootstrap-kubelet', 'controller-manager', 'scheduler'].map(
  (name) => `${kubernetesFolder}/${name}.conf`,
);
const leftoversText = `
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.`;

/** `kubeadm reset`. It removes a control plane only if the user has built it. */
export function resetCommand(host: KubeadmHost): Command {
  return defineSubcommand({
    summary: "Undo 'kubeadm init' or 'kubeadm join' on this machine. Its Node object stays",
    flags: {
      ...globalFlags,
      ...runtimeFlags,
      isForced: flag.boolean('-f --force', 'Do not ask'),
      ignored: flag.noEffect('--ignore-preflight-errors LIST', 'no check can fail'),
    },
    async run(process, { isForced }, [operand]) {
      if (operand === 'phase') throw new KubeadmError(serverText('the lab does not run single phases of reset'));
      if (operand !== undefined) throw new KubeadmError(`unknown command "${operand}" for "kubeadm reset"`);
      if (host.node.isControlPlane && host.cluster.emptyMachines === undefined)
        throw new KubeadmError(
          serverText(
            "on a real control-plane node, reset deletes the control plane, its keys and etcd's data. This lab resets only workers.\nhint: to restore this node's files, type exit and run: drydock repair-nodes\n{0}",
            emptyMachinesHint,
          ),
        );
      if (!isForced) await confirm(process);
      await wrapErrors(process, 'error execution phase cleanup-node', cleanUp(host, process));
      return printResult(process, leftoversText);
    },
  });
}

async function confirm(process: Process): Promise<void> {
  await process.write(
    2,
    "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.\n",
  );
  await process.print('[reset] Are you sure you want to proceed? [y/N]: ');
  const answer = await scriptLinesOf(process, '-').next();
  if (answer.done || !/^y(?:es)?$/i.test(answer.value.trim()))
    throw new KubeadmError(
      "error execution phase preflight: won't proceed; the user didn't answer (Y|y) in order to continue",
    );
}

async function cleanUp({ cluster, node }: KubeadmHost, process: Process): Promise<void> {
  const { files } = process.system;
  const folders = node.isControlPlane ? [defaultDataFolder, ...commonFolders] : commonFolders;
  await process.print('[reset] Stopping the kubelet service\n');
  await node.kubelet.stop();
  await node.kubelet.removeContainers();
  await process.print(`[reset] Deleting contents of directories: [${folders.join(' ')}]\n`);
  for (const folder of folders)
    for (const name of unlessFileError(() => files.list(folder)) ?? []) await removeTree(process, `${folder}/${name}`);
  await process.print(`[reset] Deleting files: [${kubeconfigs.join(' ')}]\n`);
  for (const path of kubeconfigs) if (files.find(path, false) !== undefined) await removeTree(process, path);
  await cluster.emptyMachines?.setMember(node.name, false);
}
