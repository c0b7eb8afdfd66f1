import { listOf } from '../../base/index.ts';
import { parseRecentCommand, type RecentCommand, recentCommandsPath } from '../../formats/messages/index.ts';
import { callPrivateList, type Kubectl } from '../kubectl/index.ts';

/**
 * The last command lines of the lab's terminals, oldest first and unmasked. Empty for another cluster, and if the lab
 * can't tell them. Never rejects.
 */
export function readRecentCommands(kubectl: Pick<Kubectl, 'machine' | 'config'>): Promise<readonly RecentCommand[]> {
  return callPrivateList(kubectl, recentCommandsPath)
    .then((list) => listOf(list).map(parseRecentCommand))
    .catch(() => []);
}
