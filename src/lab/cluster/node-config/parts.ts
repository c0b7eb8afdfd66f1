import { componentsPart } from './components/index.ts';
import { credentialsPart } from './credentials/index.ts';
import { kubeletPart } from './kubelet/part.ts';
import { etcdPart } from './etcd/index.ts';
import type { ClusterAccess, NodeConfigPart } from './types.ts';

/** Makes the parts of the nodes' configuration, once for each cluster. */
export function createParts(cluster: ClusterAccess): readonly NodeConfigPart[] {
  return [
    // The kubelet
    kubeletPart,
    // Certificates, kubeconfigs and kubeadm
    credentialsPart(cluster),
    // The control plane
    componentsPart(cluster),
    // etcd
    etcdPart(cluster),
  ];
}
