import { serverText } from '../../../../base/index.ts';
import { machinePrograms } from '../../../../images/index.ts';
import type { Program } from '../../../../linux/kernel/index.ts';
import { exists } from '../os/config-lines.ts';
import type { ClusterAccess, NodeConfigPart } from '../types.ts';
import { attachBuiltInEtcd } from './built-in-etcd.ts';
import { dataFolderFile } from './data-folder.ts';
import { etcdPrograms } from './etcd-program.ts';

const toolNames = ['kubectl', 'etcdctl', 'etcdutl', 'jq'];

/** etcd on the control-plane node, and the tools of the nodes' shells. */
export function etcdPart(cluster: ClusterAccess): NodeConfigPart {
  const etcdOn = etcdPrograms(cluster);
  const plain = machinePrograms({ world: cluster.world, options: cluster.spec.runtime ?? {} });
  const programs = new Map(
    [...plain].map(([name, tool]) => [name, name === 'kubectl' ? withDownloadHint(tool) : tool]),
  );
  const tools = [...programs].filter(([name]) => toolNames.includes(name));
  const kubectl = programs.get('kubectl');
  if (kubectl !== undefined) tools.push(['k', kubectl]);
  const workerTools = tools.filter(([name]) => name === 'jq');
  if (kubectl !== undefined) for (const name of ['k', 'kubectl']) workerTools.push([name, withKubeconfigHint(kubectl)]);
  return {
    files: ({ isControlPlane }) => (isControlPlane ? [dataFolderFile] : []),
    programs: (node) => new Map([['etcd', etcdOn(node)]]),
    commands: ({ isControlPlane }) => new Map(isControlPlane ? tools : workerTools),
    attach: (node, { host }) => (node.isControlPlane ? attachBuiltInEtcd(cluster, node, host) : undefined),
  };
}

/** Guides apply a network plugin from its URL, on the control-plane node. */
function withDownloadHint(kubectl: Program): Program {
  return async (process) => {
    const exitCode = (await kubectl(process)) as number;
    if (exitCode === 0 || !/ (?:-f|--filename)[ =]https:/.test(process.args.join(' '))) return exitCode;
    return process.complain(
      serverText("hint: a node has no internet. Type exit, and run this command in the lab's terminal."),
      exitCode,
    );
  };
}

/** As after a real join, a worker has kubectl but no kubeconfig for it. */
function withKubeconfigHint(kubectl: Program): Program {
  return async (process) => {
    const exitCode = (await kubectl(process)) as number;
    const isNamed = process.variable('KUBECONFIG') || process.args.some((arg) => arg.startsWith('--kubeconfig'));
    if (exitCode === 0 || isNamed || exists(process.system.files, '/root/.kube/config')) return exitCode;
    return process.complain(
      serverText(
        "hint: this node has no ~/.kube/config. Copy it from node-1 with scp, or type exit and use the lab's terminal.",
      ),
      exitCode,
    );
  };
}
