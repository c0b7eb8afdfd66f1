import { decodeText, encodeBase64, encodeText, messageOf, serverText } from '../../../../base/index.ts';
import { databasePath, walNotes, walPath } from '../../../../control-plane/etcd/backup/index.ts';
import { type Restore, restoredOnLabel } from '../../../../kubernetes/api/index.ts';
import { FileError, type FileSystem, unlessFileError } from '../../../../linux/kernel/index.ts';
import type { ClusterAccess, ConfiguredNode, NodeFile } from '../types.ts';
import { StartError } from './start-error.ts';

/** etcd's data folder on the node, as with kubeadm. */
export const defaultDataFolder: string = '/var/lib/etcd';

/** How often a running etcd looks whether its folder was replaced. */
export const dataFolderCheckMs: number = 1000;

/** Marks the default data folder as the one with the cluster's keys. */
export const dataFolderFile: NodeFile = { path: `${defaultDataFolder}/${walPath}`, text: walNotes.inUse, mode: 0o600 };

/** Whether a folder was restored from a snapshot, or etcd has run on it. Undefined: it has no data of etcd. */
export function stateOfDataFolder(files: FileSystem, folder: string): keyof typeof walNotes | undefined {
  const note = unlessFileError(() => decodeText(files.readFile(`${folder}/${walPath}`).subarray(0, 256)));
  return (['restored', 'inUse'] as const).find((state) => walNotes[state] === note);
}

/**
 * Makes the lab's etcd ready to serve a folder of a container. Resolves with a message for the log, or rejects with a
 * StartError. A restore restarts all pods, also the caller's, but goes on to its end.
 */
export async function loadDataFolder(
  cluster: ClusterAccess,
  node: ConfiguredNode,
  files: FileSystem,
  folder: string,
): Promise<string | undefined> {
  const state = stateOfDataFolder(files, folder);
  if (state === undefined || files.get(`${folder}/${walPath}`).volume !== node.disk.volume)
    throw new StartError(
      'no data in the data directory',
      serverText(
        '{0} has no data of etcd. A real etcd would start with an empty cluster; the lab stops and keeps your objects. Check that --data-dir is the mountPath of a hostPath with the data, or run: drydock repair-nodes',
        folder,
      ),
    );
  try {
    files.checkAccess(`${folder}/${walPath}`, 2);
    return state === 'restored' ? await restore(cluster, node, files, folder) : undefined;
  } catch (error) {
    if (!(error instanceof FileError)) throw new StartError('failed to load the snapshot', messageOf(error));
    throw new StartError('discovery failed', `cannot access data directory: ${folder}: ${error.message.toLowerCase()}`);
  }
}

async function restore(
  cluster: ClusterAccess,
  node: ConfiguredNode,
  files: FileSystem,
  folder: string,
): Promise<string> {
  const spec = { snapshot: encodeBase64(files.readFile(`${folder}/${databasePath}`)) };
  const groups = ['system:masters'];
  const metadata: Partial<Restore['metadata']> = { labels: { [restoredOnLabel]: node.name } };
  const request = { apiVersion: 'lab.drydock.dev/v1alpha1', kind: 'Restore', metadata, spec } as Restore;
  const { status } = (await cluster.restores.create(request, false, { name: 'system:etcd', groups })) as Restore;
  // The API is down until this is saved. So if the lab ends before, a second restore loses nothing.
  files.writeFile(`${folder}/${walPath}`, encodeText(walNotes.inUse));
  await node.disk.volume.sync?.();
  const outcome = serverText(
    'loaded the snapshot of revision {0}. To undo this, run: drydock restore --revision {1}',
    status?.revision,
    status?.undoRevision,
  );
  cluster.spec.log?.(`etcd on ${node.name} ${outcome}`);
  return outcome;
}
