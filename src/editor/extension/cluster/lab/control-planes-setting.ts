import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Client } from '../../../../kubernetes/client/index.ts';
import { setControlPlanes } from '../break/etcd-members.ts';

/**
 * Gives the lab the number of control planes in the settings, once for each change of the setting. The lab's folder
 * remembers the last value, so that the setting does not undo what kubectl, a click or a lesson has done since.
 */
export async function applyPlanesSetting(client: Client, dataDir: string, count: number): Promise<void> {
  const file = path.join(dataDir, 'control-planes.setting');
  const last = await readFile(file, 'utf8').catch(() => 1); // a new lab has no file, and one control plane
  if (count === Number(last)) return;
  await setControlPlanes(client, count);
  await writeFile(file, String(count));
}
