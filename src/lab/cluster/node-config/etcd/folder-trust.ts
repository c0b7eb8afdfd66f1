import { readerFolders } from '../credentials/index.ts';
import type { ClusterAccess, ConfiguredNode } from '../types.ts';

/** The folders that could have read etcd's keys on a node, or written its certificates or a snapshot there. */
export async function foldersWithAccess(cluster: ClusterAccess, node: ConfiguredNode): Promise<readonly string[]> {
  return [...new Set([...(await readerFolders(cluster)), ...node.disk.writersAt('/')])];
}
