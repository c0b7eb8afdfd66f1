import type { EtcdUser } from '../../../../base/index.ts';
import { folders } from '../../../../kubernetes/api/index.ts';
import { readerFolders } from '../credentials/index.ts';
import type { ClusterAccess, ConfiguredNode } from '../types.ts';

/** The folders that could have read etcd's keys on a node, or written its certificates or a snapshot there. */
export async function foldersWithAccess(cluster: ClusterAccess, node: ConfiguredNode): Promise<readonly string[]> {
  return [...new Set([...(await readerFolders(cluster)), ...node.disk.writersAt('/')])];
}

/** A client with one of the node's certificates is a guest until all these folders are trusted. */
export async function userOfNodeClient(cluster: ClusterAccess, node: ConfiguredNode): Promise<EtcdUser> {
  for (const name of await foldersWithAccess(cluster, node)) {
    const folder = await cluster.labClient
      .resource(folders)
      .get({ name })
      .catch(() => undefined);
    if (folder?.spec?.trusted !== true) return 'guest';
  }
  return 'admin';
}
