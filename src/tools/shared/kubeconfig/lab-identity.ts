import { decodeBase64, decodeText } from '../../../base/index.ts';
import type { Files, ServerAddress } from '../machine.ts';
import type { ClusterEntry, Kubeconfig } from './kubeconfig.ts';

/** The name of the cluster and of the context that `drydock up` writes. */
export const labEntryName = 'drydock';
/** The name of the user that `drydock up` writes. */
export const labUserName = 'kubernetes-admin';

/** True if TLS would accept only a server with one of these CAs (PEM). Any program can give a cluster the lab's name. */
export function isLabServer(
  { url, insecure, certificateAuthority }: ServerAddress,
  authorities: readonly (string | undefined)[],
): boolean {
  if (!url.startsWith('https://') || insecure === true || !certificateAuthority) return false;
  const compact = certificateAuthority.replace(/\s/g, '');
  return authorities.some((authority) => authority?.replace(/\s/g, '') === compact);
}

/** The cluster of a context, by default of the current one. Undefined if either is missing. */
export function contextCluster(config: Kubeconfig, context = config['current-context']): ClusterEntry | undefined {
  const wanted = config.contexts.find(({ name }) => name === context)?.context.cluster;
  return config.clusters.find(({ name }) => name === wanted)?.cluster;
}

/** The address of a cluster entry, with the CA that is embedded in it, or else the content of its CA file. */
export function clusterServer(cluster: ClusterEntry = {}, authorityFile?: Uint8Array): ServerAddress {
  const data = cluster['certificate-authority-data'];
  return {
    url: cluster.server ?? '',
    insecure: cluster['insecure-skip-tls-verify'] === true,
    certificateAuthority: decodeText((data ? decodeBase64(data) : authorityFile) ?? new Uint8Array()),
  };
}

/** Like clusterServer, but it also reads a CA that is in a file of its own. An unreadable file gives no CA. */
export async function readClusterServer(files: Pick<Files, 'read'>, cluster?: ClusterEntry): Promise<ServerAddress> {
  const file = cluster?.['certificate-authority'];
  return clusterServer(cluster, file ? await files.read(file).catch(() => undefined) : undefined);
}
