import type { ClusterAccess, NodeConfigPart } from '../types.ts';
import { credentialFiles } from './credential-files.ts';

/** The nodes' certificates and kubeconfigs. */
export function credentialsPart(cluster: ClusterAccess): NodeConfigPart {
  return { files: (node) => credentialFiles(cluster, node), renewable: true };
}
