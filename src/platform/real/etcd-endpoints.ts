import path from 'node:path';
import { etcdEndpointsFile } from '../../base/index.ts';
import { realClock } from './clock.ts';
import { lockHolder } from './lock.ts';
import { isAlive } from './is-alive.ts';
import { readFile } from './systems/retrying-fs.ts';

/** A new lab opens etcd's door a moment after it is ready. */
const waiting = { stepMs: 50, stepsMax: 200 };

/**
 * Returns the addresses of etcd's members in the lab of a folder, with commas between them. Undefined: no lab runs
 * there. Rejects with one line for the user.
 */
export async function readEtcdEndpoints(folder: string): Promise<string | undefined> {
  for (let step = 0; step < waiting.stepsMax; step++) {
    const hostPid = await lockHolder(folder);
    if (hostPid === undefined || !isAlive(hostPid)) return undefined;
    const endpoints = await readFile(path.join(folder, etcdEndpointsFile), 'utf8').catch(() => undefined);
    if (endpoints !== undefined) return endpoints.trim();
    await realClock.sleep(waiting.stepMs);
  }
  throw new Error(`the lab in ${folder} has no etcd of its own, or is frozen`);
}
