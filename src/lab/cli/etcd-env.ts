import { etcdVariables, variableLines } from '../../base/index.ts';
import { readEtcdEndpoints } from '../../platform/real/index.ts';
import { platform } from '../../platform/real/systems/index.ts';
import { parseEtcdEnvOptions } from './options.ts';

/** Prints the variables that point etcdctl at a lab. Rejects with one line for the user. */
export async function printEtcdVariables(args: readonly string[]): Promise<void> {
  const { dataFolder, shell = platform === 'win32' ? 'powershell' : 'sh' } = parseEtcdEnvOptions(args);
  const endpoints = await readEtcdEndpoints(dataFolder);
  if (endpoints === undefined)
    throw new Error(`no lab runs in ${dataFolder}; start it: drydock up --data-dir "${dataFolder}"`);
  process.stdout.write(`${variableLines(etcdVariables(dataFolder, endpoints), shell).join('\n')}\n`);
}
