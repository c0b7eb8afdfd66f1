import { lazyProgram } from '../../../../linux/lib/index.ts';
import type { ClusterAccess, NodeConfigPart } from '../types.ts';
import { credentialFiles } from './credential-files.ts';

/** The nodes' certificates and kubeconfigs, and kubeadm. */
export function credentialsPart(cluster: ClusterAccess): NodeConfigPart {
  return {
    files: (node) => credentialFiles(cluster, node),
    renewable: true,
    commands(node) {
      const load = async () => (await import('../kubeadm/kubeadm.ts')).kubeadm({ cluster, node });
      return new Map([['kubeadm', lazyProgram(load)]]);
    },
  };
}
