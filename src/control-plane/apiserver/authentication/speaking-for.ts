import { folderGroup } from '../../../kubernetes/api/index.ts';
import type { UserInfo } from '../attributes.ts';

/**
 * Makes the user act for these folders, too. If somebody gets credentials from something that came from a folder, or
 * acts as another user, the new user still acts for the folder.
 */
export function speakingFor(user: UserInfo, folders: readonly string[]): UserInfo {
  const added = folders.map(folderGroup).filter((group) => !user.groups.includes(group));
  return added.length === 0 ? user : { ...user, groups: [...user.groups, ...added] };
}
