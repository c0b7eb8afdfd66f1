/** The user chooses the lab's folder, so it may have their files too. Only the names that we write are deleted. */
import type { Disk } from '../../platform/index.ts';

/** Each also matches the unfinished copy that a crash leaves. */
const storeFileName = /^(?:(?:log|snapshot)-\d{16}(?:\.v\d+)?|revision|moments)(?:\.tmp)?$/;
const memberFileName = /^(?:log-\d{8}|snapshot|revision)(?:\.tmp)?$/;

/** True for the name of a file that a Raft member writes. */
export const isMemberFileName = (name: string): boolean => memberFileName.test(name);

/** Deletes the files of a store or of its past, and then their folder if it is empty. */
export const removeStoreFiles = (disk: Disk, folder: string): Promise<void> => removeFiles(disk, folder, storeFileName);

/** Deletes the Raft members below a folder, and then that folder if it is empty. */
export async function removeMemberFiles(disk: Disk, folder: string): Promise<void> {
  for (const member of await listMemberFolders(disk, folder))
    await removeFiles(disk, `${folder}/${member}`, memberFileName);
  await removeIfEmpty(disk, folder);
}

/** The names of the Raft members' folders. */
export async function listMemberFolders(disk: Disk, folder: string): Promise<readonly string[]> {
  return (await disk.list(folder)).filter((name) => /^etcd-\d$/.test(name));
}

async function removeFiles(disk: Disk, folder: string, ownName: RegExp): Promise<void> {
  for (const name of await disk.list(folder)) if (ownName.test(name)) await disk.remove(`${folder}/${name}`);
  await removeIfEmpty(disk, folder);
}

async function removeIfEmpty(disk: Disk, folder: string): Promise<void> {
  if ((await disk.list(folder)).length === 0) await disk.remove(folder);
}
