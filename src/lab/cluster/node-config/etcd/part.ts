import { machinePrograms } from '../../../../images/index.ts';
import type { ClusterAccess, NodeConfigPart } from '../types.ts';
import { attachBuiltInEtcd } from './built-in-etcd.ts';
import { dataFolderFile } from './data-folder.ts';
import { etcdPrograms } from './etcd-program.ts';

const toolNames = ['kubectl', 'etcdctl', 'etcdutl'];

/** etcd on the control-plane node, and the tools of that node's shell. */
export function etcdPart(cluster: ClusterAccess): NodeConfigPart {
  const etcdOn = etcdPrograms(cluster);
  const programs = machinePrograms({ world: cluster.world, options: cluster.spec.runtime ?? {} });
  const tools = [...programs].filter(([name]) => toolNames.includes(name));
  const kubectl = programs.get('kubectl');
  if (kubectl !== undefined) tools.push(['k', kubectl]);
  return {
    files: ({ isControlPlane }) => (isControlPlane ? [dataFolderFile] : []),
    programs: (node) => new Map([['etcd', etcdOn(node)]]),
    commands: ({ isControlPlane }) => new Map(isControlPlane ? tools : []),
    attach: (node, { host }) => (node.isControlPlane ? attachBuiltInEtcd(cluster, node, host) : undefined),
  };
}
