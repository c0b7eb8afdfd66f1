import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { etcdEndpointsFile, etcdVariables, variableLines } from '../base/index.ts';
import { isAlive, lockHolder, realClock } from '../world/real/index.ts';
import { platform } from '../world/real/systems/index.ts';
import { parseEtcdEnvOptions } from './up-options.ts';

/** A new lab opens etcd's door a moment after it is ready. */
const waiting = { stepMs: 50, stepsMax: 200 };

/** Prints the variables that point etcdctl at a lab. Rejects with one line for the user. */
export async function printEtcdVariables(args: readonly string[]): Promise<void> {
  const { dataFolder, shell = platform === 'win32' ? 'powershell' : 'sh' } = parseEtcdEnvOptions(args);
  const variables = etcdVariables(dataFolder, await readEndpoints(dataFolder), 'admin');
  process.stdout.write(`${variableLines(variables, shell).join('\n')}\n`);
}

async function readEndpoints(folder: string): Promise<string> {
  for (let step = 0; step < waiting.stepsMax; step++) {
    const hostPid = await lockHolder(folder);
    if (hostPid === undefined || !isAlive(hostPid)) throw new Error(`no lab runs in ${folder}; start it: drydock up`);
    const endpoints = await readFile(path.join(folder, etcdEndpointsFile), 'utf8').catch(() => undefined);
    if (endpoints !== undefined) return endpoints;
    await realClock.sleep(waiting.stepMs);
  }
  throw new Error(`the lab in ${folder} has no etcd of its own`);
}
