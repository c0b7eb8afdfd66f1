import { lazyProgram } from '../../../../linux/lib/index.ts';
import { joinFiles } from '../kubelet/default-files.ts';
import type { ClusterAccess, NodeConfigPart } from '../types.ts';

/** kubeadm, and the kubelet's settings that it writes. */
export function kubeadmPart(cluster: ClusterAccess): NodeConfigPart {
  return {
    files: joinFiles,
    commands(node) {
      const load = async () => (await import('./kubeadm.ts')).kubeadm({ cluster, node });
      return new Map([['kubeadm', lazyProgram(load)]]);
    },
  };
}
