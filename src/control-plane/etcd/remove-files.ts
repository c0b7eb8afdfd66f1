import type { Disk } from '../../platform/index.ts';

/** The logs, snapshots and positions of a store, its past and a Raft member, in any format, and their unfinished copies. */
const ownName = /^(?:log-\d+|snapshot(?:-\d+)?|revision|moments)(?:\.v\d+)?(?:\.tmp)?$/;
const ownFolderName = /^(?:past|etcd-\d)$/;

/** True for the name of a file that a store or a Raft member writes. */
export const isStoreFileName = (name: string): boolean => ownName.test(name);

/**
 * Deletes a store or its Raft members from a folder. The user chooses the lab's folder, so it may have their files too.
 * Those stay, and so does a folder that has any.
 */
export async function removeStoreFiles(disk: Disk, folder: string): Promise<void> {
  for (const name of await disk.list(folder)) {
    if (isStoreFileName(name)) await disk.remove(`${folder}/${name}`);
    else if (ownFolderName.test(name)) await removeStoreFiles(disk, `${folder}/${name}`);
  }
  if ((await disk.list(folder)).length === 0) await disk.remove(folder);
}
